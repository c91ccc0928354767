import type { Command, DomainEvent, MedalMargins, ScoreReport, Verdict, World } from '#domain';
import type { Actor, Envelope, SimTime } from '#kernel';
import type { CompiledLevel } from '#levels';

/** What views get after each change: the world, what changed in it, and what happened. */
export interface Frame {
  readonly world: World;
  /** Events since the frame before, in order. */
  readonly events: readonly DomainEvent[];
  /** True when the frame does not follow from the one before (restore, slider): views rebuild instead of animating. */
  readonly jump: boolean;
}

/** A running game: the only door through which views, scripts and replays reach the engine. */
export interface Session {
  readonly level: CompiledLevel;
  readonly seed: number;
  /** Where the run went over to newer rules; null when it has been played under one set of rules. */
  readonly base: Base | null;
  /** The newest frame. */
  frame(): Frame;
  /** Calls the listener after each change; returns the way to stop that. */
  subscribe(listener: (frame: Frame) => void): () => void;
  /** What the command would do now, or why it may not. Changes nothing. */
  query(command: Command): Verdict;
  /** Logs the command and carries it out if it is allowed. What is no command, or not this actor's to give, is refused and not logged. */
  submit(command: Command, actor?: Actor): Verdict;
  /** Lets simulated time pass up to this instant. */
  advanceTo(at: SimTime): void;
  /** The instant of the next thing in the queue; null when nothing waits. */
  nextEventAt(): SimTime | null;
  log(): readonly Envelope<Command>[];
  /** What trainees have done, the newest last; commands that were refused changed nothing and are left out. */
  deeds(): readonly Envelope<Command>[];
  /** Goes back to just before this entry of the log. What was given after it is gone too, at the same instant as well. */
  takeBack(seq: number): void;
  /** How often something was taken back. */
  takenBack(): number;
  hash(): string;
  /** The world as it was at that instant, or at the base if that is later: restored from a checkpoint and simulated again. */
  worldAt(at: SimTime): World;
  report(): ScoreReport;
  save(): SaveFile;
  /** A new session that has lived through the same log up to that instant. */
  fork(at: SimTime): Session;
}

/** All that lets time pass in a session. */
export type Timed = Pick<Session, 'frame' | 'subscribe' | 'advanceTo' | 'nextEventAt'>;

/** Where a run went over to newer rules: its log and its timeline begin there. */
export interface Base {
  readonly world: World;
  /** The rules under which it had been played up to there. */
  readonly rules: number;
  /** The run up to this point. Absent if it cannot be replayed from the start of the level. */
  readonly history?: RecordedRun;
  /** The criteria in force when the run started. Absent if it had already finished. */
  readonly criteria?: MedalCriteria;
}

export interface MedalCriteria {
  readonly margins: MedalMargins;
  /** The reference solution's loss, or null if the solution did not win. */
  readonly floorUserMs: number | null;
}

/** The end of a part of a run that was played under one rules version. */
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
  readonly entries: readonly Envelope<Command>[];
  /** The segments before the last one, oldest first. */
  readonly earlier?: readonly RunSegment[] | undefined;
}

/** The save of the first release: level, seed and log, which only its own rules can turn into a world. */
export interface FirstSaveFile {
  readonly format: 'cluster-room-save';
  readonly version: 1;
  readonly simVersion: number;
  readonly levelId: string;
  readonly levelHash: string;
  readonly seed: number;
  /** Instant up to which time had passed, in ms. */
  readonly at: number;
  readonly log: readonly Envelope<Command>[];
  /** Hash of the world at `at`. */
  readonly hash: string;
  /** Hash of everything above: shows damage and tampering. */
  readonly seal: string;
}

/**
 * A saved run as JSON. Level, seed and log decide everything under the same rules, and the hashes prove it. World, level and
 * report stand beside them so that the run opens under any later rules.
 */
export interface SaveFile extends Omit<FirstSaveFile, 'version'> {
  readonly version: 2;
  /** Null: the log begins with the level. */
  readonly base: Base | null;
  readonly world: World;
  readonly level: CompiledLevel;
  /** Of a run that has ended. */
  readonly report: ScoreReport | null;
  /** How often something was taken back; absent: never. */
  readonly takenBack?: number;
}

/** Why a save cannot be opened, with the place in it. */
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
  /** Path in the save, for example `log[3].command.type`, or empty. */
  readonly path: string;
  readonly detail: string;
}

/** How fast simulated time passes. */
export type Pace = 'paused' | 1 | 10 | 60 | 'nextEvent';
