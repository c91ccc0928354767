import {
  type BudgetEntry,
  type DomainEvent,
  type IncidentStatus,
  listBudgetEntries,
  type World,
} from '#domain';
import { findPart } from '#domain/selectors';

/** A time for which something lacked its redundancy. `to` is infinite if that has not ended. */
export interface Gap {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Says whether an event opens or closes the gap with this name, or returns null if it concerns none. */
type GapReader = (event: DomainEvent) => readonly [name: string, isOpen: boolean] | null;

function listGaps({ events }: World, read: GapReader): readonly Gap[] {
  const gaps: Gap[] = [];
  const open = new Map<string, number>();
  for (const event of events) {
    const [name, isOpen] = (event.at >= 0 && read(event)) || [];
    if (name === undefined) continue;
    const from = open.get(name);
    if (isOpen) open.set(name, from ?? event.at);
    else if (from !== undefined) {
      gaps.push({ name, from, to: event.at });
      open.delete(name);
    }
  }
  return [...gaps, ...[...open].map(([name, from]) => ({ name, from, to: Number.POSITIVE_INFINITY }))];
}

const MEMBER_STATES = ['up', 'paused', 'hung', 'stopping'];

/** Lists the times for which a node was not a member of the cluster. */
export const listNodeAbsences = (world: World): readonly Gap[] =>
  listGaps(world, ({ type, data }) =>
    type === 'node.stateChanged' ? [data.node, !MEMBER_STATES.includes(data.to)] : null,
  );

const listRebuilds = (world: World): readonly Gap[] =>
  listGaps(world, ({ type, subject }) =>
    type === 'raid.rebuilding' || type === 'raid.healthy' ? [subject, type === 'raid.rebuilding'] : null,
  );

/** Lists the times for which a cable of an incident's part was unplugged. */
function listUnpluggedTimes(world: World, { hit }: IncidentStatus): readonly Gap[] {
  const ports: readonly string[] = findPart(world, hit)?.ports ?? [];
  return listGaps(world, ({ type, data }) => {
    if (type !== 'cable.connected' && type !== 'cable.disconnected') return null;
    const port = ports.find((one) => one === data.from || one === data.to);
    return port === undefined ? null : [port, type === 'cable.disconnected'];
  });
}

/** Whether an incident's part had been replaced by `time`, but was not plugged in. */
export const wasLeftUnplugged = (world: World, incident: IncidentStatus, time: number): boolean =>
  incident.repairedAt !== null &&
  incident.repairedAt <= time &&
  listUnpluggedTimes(world, incident).some(({ from, to }) => from <= time && time < to);

/**
 * Returns the end of an incident's effects. That is later than its repair if it left a part unplugged, a node out of
 * the cluster or a RAID set rebuilding.
 */
export function findExposureEnd(world: World, incident: IncidentStatus): number {
  const { at, isOpen, repairedAt } = incident;
  const end = isOpen ? Number.POSITIVE_INFINITY : (repairedAt ?? at);
  const gaps = [...listNodeAbsences(world), ...listRebuilds(world), ...listUnpluggedTimes(world, incident)];
  return Math.max(end, ...gaps.filter(({ from }) => at <= from && from <= end).map(({ to }) => to));
}

/**
 * Lists the downtime in which an incident can have had a part: its own, and any during its effects. Only if there is
 * none is it proven harmless, or repaired in time (F6).
 */
export function listPossibleHarm(world: World, incident: IncidentStatus): readonly BudgetEntry[] {
  const end = findExposureEnd(world, incident);
  return listBudgetEntries(world).filter(
    ({ cause, from, to }) =>
      (cause.kind === 'fault' && cause.fault === incident.id) || (to > incident.at && from < end),
  );
}

export const isHarmless = (world: World, incident: IncidentStatus): boolean =>
  listPossibleHarm(world, incident).length === 0;

/** The customer takes a shorter interruption for an ordinary failover. */
const BRIEF_MS = 5 * 60_000;

/** Whether users were down only briefly by the clock. A budget's minutes are weighted, so they cannot tell. */
export function isBrief(entries: readonly BudgetEntry[]): boolean {
  let [totalMs, end] = [0, 0];
  for (const { from, to } of entries.toSorted((a, b) => a.from - b.from)) {
    totalMs += Math.max(0, to - Math.max(from, end));
    end = Math.max(end, to);
  }
  return totalMs < BRIEF_MS;
}
