import {
  type Command,
  type CommandError,
  executeCommand,
  mayGive,
  nextEventAt,
  OwnTables,
  parseCommand,
  queryCommand,
  refused,
  type ScoreReport,
  scoreReport,
  type Verdict,
  type World,
} from '#domain';
import { type Actor, type Envelope, IncrementalHasher, ms, type SimTime } from '#kernel';
import type { CompiledLevel } from '#levels';
import { dealLevel } from './deal-level.ts';
import { floorOf } from './floor.ts';
import { toSaveFile } from './save-file.ts';
import { isActor } from './save-shape.ts';
import type { Base, Frame, Session } from './session-types.ts';
import { beginningOf, startWorld } from './start-world.ts';
import { advance, type Checkpoint, relive, Timeline } from './timeline.ts';

/** Starts a new session at time 0 with an empty log. */
export function createSession(options: { readonly level: CompiledLevel; readonly seed: number }): Session {
  const { seed } = options;
  const level = dealLevel(options.level, seed);
  return beginAt(level, seed, startWorld(level, seed), null, null);
}

/**
 * Resumes from a world that was migrated from earlier rules. Pass `report` if the run finished under those
 * rules.
 */
export function continueSession(
  level: CompiledLevel,
  seed: number,
  base: Base,
  { report, takenBack }: Pick<Past, 'report' | 'takenBack'>,
): Session {
  return beginAt(level, seed, base.world, base, report, takenBack);
}

function beginAt(
  level: CompiledLevel,
  seed: number,
  world: World,
  base: Base | null,
  report: ScoreReport | null,
  takenBack = 0,
): Session {
  const timeline = Timeline.from({ world, logLength: 0 });
  return new LiveSession(level, seed, { world, log: [], timeline, base, report, takenBack });
}

/**
 * Rebuilds a session by replaying a log up to `at`, starting from `base` or from the start of the level.
 * Throws if the log is incompatible with the level.
 */
export function restoreSession(
  of: CompiledLevel,
  seed: number,
  log: readonly Envelope<Command>[],
  at: SimTime,
  { base = null, takenBack = 0, report = null }: Partial<Pick<Past, 'base' | 'takenBack' | 'report'>> = {},
): Session {
  const level = dealLevel(of, seed);
  const first: Checkpoint = { world: base?.world ?? startWorld(level, seed), logLength: 0 };
  const timeline = Timeline.from(first);
  const world = relive(first, log, at, (seen, logLength) => timeline.note(seen, logLength));
  return new LiveSession(level, seed, { world, log, timeline, base, report, takenBack });
}

const describeProblem = ({ path, message }: CommandError): string =>
  path === '' ? message : `${path}: ${message}`;

interface Past {
  readonly world: World;
  readonly log: readonly Envelope<Command>[];
  readonly timeline: Timeline;
  readonly base: Base | null;
  readonly report: ScoreReport | null;
  readonly takenBack: number;
}

/**
 * Returns the accepted trainee commands. Skips events that predate the log, because their sequence numbers
 * overlap with the log's.
 */
function doneByTrainees(session: Session): readonly Envelope<Command>[] {
  const events = session.frame().world.events.slice(beginningOf(session).events.length);
  const refused = new Set(events.flatMap(({ type, data }) => (type === 'command.refused' ? [data.seq] : [])));
  return session.log().filter(({ actor, seq }) => actor.startsWith('trainee') && !refused.has(seq));
}

class LiveSession implements Session {
  readonly level: CompiledLevel;
  readonly seed: number;
  readonly base: Base | null;
  private world: World;
  private entries: Envelope<Command>[];
  /** The cached result of `deeds()`, cleared whenever the log changes. */
  private done: readonly Envelope<Command>[] | null = null;
  private timeline: Timeline;
  private timesTakenBack: number;
  private newest: Frame;
  /** The number of events published so far. Tracked separately because the event list grows in place. */
  private eventCount: number;
  private readonly listeners = new Set<(frame: Frame) => void>();
  /** Tables that have not been exposed to callers and can therefore be modified in place. */
  private own = new OwnTables();
  private reported: { readonly world: World; readonly report: ScoreReport } | null;
  private readonly hasher = new IncrementalHasher();

  constructor(level: CompiledLevel, seed: number, past: Past) {
    this.level = level;
    this.seed = seed;
    this.base = past.base;
    this.world = past.world;
    this.reported = past.report === null ? null : { world: past.world, report: past.report };
    this.entries = [...past.log];
    this.timeline = past.timeline;
    this.timesTakenBack = past.takenBack;
    this.eventCount = past.world.events.length;
    this.newest = { world: past.world, events: past.world.events, jump: true };
  }

