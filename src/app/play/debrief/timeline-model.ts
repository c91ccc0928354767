import type { DomainEvent, DomainEventType, DowntimeKind, World } from '#domain';
import { eventsSinceRunStart, isModeCommand } from '#domain/selectors';
import { groupBy } from '#kernel';

/** The timeline's rows, from top to bottom. The last row shows the reference solution. */
export const timelineLaneIds = ['fault', 'action', 'users', 'cluster', 'reference'] as const;
export type TimelineLaneId = (typeof timelineLaneIds)[number];

/** A symbol for each lane, so that lanes are not distinguished by color alone. */
export const laneSymbols: Readonly<Record<TimelineLaneId, string>> = {
  fault: '▲',
  cluster: '■',
  action: '●',
  users: '◆',
  reference: '◇',
};

/** An event on the timeline. */
export interface TimelineMark {
  readonly event: DomainEvent;
  readonly lane: TimelineLaneId;
  readonly tone: MarkTone;
}

/** A finding of the debrief, such as a cause or a mistake. Its label takes precedence over those of events. */
export interface TimelineNote {
  readonly at: number;
  readonly lane: TimelineLaneId;
  readonly tone: MarkTone;
  readonly text: string;
}

/** A mark's color category. `own` is a trainee action, and `work` is routine cluster activity. */
export type MarkTone = 'harm' | 'risk' | 'good' | 'own' | 'work';

/** A period in which users could not access their mailboxes. */
export interface Outage {
  readonly fromMs: number;
  readonly toMs: number;
  readonly users: number;
  /** The weighted user count, if some users lost only part of their service. */
  readonly counted?: number;
  /** `manual` is a recovery that the trainee's command started. */
  readonly kind: DowntimeKind | 'manual';
}

/** Maps event type prefixes to lanes. Other events are omitted from the timeline. */
const laneByPrefix: Readonly<Record<string, TimelineLaneId>> = {
  fault: 'fault',
  colleague: 'fault',
  computer: 'fault',
  link: 'fault',
  node: 'cluster',
  network: 'cluster',
  interface: 'cluster',
  regroup: 'cluster',
  quorum: 'cluster',
  votes: 'cluster',
  witness: 'cluster',
  drain: 'cluster',
  service: 'cluster',
  cluster: 'cluster',
  nlb: 'cluster',
  group: 'cluster',
  resource: 'cluster',
  command: 'action',
  technician: 'action',
  users: 'users',
  mail: 'users',
  risk: 'users',
  objective: 'users',
  level: 'users',
};

/** Overrides the lane for the `computer` and `colleague` events that are not faults. */
const laneByType: Partial<Record<DomainEventType, TimelineLaneId>> = {
  'computer.started': 'cluster',
  'computer.shutDown': 'cluster',
  'colleague.finished': 'action',
  'colleague.skipped': 'action',
  'colleague.corrected': 'action',
};

/** A computer or link that goes down because of a command is not a fault. */
function laneOf({ type, cause }: DomainEvent): TimelineLaneId | undefined {
  const [prefix = ''] = type.split('.');
  if (cause.kind === 'command' && (prefix === 'computer' || prefix === 'link')) return 'cluster';
  return laneByType[type] ?? laneByPrefix[prefix];
}

const toneByLane: Readonly<Record<TimelineLaneId, MarkTone>> = {
  fault: 'harm',
  cluster: 'work',
  action: 'own',
  users: 'good',
  reference: 'work',
};

function toneOf(event: DomainEvent, lane: TimelineLaneId): MarkTone {
  if (event.type === 'fault.healed' || event.type === 'fault.passed') return 'good';
  if (event.type === 'level.ended' && event.data.outcome === 'lost') return 'harm';
  if (lane === 'users' && event.severity === 'error') return 'harm';
  if (lane === 'users' && event.severity === 'warning') return 'risk';
  return toneByLane[lane];
}

/** An injected fault has a mark of its own, and the game starts real-time mode without the trainee's action. */
const isRoutine = ({ type, subject, data }: DomainEvent): boolean =>
  type === 'link.up' ||
  (type === 'colleague.acted' && data.command === 'injectFault') ||
  (type === 'command.accepted' && (subject === 'injectFault' || isModeCommand(subject)));

/** Returns the timeline marks in chronological order, omitting duplicates and routine events. */
export function createTimelineMarks(events: readonly DomainEvent[]): readonly TimelineMark[] {
  const seen = new Set<string>();
  return eventsSinceRunStart(events).flatMap((event) => {
    const lane = laneOf(event);
    if (lane === undefined || isRoutine(event)) return [];
    const duplicateKey = getDuplicateKey(event);
    if (seen.has(duplicateKey)) return [];
    seen.add(duplicateKey);
    return [{ event, lane, tone: toneOf(event, lane) }];
  });
}

/** Converts the reference run's events to marks in the reference lane. */
export function createReferenceMarks(events: readonly DomainEvent[]): readonly TimelineMark[] {
  return events.map((event) => ({
    event,
    lane: 'reference',
    tone: event.type === 'objective.met' ? 'good' : 'work',
  }));
}

/** Returns a deduplication key. Every node logs a network event, so its key omits the reporting node. */
function getDuplicateKey(event: DomainEvent): string {
  if (!('on' in event.data) || !('network' in event.data) || event.type.includes('communication'))
    return JSON.stringify([event.type, event.at, event.subject, event.data]);
  const node = 'node' in event.data ? event.data.node : '';
  return [event.type, event.at, node, event.data.network].join();
}

