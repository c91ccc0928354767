import {
  type Command,
  type CommandParseError,
  type CommandResult,
  CopyOnWriteTables,
  executeCommand,
  isCommandAllowedForActor,
  nextEventAt,
  parseCommand,
  rejectedResult,
  type ScoreReport,
  validateCommand,
  type World,
} from '#domain';
import { type Actor, type CommandLogEntry, IncrementalHasher, ms, type SimTime } from '#kernel';
import type { CompiledLevel } from '#levels';
import { EngineError, type EngineOperation } from './engine-error.ts';
import { getInitialWorld } from './initial-world.ts';
import { instantiateLevel } from './instantiate-level.ts';
import { countEarlierCommands } from './recorded-run.ts';
import { allowsUndo } from './restrictions.ts';
import { toSaveFile } from './save-file.ts';
import { isActor } from './save-shape.ts';
import { createSavedHistory } from './saved-history.ts';
import { scoreRun } from './scoring/score-run.ts';
import type { Frame, ResumableRun, RunStateAtMigration, SavedHistory, Session } from './session-types.ts';
import { advanceWorld, replayFromCheckpoint, Timeline, type TimelineCheckpoint } from './timeline.ts';
import { createWorkspaceStore, isEmptyWorkspace, type Workspace, type WorkspaceStore } from './workspace.ts';
import { isPermanentCommand } from './year/year-level.ts';

/** Starts a new session at time 0 with an empty log. */
export function createSession(options: { readonly level: CompiledLevel; readonly seed: number }): Session {
  const { seed } = options;
  const level = instantiateLevel(options.level, seed);
  return createFromWorld(level, seed, getInitialWorld(level, seed), {
    base: null,
    report: null,
    takenBack: 0,
  });
}

/**
 * Resumes from a world that was migrated from earlier rules. Pass `report` if the run finished under those
 * rules.
 */
export function continueSession(
  level: CompiledLevel,
  seed: number,
  base: RunStateAtMigration,
  { report, takenBack, workspace }: Pick<SessionState, 'report' | 'takenBack' | 'workspace'>,
): Session {
  return createFromWorld(level, seed, base.world, { base, report, takenBack, workspace });
}

function createFromWorld(
  level: CompiledLevel,
  seed: number,
  world: World,
  state: Pick<SessionState, 'base' | 'report' | 'takenBack' | 'workspace'>,
): Session {
  const timeline = Timeline.from({ world, logLength: 0 });
  return new LiveSession(level, seed, { world, log: [], timeline, ...state });
}

/**
 * Rebuilds a session by replaying a log up to `at`, starting from `base` or from the start of the level.
 * Throws if the log is incompatible with the level.
 */
export function restoreSessionFromLog(
  template: CompiledLevel,
  seed: number,
  log: readonly CommandLogEntry<Command>[],
  at: SimTime,
  {
    base = null,
    takenBack = 0,
    report = null,
    workspace,
  }: Partial<Pick<SessionState, 'base' | 'takenBack' | 'report' | 'workspace'>> = {},
): Session {
  const level = instantiateLevel(template, seed);
  const first: TimelineCheckpoint = { world: base?.world ?? getInitialWorld(level, seed), logLength: 0 };
  const timeline = Timeline.from(first);
  const world = replayFromCheckpoint(first, log, at, (seen, logLength) => timeline.note(seen, logLength));
  return new LiveSession(level, seed, { world, log, timeline, base, report, takenBack, workspace });
}

/** Resumes from the world in a save that uses the current rules. The log is not replayed. */
export function resumeSession(save: ResumableRun): Session {
  const { level, seed, world, log, base, report, takenBack = 0, workspace } = save;
  const savedHistory = createSavedHistory(save);
  const timeline = Timeline.from({ world, logLength: log.length }, savedHistory.listCheckpoints);
  return new LiveSession(level, seed, {
    world,
    log,
    timeline,
    base,
    report,
    takenBack,
    savedHistory,
    workspace,
  });
}

const describeProblem = ({ path, message }: CommandParseError): string =>
  path === '' ? message : `${path}: ${message}`;

interface SessionState {
  readonly world: World;
  readonly log: readonly CommandLogEntry<Command>[];
  readonly timeline: Timeline;
  readonly base: RunStateAtMigration | null;
  readonly report: ScoreReport | null;
  readonly takenBack: number;
  readonly savedHistory?: SavedHistory | null;
  readonly workspace?: Workspace | undefined;
}

/**
 * Returns the accepted trainee commands. Skips events that predate a migration, because earlier rules could
 * restart the numbering. A setup step is never rejected.
 */
