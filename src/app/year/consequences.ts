import { type IncidentStatus, listYearIncidents, type World } from '#domain';
import { findPart, findRaidDiskOfBay, getBayOfPart } from '#domain/selectors';
import { t } from '#i18n';
import {
  findExposureEnd,
  isBrief,
  isHarmless,
  listPossibleHarm,
  type StoryItem,
  wasLeftUnplugged,
} from '#session';
import { formatSpan } from '../game/span-text.ts';
import { formatDay } from './year-text.ts';

interface Consequence {
  readonly text: string;
  readonly isHarmful: boolean;
}

export const wasPresentAt = ({ at, isOpen, repairedAt }: IncidentStatus, time: number): boolean =>
  at <= time && (isOpen || time < (repairedAt ?? at));

/** Whether an incident and its effects were over before another began, and neither cost anybody their access. */
const wasRepairedInTime = (world: World, first: IncidentStatus, second: IncidentStatus): boolean =>
  findExposureEnd(world, first) <= second.at && isHarmless(world, first) && isHarmless(world, second);

const wasCordLeftOut = (world: World, incident: IncidentStatus, time: number): boolean =>
  findPart(world, incident.hit)?.kind === 'supply' && wasLeftUnplugged(world, incident, time);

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
  if (next === undefined || next.follows !== undefined || !wasRepairedInTime(world, incident, next))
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

/** Says how a planned second failure met the first. */
function describeSequence(
  world: World,
  first: IncidentStatus,
  second: IncidentStatus,
  { entries }: StoryItem,
): string {
  const values = { day: formatDay(first.at) };
  if (wasRepairedInTime(world, first, second)) return t('year:story.repairedInTime', values);
  if (wasCordLeftOut(world, first, second.at)) return t('year:story.cordLeftOut', values);
  return wasPresentAt(first, second.at) && !isBrief(entries) ? t('year:story.doubleFailure', values) : '';
}

function judgeCoverage(world: World, incident: IncidentStatus, { entries }: StoryItem) {
  const harm = listPossibleHarm(world, incident);
  if (harm.length === 0) return 'bridged';
  // The ledger does not say what this failure contributed to an outage that had another cause.
  if (entries.length === 0) return 'lasted';
  if (isBrief(harm)) return 'shortened';
  return 'notBridged';
}

/** Says what a timely repair or the design's redundancy saved, or that a failure met an unrepaired one. */
export function describeRedundancy(world: World, incident: IncidentStatus, item: StoryItem): string {
  const { source, follows, at, repairedAt } = incident;
  const first = listYearIncidents(world).find(({ id }) => id === follows);
  if (first !== undefined) return describeSequence(world, first, incident, item);
  if (repairedAt === null || !['power', 'site', 'vendor'].includes(source)) return '';
  const result = judgeCoverage(world, incident, item);
  const summary = t(`year:story.${result}`, { span: formatSpan(repairedAt - at) });
  if (source !== 'power' || result === 'bridged') return summary;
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
  const starts = story.flatMap(({ id, entries }) => {
    const [first] = entries;
    return first === undefined || id === incident.id || first.from <= incident.at
      ? []
      : { at: first.from, entries };
  });
  const unplugged = starts.find(({ at }) => wasCordLeftOut(world, incident, at));
  if (unplugged !== undefined)
    return { text: t('year:story.stillUnplugged', { day: formatDay(unplugged.at) }), isHarmful: true };
  const outage = starts.find(({ at, entries }) => !isBrief(entries) && wasPresentAt(incident, at));
  return outage && { text: t('year:story.stillPresent', { day: formatDay(outage.at) }), isHarmful: true };
}
