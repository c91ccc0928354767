import {
  type Command,
  type DomainEvent,
  drainUntil,
  executeCommand,
  nextEventAt,
  OwnTables,
  type World,
} from '#domain';
import { type Envelope, ms, type SimTime } from '#kernel';

/** A world snapshot and the number of log entries that have been applied to it. */
export interface Checkpoint {
  readonly world: World;
  readonly logLength: number;
}

/** A checkpoint stored without its events, which are restored from the run's shared event list. */
interface Kept extends Checkpoint {
  readonly eventCount: number;
}

/** The maximum number of checkpoints per session. With structural sharing, each takes a few kilobytes. */
const CHECKPOINT_LIMIT = 720;
const CHECKPOINT_EVERY_MS = 60_000;

const kept = ({ world, logLength }: Checkpoint): Kept => ({
  world: { ...world, events: [] },
  logLength,
  eventCount: world.events.length,
});

/** A run's checkpoints in chronological order, beginning with its initial state. */
export class Timeline {
  private checkpoints: readonly Kept[];

  private constructor(checkpoints: readonly Kept[]) {
    this.checkpoints = checkpoints;
  }

  /** Creates a timeline with one initial checkpoint. */
  static from(first: Checkpoint): Timeline {
    return new Timeline([kept(first)]);
  }

  /**
   * Adds a checkpoint if at least one simulated minute has passed since the last one and the world has
   * changed. Returns whether it was added.
   */
  note(world: World, logLength: number): boolean {
    const last = this.checkpoints.at(-1);
    if (last === undefined || world.now - last.world.now < CHECKPOINT_EVERY_MS) return false;
    if (world.seq === last.world.seq && world.events.length === last.eventCount) return false;
    const all = [...this.checkpoints, kept({ world, logLength })];
    // When the list is full, drop every other checkpoint. Seeking far back becomes slower but remains exact.
    this.checkpoints = all.length > CHECKPOINT_LIMIT ? all.filter((_, index) => index % 2 === 0) : all;
    return true;
  }

  /**
   * Returns the latest checkpoint that exceeds neither `at` nor `logLength`. `events` is the run's complete
   * event list.
   */
  before(at: SimTime, logLength: number, events: readonly DomainEvent[]): Checkpoint {
    const found = this.checkpoints.findLast(
      (checkpoint) => checkpoint.world.now <= at && checkpoint.logLength <= logLength,
    );
    const { world, eventCount, ...checkpoint } = found ?? (this.checkpoints[0] as Kept);
    return { ...checkpoint, world: { ...world, events: events.slice(0, eventCount) } };
  }

  /** Returns a copy of the timeline, truncated at the given time and log length. */
  upTo(at: SimTime, logLength: number): Timeline {
    return new Timeline(
      this.checkpoints.filter(({ world, logLength: lived }) => world.now <= at && lived <= logLength),
    );
  }
}

/** Called before each time step. Must return true if it retains a reference to the world. */
type Visit = (world: World, logLength: number) => boolean;

/** Processes all queued events up to `at` and returns the resulting world. */
export function advance(
  world: World,
  at: SimTime,
  visit: (world: World) => boolean = () => false,
  own = new OwnTables(),
): World {
  let current = world;
  for (let next = nextEventAt(current); next !== null && next <= at; next = nextEventAt(current)) {
    if (visit(current)) own.letGo();
    current = drainUntil(current, next, own);
  }
  return current.now < at ? drainUntil(current, at, own) : current;
}

/** Replays the log from a checkpoint up to `at`. */
export function relive(
  from: Checkpoint,
  log: readonly Envelope<Command>[],
  at: SimTime,
  visit: Visit = () => false,
): World {
  const own = new OwnTables();
  let { world, logLength } = from;
  for (const envelope of log.slice(from.logLength)) {
    if (envelope.at > at) break;
    world = advance(world, envelope.at, (seen) => visit(seen, logLength), own);
    world = executeCommand(world, envelope, own).world;
    logLength += 1;
  }
  return advance(world, ms(at), (seen) => visit(seen, logLength), own);
}
