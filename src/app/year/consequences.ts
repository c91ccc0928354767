import { type IncidentStatus, listYearIncidents, type World } from '#domain';
import { findPart, findRaidDiskOfBay, getBayOfPart } from '#domain/selectors';
import { t } from '#i18n';
import type { StoryItem } from '#session';
import { formatDay } from './year-text.ts';

/** The customer takes a shorter outage for an ordinary failover. */
export const NOTICED_MINUTES = 5;

interface Consequence {
  readonly text: string;
  readonly isHarmful: boolean;
}

const wasPresentAt = ({ at, isOpen, repairedAt }: IncidentStatus, time: number): boolean =>
  at <= time && (isOpen || time < (repairedAt ?? at));

/** Returns the LUN of a drive's RAID set, or undefined for any other fault. */
function findLun(world: World, { hit }: IncidentStatus): number | undefined {
  const part = findPart(world, hit);
  return part?.kind === 'drive' ? findRaidDiskOfBay(world, getBayOfPart(world, part))?.number : undefined;
}

/** A drive matters only to its own RAID set. */
function findDriveConsequence(world: World, incident: IncidentStatus, lun: number): Consequence | undefined {
  const loss = world.events.find(
    ({ type, data, at }) => type === 'raid.failed' && data.disk === lun && wasPresentAt(incident, at),
  );
  if (loss !== undefined && incident.faultKind === 'part')
    return { text: t('year:story.raidFailed', { lun, day: formatDay(loss.at) }), isHarmful: true };
  const next = listYearIncidents(world).find(
    (one) =>
      one.at > incident.at &&
      one.faultKind === 'part' &&
      one.hit !== incident.hit &&
      findLun(world, one) === lun,
  );
  if (next === undefined || next.outageAt !== null || wasPresentAt(incident, next.at)) return undefined;
  return { text: t('year:story.replacedInTime', { day: formatDay(next.at) }), isHarmful: false };
}

/** Relates a fault to a later failure. */
export function findConsequence(
  world: World,
  incident: IncidentStatus,
  story: readonly StoryItem[],
): Consequence | undefined {
  if (incident.isSuperseded) return undefined;
  const lun = findLun(world, incident);
  if (lun !== undefined) return findDriveConsequence(world, incident, lun);
  const outage = story.find(
    ({ minutes, at }) => minutes >= NOTICED_MINUTES && at > incident.at && wasPresentAt(incident, at),
  );
  return outage && { text: t('year:story.stillPresent', { day: formatDay(outage.at) }), isHarmful: true };
}