function listAcceptedTraineeCommands(session: Session): readonly CommandLogEntry<Command>[] {
  const events = session.frame().world.events.slice(session.base?.world.events.length);
  const refused = new Set(events.flatMap(({ type, data }) => (type === 'command.refused' ? [data.seq] : [])));
  return session.log().filter(({ actor, seq }) => actor.startsWith('trainee') && !refused.has(seq));
}

class LiveSession implements Session {
  readonly level: CompiledLevel;
  readonly seed: number;
  readonly base: RunStateAtMigration | null;
  readonly savedHistory: SavedHistory | null;
  readonly workspace: WorkspaceStore;
  private world: World;
  private entries: CommandLogEntry<Command>[];
  /** The cached result of `deeds()`, cleared whenever the log changes. */
  private traineeCommands: readonly CommandLogEntry<Command>[] | null = null;
  private timeline: Timeline;
  private undoCount: number;
  private latestFrame: Frame;
  /** The number of events published so far. Tracked separately because the event list grows in place. */
  private eventCount: number;
  private readonly listeners = new Set<(frame: Frame) => void>();
  private readonly errorListeners = new Set<(error: EngineError) => void>();
  /** Tables that have not been exposed to callers and can therefore be modified in place. */
  private writableTables = new CopyOnWriteTables();
  private cachedReport: { readonly world: World; readonly report: ScoreReport } | null;
  private readonly hasher = new IncrementalHasher();

  constructor(level: CompiledLevel, seed: number, state: SessionState) {
    this.level = level;
    this.seed = seed;
    this.base = state.base;
    this.savedHistory = state.savedHistory ?? null;
    this.workspace = createWorkspaceStore(state.workspace);
    this.world = state.world;
    this.cachedReport = state.report === null ? null : { world: state.world, report: state.report };
    this.entries = [...state.log];
    this.timeline = state.timeline;
    this.undoCount = state.takenBack;
    this.eventCount = state.world.events.length;
    this.latestFrame = { world: state.world, events: state.world.events, jump: true };
  }

  frame(): Frame {
    this.writableTables = new CopyOnWriteTables();
    return this.latestFrame;
  }

