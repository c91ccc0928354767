import type { Command, CommandResult, DomainEvent, MedalMargins, ScoreReport, World } from '#domain';
import type { Actor, CommandLogEntry, SimTime } from '#kernel';
import type { CompiledLevel } from '#levels';
import type { EngineError } from './engine-error.ts';
import type { StoredCheckpoint } from './timeline.ts';
import type { Workspace, WorkspaceStore } from './workspace.ts';

/** The update that views receive after each change: the current world and its new events. */
export interface Frame {
  readonly world: World;
  /** The events since the previous frame, in order. */
  readonly events: readonly DomainEvent[];
  /** True after a discontinuity, such as a restore or an undo. Views should rebuild instead of animating. */
  readonly jump: boolean;
}

/** The result of submitting a command. */
export type SubmitResult = CommandResult & {
  /**
   * Present if another browser executes the command, as in a team. The result is then a forecast, and this
   * function registers a listener for the actual result.
   */
  readonly onApplied?: (listener: (result: CommandResult) => void) => void;
};

/** A run in progress. Views, scripts and replays access the engine only through this interface. */
export interface Session {
  readonly level: CompiledLevel;
  readonly seed: number;
  /** The point at which the run was migrated to newer rules, or null if it has not been migrated. */
  readonly base: RunStateAtMigration | null;
  /** The run before the save from which it was resumed. Null if the session has simulated its whole log. */
  readonly savedHistory: SavedHistory | null;
  /** The scripts and other files that the trainee has written. A fork gets a copy. */
  readonly workspace: WorkspaceStore;
  /** Returns the latest frame. */
  frame(): Frame;
  /** Calls `listener` after each change. Returns an unsubscribe function. */
  subscribe(listener: (frame: Frame) => void): () => void;
  /**
   * Calls `listener` if the engine throws, which leaves the session unchanged. While there is a listener,
   * `query` and `submit` reject the command instead of throwing an `EngineError`. `advanceTo` and `report`
   * always throw.
   */
  onEngineError(listener: (error: EngineError) => void): () => void;
  /** Checks whether a command would be accepted, without executing it. */
  query(command: Command): CommandResult;
  /**
   * Logs a command and executes it if it is accepted. Malformed and unauthorized commands are rejected
   * without being logged.
   */
  submit(command: Command, actor?: Actor): SubmitResult;
  /** Advances the simulation to the given time. */
  advanceTo(at: SimTime): void;
  /** Returns the time of the next queued event, or null if the queue is empty. */
  nextEventAt(): SimTime | null;
  log(): readonly CommandLogEntry<Command>[];
  /** Returns the accepted trainee commands, oldest first. */
  deeds(): readonly CommandLogEntry<Command>[];
  /** Undoes log entry `seq` and all later entries, including those with the same timestamp. */
  takeBack(seq: number): void;
  /** Returns to an earlier time and discards all later log entries. Counts as an undo operation. */
  rewindTo(at: SimTime): void;
  /** Returns the number of undo operations. */
  takenBack(): number;
  hash(): string;
  /**
   * Reconstructs the world at `at` by replaying from a checkpoint. Times before `base` are clamped to it. Many
   * commands can share an instant, and `logLength` leaves out those after the first so many entries.
   */
  worldAt(at: SimTime, logLength?: number): World;
  report(): ScoreReport;
  save(): SaveFile;
  /** Creates an independent session with this session's history up to the same point. */
  fork(at: SimTime, logLength?: number): Session;
}

/** The part of a save that a replay needs. `endSeq` is the saved `world.seq`, a measure of the replay's work. */
export interface HistoryRequest extends Pick<SaveFile, 'level' | 'seed' | 'base' | 'log' | 'at' | 'hash'> {
  readonly endSeq: number;
}

/** The checkpoints that a resumed session needs in order to return to a time before its save. */
export interface SavedHistory {
  /** The argument for `replayHistory`. It can be sent to a worker. */
  readonly request: HistoryRequest;
  isLoaded(): boolean;
  /** Stores the result of `replayHistory`. */
  load(checkpoints: readonly StoredCheckpoint[]): void;
  /** Replays the log unless the checkpoints are loaded. Throws if it does not reproduce the saved world. */
  listCheckpoints(): readonly StoredCheckpoint[];
}

