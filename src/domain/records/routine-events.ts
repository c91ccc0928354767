import { DAY_MS, drawRandomBetween, ms, type SimTime } from '#kernel';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';

/** A recurring event that a computer logs during normal operation. */
interface RoutineEventDefinition {
  readonly eventId: number;
  readonly source: string;
  readonly log: 'System' | 'Application' | 'Security';
  readonly level: 'information' | 'warning' | 'successAudit';
  /** The range, in minutes since midnight, from which the event time is randomly chosen. */
  readonly minute: readonly [number, number];
  /** The average number of days between occurrences. */
  readonly every: number;
  /** If set, the event is logged only on a node that hosts an Exchange Virtual Server. */
  readonly byMail?: true;
}

const system = { log: 'System', level: 'information', every: 1 } as const;
const security = { source: 'Security', log: 'Security', level: 'successAudit', every: 1 } as const;
const store = { log: 'Application', level: 'information', every: 1, byMail: true } as const;

/** The events of a normal day, in approximate chronological order. */
export const routineEventDefinitions = [
  // Nightly store maintenance: online defragmentation starts and finishes (D-99).
  { eventId: 700, source: 'ESE', ...store, minute: [60, 90] },
  { eventId: 701, source: 'ESE', ...store, minute: [180, 230] },
  { eventId: 1221, source: 'MSExchangeIS Mailbox Store', ...store, minute: [231, 232] },
  // An administrator on the early shift logs on to check each server [GK].
  { eventId: 528, ...security, minute: [330, 340] },
  { eventId: 538, ...security, minute: [342, 350] },
  { eventId: 1704, source: 'SceCli', ...system, log: 'Application', minute: [300, 1000] }, // [GK]
  { eventId: 6013, source: 'EventLog', ...system, minute: [720, 720] }, // [GK]
  // A program kept a user profile open at logoff. The warning looks serious but is harmless [GK].
  { eventId: 1517, source: 'Userenv', log: 'Application', level: 'warning', every: 6, minute: [480, 1080] },
  // The full backup and the resulting log truncation (D-26, D-28).
  { eventId: 210, source: 'ESE', ...store, minute: [1320, 1322] },
  { eventId: 213, source: 'ESE', ...store, minute: [1360, 1370] },
  { eventId: 224, source: 'ESE', ...store, minute: [1371, 1372] },
] as const satisfies readonly RoutineEventDefinition[];

/** The minimum history length for routine events. A shorter history represents a newly built cluster. */
const MIN_HISTORY_MS = 5 * DAY_MS;

/** Whether the event history starts early enough for the logs to include routine events. */
export const hasHistoryForRoutineEvents = ({ events }: World): boolean =>
  (events[0]?.at ?? 0) <= -MIN_HISTORY_MS;

/** A period during which Windows was running. */
export type UptimeSpan = readonly [from: SimTime, to: SimTime];

/** An event log entry from normal operation. */
export interface RoutineEvent extends Pick<RoutineEventDefinition, 'eventId' | 'source' | 'log' | 'level'> {
  readonly id: string;
  readonly at: SimTime;
  readonly type: 'routine';
  readonly params: Readonly<Record<string, string | number>>;
}

/**
 * Generates a computer's routine event log entries for levels with a long history. The entries are derived
 * from the world and do not modify it.
 */
export function generateRoutineEvents(
  world: World,
  node: ComputerNode,
  spans: readonly UptimeSpan[],
): readonly RoutineEvent[] {
  if (!hasHistoryForRoutineEvents(world)) return [];
  const first = world.events[0]?.at ?? 0;
  const midnight = first - ((((world.startsAtMs + first) % DAY_MS) + DAY_MS) % DAY_MS);
  const hostedEvsAt = createEvsHostingCheck(world, node.name);
  const found: RoutineEvent[] = [];
  for (let day = 0; midnight + day * DAY_MS <= world.now; day++)
    for (const routine of routineEventDefinitions as readonly RoutineEventDefinition[]) {
      const { eventId, source, log, level, minute, every, byMail } = routine;
      const stream = `routine:${node.name}:${eventId}:${day}`;
      const { state, value } = drawRandomBetween(undefined, world.seed, stream, 0, every - 1);
      if (value > 0) continue;
      const [low, high] = minute;
      const second =
        low === high ? low * 60 : drawRandomBetween(state, world.seed, stream, low * 60, high * 60).value;
      const at = ms(midnight + day * DAY_MS + second * 1000);
      const since = spans.find(([from, to]) => from <= at && at < to)?.[0];
      if (since === undefined || at > world.now || (byMail === true && !hostedEvsAt(at))) continue;
      const params = {
        seconds: Math.round((at - since) / 1000),
        megabytes: 400 + (state % 300),
        account: 'Administrator',
      };
      found.push({ id: `${eventId}.${day}`, at, eventId, source, log, level, type: 'routine', params });
    }
  return found;
}

/** Returns a predicate that tests whether the node hosted an Exchange Virtual Server before its log history began. */
function createEvsHostingCheck(world: World, node: string): (at: SimTime) => boolean {
  const servers = rows(world, 'evs').map(({ group, storageGroups }) => ({
    group: world.entities.group[group]?.name,
    // From then on, the server logs its real backups and maintenance.
    until: Math.min(...storageGroups.map(({ logs }) => logs.startsAt)),
  }));
  const groups = new Set(servers.map(({ group }) => group));
  const changes = world.events.flatMap(({ type, at, data }) =>
    type === 'group.online' && groups.has(data.group) ? [{ at, ...data }] : [],
  );
  return (at) =>
    servers.some(
      ({ group, until }) =>
        at < until && changes.findLast((one) => one.group === group && one.at <= at)?.node === node,
    );
}