  subscribe(listener: (frame: Frame) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  onEngineError(listener: (error: EngineError) => void): () => void {
    this.errorListeners.add(listener);
    return () => this.errorListeners.delete(listener);
  }

  query(command: Command): CommandResult {
    try {
      return validateCommand(this.world, command);
    } catch (error) {
      // Views check commands while they render. They show the rejection, so the listeners are not called.
      return this.rejectOrThrow(new EngineError(command, this.world.now, error));
    }
  }

  submit(input: Command, actor: Actor = 'trainee:1'): CommandResult {
    // A finished run is read-only. Use `fork` to continue from an earlier time.
    if (this.world.goal.outcome !== 'running') return rejectedResult('run.ended');
    // Malformed and unauthorized commands are not logged, because they would make the save impossible to
    // open.
    const parsed = parseCommand(input);
    if (!parsed.ok) return rejectedResult('command.malformed', { problem: describeProblem(parsed.error) });
    const command = parsed.value;
    if (!isActor(actor) || !isCommandAllowedForActor(actor, command.type))
      return rejectedResult('command.notAllowed', { actor: String(actor), command: command.type });
    const seq = countEarlierCommands(this.base) + this.entries.length + 1;
    const envelope = { seq, at: this.world.now, actor, command };
    const executed = this.attempt(command, () => {
      const { world, verdict } = executeCommand(this.world, envelope, this.writableTables);
      // Closing lets a recovery in progress finish, which the trainee does not have to watch.
      const closesBy = command.type === 'closeIncident' ? world.goal.closesBy : null;
      return {
        world: closesBy === null ? world : this.advance(world, closesBy, this.entries.length + 1),
        verdict,
      };
    });
    if (executed instanceof EngineError) return this.rejectOrThrow(executed);
    this.entries.push(envelope);
    this.traineeCommands = null;
    this.publish(executed.world);
    return executed.verdict;
  }

  advanceTo(at: SimTime): void {
    if (at <= this.world.now) return;
    const world = this.attempt('advance', () => this.advance(this.world, ms(at), this.entries.length));
    if (world instanceof EngineError) throw world;
    this.publish(world);
  }

  private advance(from: World, at: SimTime, logLength: number): World {
    return advanceWorld(from, at, (world) => this.timeline.note(world, logLength), this.writableTables);
  }

  /** Runs the engine. If it throws, undoes what it has changed in place and tells the error listeners. */
  private attempt<T>(operation: EngineOperation, run: () => T): T | EngineError {
    this.writableTables.letGo();
    try {
      return run();
    } catch (cause) {
      const { events, now } = this.world;
      if (events.length > this.eventCount) {
        this.world = { ...this.world, events: events.slice(0, this.eventCount) };
        this.latestFrame = { world: this.world, events: [], jump: false };
      }
      this.writableTables = new CopyOnWriteTables();
      this.timeline = this.timeline.upTo(now, this.entries.length);
      const error = new EngineError(operation, now, cause);
      for (const listener of [...this.errorListeners]) listener(error);
      return error;
    }
  }

  /** A script or a replay has no error listener, and must not mistake a bug for a rejection. */
  private rejectOrThrow(error: EngineError): CommandResult {
    if (this.errorListeners.size === 0) throw error;
    return rejectedResult('command.engineError');
  }

  nextEventAt(): SimTime | null {
    return nextEventAt(this.world);
  }

  log(): readonly CommandLogEntry<Command>[] {
    return [...this.entries];
  }

  deeds(): readonly CommandLogEntry<Command>[] {
    this.traineeCommands ??= listAcceptedTraineeCommands(this);
    return this.traineeCommands;
  }

  takeBack(seq: number): void {
    const envelope = this.entries.find((entry) => entry.seq === seq);
    const isEarlier = (entry: CommandLogEntry<Command>) => entry.seq < seq;
    if (envelope !== undefined) this.truncate(this.entries.filter(isEarlier), envelope.at);
  }

  rewindTo(at: SimTime): void {
    const until = ms(Math.max(this.base?.world.now ?? 0, at));
    if (until < this.world.now) this.truncate([...this.entriesUpTo(until)], until);
  }

  /** Returns to the world at `at` that results from the retained log entries. */
  private truncate(retained: CommandLogEntry<Command>[], at: SimTime): void {
    if (!allowsUndo(this.world)) return;
    if (this.entries.slice(retained.length).some(({ command }) => isPermanentCommand(command))) return;
    const from = this.timeline.before(at, retained.length, this.world.events);
    this.world = replayFromCheckpoint(from, retained, at);
    this.entries = retained;
    this.traineeCommands = null;
    this.timeline = this.timeline.upTo(at, retained.length);
    this.undoCount += 1;
    this.writableTables = new CopyOnWriteTables();
    this.eventCount = this.world.events.length;
    this.latestFrame = { world: this.world, events: this.world.events, jump: true };
    this.notifyListeners();
  }

  takenBack(): number {
    return this.undoCount;
  }

  hash(): string {
    // Stop modifying tables in place, because the hasher detects changes by table identity.
    this.writableTables.letGo();
    return this.hasher.hash(this.world, this.world.events);
  }

  worldAt(at: SimTime, logLength = this.entries.length): World {
    const until = ms(Math.max(this.base?.world.now ?? 0, Math.min(at, this.world.now)));
    if (until === this.world.now && logLength >= this.entries.length) return this.frame().world;
    const earlierEntries = this.entriesUpTo(until).slice(0, logLength);
    return replayFromCheckpoint(
      this.timeline.before(until, earlierEntries.length, this.world.events),
      earlierEntries,
      until,
    );
  }

  report(): ScoreReport {
    const { world } = this;
    if (this.cachedReport?.world === world) return this.cachedReport.report;
    const report = this.attempt('report', () => scoreRun(this));
    if (report instanceof EngineError) throw report;
    this.cachedReport = { world, report: { ...report, ...this.undoCountField() } };
    return this.cachedReport.report;
  }

  save() {
    const workspace = this.workspace.get();
    return toSaveFile({
      level: this.level,
      seed: this.seed,
      world: this.frame().world,
      log: this.log(),
      hash: this.hash(),
      base: this.base,
      report: this.world.goal.outcome === 'running' ? null : this.report(),
      ...this.undoCountField(),
      ...(!isEmptyWorkspace(workspace) && { workspace }),
    });
  }

  fork(at: SimTime, logLength?: number): Session {
    const world = this.worldAt(at, logLength);
    const log = this.entriesUpTo(world.now).slice(0, logLength);
    return new LiveSession(this.level, this.seed, {
      world,
      log,
      timeline: this.timeline.upTo(world.now, log.length),
      base: this.base,
      report: null,
      takenBack: this.undoCount,
      savedHistory: this.savedHistory,
      workspace: this.workspace.get(),
    });
  }

  /** Returns the undo count for saves and reports. The field is omitted when the count is zero. */
  private undoCountField(): { readonly takenBack?: number } {
    return this.undoCount === 0 ? {} : { takenBack: this.undoCount };
  }

  private entriesUpTo(at: SimTime): readonly CommandLogEntry<Command>[] {
    return this.entries.filter((envelope) => envelope.at <= at);
  }

  private publish(world: World): void {
    if (world === this.world) return;
    const events = world.events.slice(this.eventCount);
    this.world = world;
    this.eventCount = world.events.length;
    this.latestFrame = { world, events, jump: false };
    this.notifyListeners();
  }

  private notifyListeners(): void {
    for (const listener of [...this.listeners]) listener(this.frame());
  }
}