/** The part of a session that a pacer needs. */
export type AdvanceableSession = Pick<Session, 'frame' | 'subscribe' | 'advanceTo' | 'nextEventAt'>;

/** The state of a run when it was migrated to newer rules. Its current log and timeline start here. */
export interface RunStateAtMigration {
  readonly world: World;
  /** The rules version before the migration. */
  readonly rules: number;
  /** The run up to this point. Absent if it cannot be replayed from the start of the level. */
  readonly history?: RecordedRun;
  /** The medal criteria in force when the run started. Absent if it had finished before the migration. */
  readonly criteria?: MedalCriteria;
}

export interface MedalCriteria {
  readonly margins: MedalMargins;
  /** Par under the original rules, in user-milliseconds. Null if the reference solution did not win. */
  readonly floorUserMs: number | null;
}

/** A part of a run that was played under one rules version, described by the point at which it ends. */
export interface RunSegment {
  readonly simVersion: number;
  /** The number of log entries from the start of the run to the end of this segment. */
  readonly seq: number;
  readonly now: number;
  /** The world hash at `now`, or null if the rest of the segment has not been received yet. */
  readonly hash: string | null;
}

/** Everything besides the level and seed that is needed to replay a run, even across upgrades. */
export interface RecordedRun extends Omit<RunSegment, 'seq'> {
  /** The entries of all segments, numbered consecutively. */
  readonly entries: readonly CommandLogEntry<Command>[];
  /** The segments before the last one, oldest first. */
  readonly earlier?: readonly RunSegment[] | undefined;
}

/** The first release's save format. It contains no world, so only that release's engine can restore it. */
export interface SaveFileV1 {
  readonly format: 'cluster-room-save';
  readonly version: 1;
  readonly simVersion: number;
  readonly levelId: string;
  readonly levelHash: string;
  readonly seed: number;
  /** The simulated time when the run was saved, in milliseconds. */
  readonly at: number;
  readonly log: readonly CommandLogEntry<Command>[];
  /** The world hash at `at`. */
  readonly hash: string;
  /** A checksum of all other fields, which detects corruption and manual edits. */
  readonly seal: string;
}

/**
 * A saved run. Under the same rules, the level, seed and log reproduce the run exactly, and the hashes verify
 * it. The world, level and report are also stored so that later releases can open the save.
 */
export interface SaveFile extends Omit<SaveFileV1, 'version'> {
  readonly version: 2;
  /** The point at which the run was migrated to newer rules. Null if the log begins at the level's start. */
  readonly base: RunStateAtMigration | null;
  readonly world: World;
  readonly level: CompiledLevel;
  /** The final score, or null if the run is still in progress. */
  readonly report: ScoreReport | null;
  /** The number of undo operations. Omitted if zero. */
  readonly takenBack?: number;
  /** The trainee's files, if there are any. `seal` does not cover them, because no result depends on them. */
  readonly workspace?: Workspace;
}

/** The part of a save from which a session can continue. */
export type ResumableRun = Pick<
  SaveFile,
  'level' | 'seed' | 'base' | 'world' | 'log' | 'at' | 'hash' | 'report' | 'takenBack' | 'workspace'
>;

/** The reason a save cannot be opened. */
export interface SaveError {
  readonly code:
    | 'notJson'
    | 'foreign'
    | 'version'
    | 'malformed'
    | 'actor'
    | 'seal'
    | 'level'
    | 'levelChanged'
    | 'simVersion'
    | 'hash';
  /**
   * The path of the invalid field, such as `log[3].command.type`. Empty if the error applies to the whole
   * file.
   */
  readonly path: string;
  readonly detail: string;
}

/**
 * The simulation speed. Numbers are multiples of real time. `nextEvent` skips to a destination and restores
 * the previous speed. `step` advances to the next state change and pauses.
 */
export type Pace = 'paused' | 0.25 | 1 | 10 | 60 | 'nextEvent' | 'step';
