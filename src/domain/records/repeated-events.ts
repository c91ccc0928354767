import { hours, minutes, ms, type SimTime } from '#kernel';
import type { DomainEvent } from '../core/domain-event.ts';
import type { DomainEventType } from '../core/event-types.ts';
import { getGenerationRules } from '../core/generation.ts';
import type { World } from '../core/world.ts';

/** Describes a condition that the engine reports once, but that Windows logs for as long as it lasts. */
interface Repetition {
  readonly intervalMs: number;
  readonly appliesTo?: (world: World) => boolean;
  /** Whether a later event about the same computer ends the condition that `first` reported. */
  readonly isEndedBy: (later: DomainEvent, first: DomainEvent) => boolean;
}

/** A waiting node reports all its reasons together whenever they change, and retries every minute [SIM] (WS-3). */
const joinAttempt: Repetition = {
  intervalMs: minutes(1),
  // On Windows Server 2003, the service stops instead, and each restart reports its own failure.
  appliesTo: (world) => getGenerationRules(world).logsFailoverClusteringEvents,
  isEndedBy: (later, first) =>
    later.type === 'node.stateChanged' ||
    (repetitions[later.type] === joinAttempt && (later.at > first.at || later.type === first.type)),
};

const repetitions: { readonly [T in DomainEventType]?: Repetition } = {
  'node.connectionFailed': joinAttempt,
  'node.cannotReachMembers': joinAttempt,
  'node.joinFailed': joinAttempt,
  'node.tooFewVotes': joinAttempt,
  // WS-41
  'node.outdated': {
    ...joinAttempt,
    isEndedBy: ({ type, data }) => type === 'node.stateChanged' && data.from === 'outdated',
  },
  // The store warns every hour [GK] until its process restarts (F2-31).
  'store.memoryFragmented': {
    intervalMs: hours(1),
    isEndedBy: ({ type }, first) =>
      [first.type, 'computer.shutDown', 'computer.died', 'computer.started'].includes(type),
  },
};

/** How many of an event's latest repeats the logs retain, which bounds the cost of a long condition [SIM]. */
const MAX_REPEATS = 500;

/** An event, or one of its repeats. */
export interface Occurrence {
  readonly event: DomainEvent;
  /** The position of the event in the history. */
  readonly index: number;
  readonly at: SimTime;
  /** The event's ID, followed by the number of the repeat if this is one. */
  readonly id: string;
}

interface Condition {
  readonly first: Occurrence;
  readonly repetition: Repetition;
}

/** Lists a condition's latest repeats before `end`. */
function listRepeats({ first, repetition: { intervalMs } }: Condition, end: number): readonly Occurrence[] {
  const total = Math.max(0, Math.ceil((end - first.at) / intervalMs) - 1);
  return Array.from({ length: Math.min(total, MAX_REPEATS) }, (_, age) => ({
    ...first,
    at: ms(first.at + (total - age) * intervalMs),
    id: `${first.id}r${total - age}`,
  }));
}

/** Returns the event history in order, with the repeats that a computer has logged. The world stores none of them. */
export function listOccurrences(world: World, node: string): readonly Occurrence[] {
  const history = world.events.map((event, index) => ({ event, index, at: event.at, id: String(event.id) }));
  const repeats: Occurrence[] = [];
  const open = new Set<Condition>();
  for (const occurrence of history) {
    const { event } = occurrence;
    const repetition = repetitions[event.type];
    if (open.size === 0 && repetition === undefined) continue;
    if (!('node' in event.data) || event.data.node !== node) continue;
    for (const condition of open)
      if (condition.repetition.isEndedBy(event, condition.first.event)) {
        repeats.push(...listRepeats(condition, event.at));
        open.delete(condition);
      }
    if (repetition !== undefined && (repetition.appliesTo?.(world) ?? true))
      open.add({ first: occurrence, repetition });
  }
  for (const condition of open) repeats.push(...listRepeats(condition, world.now + 1));
  return repeats.length === 0 ? history : [...history, ...repeats].toSorted((a, b) => a.at - b.at);
}