  frame(): Frame {
    this.own = new OwnTables();
    return this.newest;
  }

  subscribe(listener: (frame: Frame) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  query(command: Command): Verdict {
    return queryCommand(this.world, command);
  }

  submit(given: Command, actor: Actor = 'trainee:1'): Verdict {
    // A finished run is read-only. Use `fork` to continue from an earlier time.
    if (this.world.goal.outcome !== 'running') return refused('run.ended');
    // Malformed and unauthorized commands are not logged, because they would make the save impossible to
    // open.
    const parsed = parseCommand(given);
    if (!parsed.ok) return refused('command.malformed', { problem: describeProblem(parsed.error) });
    const command = parsed.value;
    if (!isActor(actor) || !mayGive(actor, command.type))
      return refused('command.notAllowed', { actor: String(actor), command: command.type });
    const envelope = { seq: this.entries.length + 1, at: this.world.now, actor, command };
    const { world, verdict } = executeCommand(this.world, envelope, this.own);
    this.entries.push(envelope);
    this.done = null;
    this.publish(world);
    return verdict;
  }

  advanceTo(at: SimTime): void {
    if (at <= this.world.now) return;
    const note = (world: World) => this.timeline.note(world, this.entries.length);
    this.publish(advance(this.world, ms(at), note, this.own));
  }

  nextEventAt(): SimTime | null {
    return nextEventAt(this.world);
  }

  log(): readonly Envelope<Command>[] {
    return [...this.entries];
  }

  deeds(): readonly Envelope<Command>[] {
    this.done ??= doneByTrainees(this);
    return this.done;
  }

  takeBack(seq: number): void {
    const envelope = this.entries[seq - 1];
    if (envelope === undefined || this.world.goal.outcome !== 'running') return;
    const kept = this.entries.slice(0, seq - 1);
    const from = this.timeline.before(envelope.at, kept.length, this.world.events);
    this.world = relive(from, kept, envelope.at);
    this.entries = kept;
    this.done = null;
    this.timeline = this.timeline.upTo(envelope.at, kept.length);
    this.timesTakenBack += 1;
    this.own = new OwnTables();
    this.eventCount = this.world.events.length;
    this.newest = { world: this.world, events: this.world.events, jump: true };
    this.tell();
  }

  takenBack(): number {
    return this.timesTakenBack;
  }

  hash(): string {
    // The hasher compares tables by identity, so they must be copied before the next write.
    this.own.letGo();
    return this.hasher.hash(this.world, this.world.events);
  }

  worldAt(at: SimTime): World {
    const until = ms(Math.max(this.base?.world.now ?? 0, Math.min(at, this.world.now)));
    if (until === this.world.now) return this.frame().world;
    const known = this.entriesUpTo(until);
    return relive(this.timeline.before(until, known.length, this.world.events), known, until);
  }

  report(): ScoreReport {
    const { world, level } = this;
    if (this.reported?.world !== world) {
      // Computing par requires extra simulation runs, so defer it until the run has ended.
      const floorUserMs = world.goal.outcome === 'running' ? null : floorOf(this);
      const margins = this.base?.criteria?.margins;
      const report = scoreReport(world, { horizonMs: level.horizonMs, floorUserMs, margins });
      this.reported = { world, report: { ...report, ...this.inRecord() } };
    }
    return this.reported.report;
  }

  save() {
    return toSaveFile({
      level: this.level,
      seed: this.seed,
      world: this.world,
      log: this.log(),
      hash: this.hash(),
      base: this.base,
      report: this.world.goal.outcome === 'running' ? null : this.report(),
      ...this.inRecord(),
    });
  }

  fork(at: SimTime): Session {
    const world = this.worldAt(at);
    const log = this.entriesUpTo(world.now);
    return new LiveSession(this.level, this.seed, {
      world,
      log,
      timeline: this.timeline.upTo(world.now, log.length),
      base: this.base,
      report: null,
      takenBack: this.timesTakenBack,
    });
  }

  /** Returns the undo count for saves and reports. The field is omitted when the count is zero. */
  private inRecord(): { readonly takenBack?: number } {
    return this.timesTakenBack === 0 ? {} : { takenBack: this.timesTakenBack };
  }

  private entriesUpTo(at: SimTime): readonly Envelope<Command>[] {
    return this.entries.filter((envelope) => envelope.at <= at);
  }

  private publish(world: World): void {
    if (world === this.world) return;
    const events = world.events.slice(this.eventCount);
    this.world = world;
    this.eventCount = world.events.length;
    this.newest = { world, events, jump: false };
    this.tell();
  }

  private tell(): void {
    for (const listener of [...this.listeners]) listener(this.frame());
  }
}
