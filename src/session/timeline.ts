import {
  advanceWorldTo,
  type Command,
  CopyOnWriteTables,
  type DomainEvent,
  executeCommand,
  nextEventAt,
  type TransitionObserver,
  type World,
} from '#domain';
import { type CommandLogEntry, ms, type SimTime } from '#kernel';

/** A world snapshot and the number of log entries that have been applied to it. */
export interface TimelineCheckpoint {
  readonly world: World;
  readonly logLength: number;
}

/** A checkpoint stored without its events, which are restored from the run's shared event list. */
export interface StoredCheckpoint extends TimelineCheckpoint {
  readonly eventCount: number;
}

/** The maximum number of checkpoints per session. With structural sharing, each takes a few kilobytes. */
const CHECKPOINT_LIMIT = 720;
const CHECKPOINT_INTERVAL_MS = 60_000;

export const toStoredCheckpoint = ({ world, logLength }: TimelineCheckpoint): StoredCheckpoint => ({
  world: { ...world, events: [] },
  logLength,
  eventCount: world.events.length,
});

/** Returns the checkpoints from the start of a resumed run's log up to its save. This can take a replay. */
type ListEarlier = () => readonly StoredCheckpoint[];

const isWithin = (at: SimTime, logLength: number) => (checkpoint: StoredCheckpoint) =>
  checkpoint.world.now <= at && checkpoint.logLength <= logLength;

/** A run's checkpoints in chronological order, beginning with its initial state or with the saved one. */
export class Timeline {
  private checkpoints: readonly StoredCheckpoint[];
  private readonly listEarlier: ListEarlier | null;

  private constructor(checkpoints: readonly StoredCheckpoint[], listEarlier: ListEarlier | null) {
    this.checkpoints = checkpoints;
    this.listEarlier = listEarlier;
  }

  /** Creates a timeline with one initial checkpoint. */
  static from(first: TimelineCheckpoint, listEarlier: ListEarlier | null = null): Timeline {
    return new Timeline([toStoredCheckpoint(first)], listEarlier);
  }

  /**
   * Adds a checkpoint if at least one simulated minute has passed since the last one and the world has
   * changed. Returns whether it was added.
   */
  note(world: World, logLength: number): boolean {
    const last = this.checkpoints.at(-1);
    if (last === undefined || world.now - last.world.now < CHECKPOINT_INTERVAL_MS) return false;
    if (world.seq === last.world.seq && world.events.length === last.eventCount) return false;
    const all = [...this.checkpoints, toStoredCheckpoint({ world, logLength })];
    // When the list is full, drop every other checkpoint. Seeking far back becomes slower but remains exact.
    this.checkpoints = all.length > CHECKPOINT_LIMIT ? all.filter((_, index) => index % 2 === 0) : all;
    return true;
  }

  /**
   * Returns the latest checkpoint that exceeds neither `at` nor `logLength`. `events` is the run's complete
   * event list.
   */
  before(at: SimTime, logLength: number, events: readonly DomainEvent[]): TimelineCheckpoint {
    const { checkpoints } = this.reaching(at, logLength);
    const found = checkpoints.findLast(isWithin(at, logLength));
    const { world, eventCount, ...checkpoint } = found ?? (checkpoints[0] as StoredCheckpoint);
    return { ...checkpoint, world: { ...world, events: events.slice(0, eventCount) } };
  }

  /** Returns a copy of the timeline, truncated at the given time and log length. */
  upTo(at: SimTime, logLength: number): Timeline {
    const { checkpoints, listEarlier } = this.reaching(at, logLength);
    return new Timeline(checkpoints.filter(isWithin(at, logLength)), listEarlier);
  }

  /** Returns this timeline or, if the given point precedes the save, the timeline before it. */
  private reaching(at: SimTime, logLength: number): Timeline {
    if (this.listEarlier === null || this.checkpoints.some(isWithin(at, logLength))) return this;
    return new Timeline(this.listEarlier(), null);
  }
}

/** Called before each time step. Must return true if it retains a reference to the world. */
type WorldVisitor = (world: World, logLength: number) => boolean;

/** Processes all queued events up to `at` and returns the resulting world. */
export function advanceWorld(
  world: World,
  at: SimTime,
  visit: (world: World) => boolean = () => false,
  writableTables = new CopyOnWriteTables(),
  observer?: TransitionObserver,
): World {
  let current = world;
  for (let next = nextEventAt(current); next !== null && next <= at; next = nextEventAt(current)) {
    if (visit(current)) writableTables.letGo();
    current = advanceWorldTo(current, next, writableTables, observer);
  }
  return current.now < at ? advanceWorldTo(current, at, writableTables, observer) : current;
}

/** Replays the log from a checkpoint up to `at`. */
export function replayFromCheckpoint(
  from: TimelineCheckpoint,
  log: readonly CommandLogEntry<Command>[],
  at: SimTime,
  visit: WorldVisitor = () => false,
  observer?: TransitionObserver,
): World {
  const writableTables = new CopyOnWriteTables();
  let { world, logLength } = from;
  for (const envelope of log.slice(from.logLength)) {
    if (envelope.at > at) break;
    world = advanceWorld(world, envelope.at, (seen) => visit(seen, logLength), writableTables, observer);
    world = executeCommand(world, envelope, writableTables, observer).world;
    logLength += 1;
  }
  return advanceWorld(world, ms(at), (seen) => visit(seen, logLength), writableTables, observer);
}
