import { type IncidentStatus, listBudgetEntries, listYearIncidents, type World } from '#domain';
import { findPart, findRaidDiskOfBay, getBayOfPart } from '#domain/selectors';
import { t } from '#i18n';
import type { StoryItem } from '#session';
import { formatSpan } from '../game/span-text.ts';
import { formatDay } from './year-text.ts';

/** The customer takes a shorter outage for an ordinary failover. */
export const NOTICED_MINUTES = 5;

interface Consequence {
  readonly text: string;
  readonly isHarmful: boolean;
}

export const wasPresentAt = ({ at, isOpen, repairedAt }: IncidentStatus, time: number): boolean =>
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
  // A planned second failure credits the repair itself.
  if (
    next === undefined ||
    next.follows !== undefined ||
    next.outageAt !== null ||
    wasPresentAt(incident, next.at)
  )
    return undefined;
  return { text: t('year:story.replacedInTime', { day: formatDay(next.at) }), isHarmful: false };
}

/** Names the devices that went off between two times, so that the story shows which ones lacked a UPS. */
function describePowerLoss(world: World, from: number, to: number): string {
  const devices = new Set(
    world.events.flatMap(({ type, at, data }) =>
      type === 'device.poweredOff' && at >= from && at < to ? data.device : [],
    ),
  );
  return devices.size === 0 ? '' : t('year:story.lostPower', { devices: [...devices].join(', ') });
}

/** Says what a timely repair or the design's redundancy saved, or that a failure met an unrepaired one. */
export function describeRedundancy(world: World, incident: IncidentStatus, minutes: number): string {
  const { source, follows, at, repairedAt } = incident;
  const first = listYearIncidents(world).find(({ id }) => id === follows);
  const isAbsorbed = minutes < NOTICED_MINUTES;
  if (first !== undefined && wasPresentAt(first, at) && !isAbsorbed)
    return t('year:story.doubleFailure', { day: formatDay(first.at) });
  if (first !== undefined && !wasPresentAt(first, at) && isAbsorbed)
    return t('year:story.repairedInTime', { day: formatDay(first.at) });
  if (repairedAt === null || !['power', 'site', 'vendor'].includes(source)) return '';
  const lostMinutes = listBudgetEntries(world)
    .filter(({ from, to }) => to > at && from < repairedAt)
    .reduce((sum, { fullMinutes }) => sum + fullMinutes, 0);
  const result = lostMinutes === 0 ? 'bridged' : lostMinutes < NOTICED_MINUTES ? 'shortened' : 'notBridged';
  const summary = t(`year:story.${result}`, { span: formatSpan(repairedAt - at) });
  if (source !== 'power' || lostMinutes === 0) return summary;
  return `${summary} ${describePowerLoss(world, at, repairedAt)}`.trim();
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