/** Returns the latest mark at or before `at`. Ties are broken by lane: fault, users, action, cluster. */
export function findLatestMark(marks: readonly TimelineMark[], at: number): TimelineMark | undefined {
  const last = marks.findLast((mark) => mark.event.at <= at);
  const simultaneous = marks.filter((mark) => mark.event.at === last?.event.at);
  const order: readonly TimelineLaneId[] = ['fault', 'users', 'action', 'cluster'];
  const [lane] = order.filter((each) => simultaneous.some((mark) => mark.lane === each));
  return lane === 'fault'
    ? simultaneous.find((mark) => mark.lane === lane)
    : simultaneous.findLast((mark) => mark.lane === lane);
}

/** Returns the ledger's outages, including ongoing ones, sorted by start time. */
export function listOutages(world: Pick<World, 'ledger' | 'now'>): readonly Outage[] {
  const open = Object.values(world.ledger.open).map((outage) => ({ ...outage, to: world.now }));
  return [...world.ledger.entries, ...open]
    .map(({ from, to, users, counted, kind }) => ({
      fromMs: from,
      toMs: to,
      users,
      kind,
      ...(counted !== undefined && { counted }),
    }))
    .filter((outage) => outage.toMs > outage.fromMs)
    .toSorted((a, b) => a.fromMs - b.fromMs);
}

/** Marks the recoveries that lie within one of the periods that the trainee started. */
export const withManualRecoveries = (
  outages: readonly Outage[],
  manual: readonly Pick<Outage, 'fromMs' | 'toMs'>[],
): readonly Outage[] =>
  outages.map((one) =>
    one.kind === 'failover' && manual.some(({ fromMs, toMs }) => fromMs <= one.fromMs && one.toMs <= toMs)
      ? { ...one, kind: 'manual' }
      : one,
  );

/**
 * Adds up the outages of all virtual servers, and returns periods that do not overlap. Each has the category of
 * its largest outage.
 */
export function sumOutages(outages: readonly Outage[]): readonly Outage[] {
  const times = [...new Set(outages.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].toSorted((a, b) => a - b);
  const startingAt = groupBy(outages, ({ fromMs }) => fromMs);
  let current: readonly Outage[] = [];
  return times.flatMap((fromMs, index) => {
    current = [...current, ...(startingAt.get(fromMs) ?? [])].filter(({ toMs }) => toMs > fromMs);
    const [largest] = current.toSorted((a, b) => b.users - a.users);
    const users = countAffectedUsersAt(current, fromMs);
    const counted = current.reduce((sum, one) => sum + (one.counted ?? one.users), 0);
    return largest === undefined
      ? []
      : {
          fromMs,
          toMs: times[index + 1] ?? fromMs,
          users,
          kind: largest.kind,
          ...(counted > users && { counted }),
        };
  });
}

/** Joins the consecutive periods from `sumOutages` that have the same category. */
export function listPhases(periods: readonly Outage[]): readonly Outage[] {
  const phases: Outage[] = [];
  for (const period of periods) {
    const last = phases.at(-1);
    if (last?.toMs === period.fromMs && last.kind === period.kind)
      phases[phases.length - 1] = { ...last, toMs: period.toMs, users: Math.max(last.users, period.users) };
    else phases.push(period);
  }
  return phases;
}

/** Returns the number of users without mailbox access at time `at`. */
export function countAffectedUsersAt(outages: readonly Outage[], at: number): number {
  return outages
    .filter((outage) => outage.fromMs <= at && at < outage.toMs)
    .reduce((sum, outage) => sum + outage.users, 0);
}

/** Returns the sorted, unique times at which the slider stops, including the start and end of the run. */
export function listSliderStops(marks: readonly TimelineMark[], endMs: number): readonly number[] {
  return [...new Set([0, ...marks.map((mark) => mark.event.at as number), endMs])].toSorted((a, b) => a - b);
}

/** Returns the slider stop that is `steps` stops from `at`. Negative values move backward. */
export function getSliderStopStepsAway(stops: readonly number[], at: number, steps: number): number {
  const here = steps > 0 ? stops.findLastIndex((stop) => stop <= at) : stops.findIndex((stop) => stop >= at);
  const index = Math.max(0, Math.min(stops.length - 1, here + steps));
  return stops[index] ?? at;
}

/** Returns a padded time range around the first fault and all outages, or the whole run without an outage. */
export function getIncidentTimeRange(
  outages: readonly Outage[],
  marks: readonly TimelineMark[],
  endMs: number,
): readonly [number, number] {
  if (outages[0] === undefined) return [0, endMs];
  const fault = marks.find((mark) => mark.event.type === 'fault.struck')?.event.at;
  const began = Math.min(outages[0].fromMs, fault ?? endMs);
  const ended = Math.max(...outages.map(({ toMs }) => toMs), fault ?? 0);
  const paddingMs = Math.max(15_000, (ended - began) * 0.2);
  return [Math.max(0, began - paddingMs), Math.min(endMs, ended + paddingMs)];
}

/**
 * Returns the lanes that are shown at first: the faults, if there were any, and the trainee's actions. In a run
 * without an outage, the objectives take the place of the outage chart.
 */
export function listMainLanes(
  entries: readonly { readonly lane: TimelineLaneId }[],
  hasOutage: boolean,
): readonly TimelineLaneId[] {
  const hasFault = entries.some(({ lane }) => lane === 'fault');
  return [...(hasFault ? (['fault'] as const) : []), 'action', ...(hasOutage ? [] : (['users'] as const))];
}
