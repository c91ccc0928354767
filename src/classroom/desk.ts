import { simVersion } from '#domain';
import {
  FIRST_RECORDED_RULES_VERSION,
  fullLog,
  getStage,
  isAnswerKnown,
  listAnswerKeys,
  mergeAnswerKeys,
  type RecordedRun,
  type Session,
  sessionToRecordedRun,
  truncateRun,
} from '#session';
import { type ClassClockState, computeClassClockState } from './class-clock.ts';
import { InstructorCommandRunner } from './instructor-command-runner.ts';
import {
  type ClientMessage,
  type DeskView,
  type InstructorCommand,
  type LogAck,
  type LogEntry,
  type LogUploadMessage,
  MAX_BLOCKED_COMMANDS,
  MAX_CLIENT_MESSAGE_LENGTH,
  type ServerMessage,
} from './messages.ts';
import { describeOpenWork } from './open-work.ts';
import type { Round } from './round.ts';
import type { TeamEvent } from './team/team-messages.ts';

/** The desk state that is saved together with the run. */
export interface SavedDeskState extends Round {
  /** The instructor commands received for this seat. `have` is the number of the last one in the class. */
  readonly orders: readonly InstructorCommand[];
  readonly have: number;
  /** The number of attempts that had ended as of the last restart. */
  readonly restarts: number;
  /** The time on a shared clock at which the run began. Absent for a run that began with the class. */
  readonly startedAt?: number | undefined;
  /** Whether a hint or an earlier debrief has given the answer to the current run. */
  readonly hasSeenAnswer?: boolean | undefined;
  /** The answers that a hint or a debrief has given in any attempt. See `listAnswerKeys`. */
  readonly seenAnswers?: readonly string[] | undefined;
  /** Earlier attempts that the server has not fully acknowledged, oldest first. */
  readonly unsent?: readonly AttemptLog[];
  /** The legacy form of `unsent`: release 8a3d0fce stored only one unsent attempt. */
  readonly ended?: LogUploadMessage;
}

/** What a restart does. A `free` one is not graded. The others use an attempt, with the same seed or a new one. */
export type RestartKind = 'free' | 'sameSeed' | 'newSeed';

type AttemptLog = LogUploadMessage & RecordedRun;

/**
 * Returns the current attempt number. Rewinding starts a new attempt, because the server's log is
 * append-only.
 */
export function getAttemptNumber({ restarts }: Pick<SavedDeskState, 'restarts'>, session: Session): number {
  return restarts + session.takenBack() + 1;
}

/** The number of characters reserved for message fields other than the log entries. */
const MESSAGE_OVERHEAD = 4000;
/** Keeps the teammates' blocked commands within that reserve. */
const MAX_BLOCKED_LENGTH = 200;

/** Returns as many leading entries as fit in one message, without separating the commands of one action. */
function takeFirstChunk(entries: readonly LogEntry[]): readonly LogEntry[] {
  let remaining = MAX_CLIENT_MESSAGE_LENGTH - MESSAGE_OVERHEAD;
  const overflowIndex = entries.findIndex((entry) => {
    remaining -= JSON.stringify(entry).length + 1;
    return remaining < 0;
  });
  const overflow = entries[overflowIndex];
  if (overflow === undefined) return entries;
  const fitting = entries.slice(0, Math.max(1, overflowIndex));
  const length = fitting.findLastIndex(({ at, actor }) => at !== overflow.at || actor !== overflow.actor) + 1;
  return length > 0 ? fitting.slice(0, length) : fitting;
}

/** A trainee's side of a class. Applies instructor commands to the run and builds updates for the server. */
export class Desk {
  readonly session: Session;
  /** Wraps the session to run instructor commands on time. The pacer advances this, not the session. */
  readonly timed: InstructorCommandRunner;
  isHandRaised = false;
  isLent = false;
  isAsked = false;
  /** Set only by a team's host, whose teammates cannot see the speed control. */
  isPaused: boolean | undefined;
  hints = 0;
  view: DeskView | undefined;
  private saved: Omit<SavedDeskState, 'ended'> & { readonly unsent: readonly AttemptLog[] };
  private aheadMs = 0;
  private blocked: LogUploadMessage['blocked'];
  private readonly onCommands: (orders: readonly InstructorCommand[]) => void;
  private readonly now: () => number;

  /**
   * @param onCommands called with newly received instructor commands
   * @param now returns the wall-clock time in ms
   */
  constructor(
    session: Session,
    saved: SavedDeskState,
    onCommands: (orders: readonly InstructorCommand[]) => void,
    now: () => number,
  ) {
    this.session = session;
    const { orders, have, restarts, ended, round, seedRound, seenAnswers, startedAt } = saved;
    // A run that has ended finds its own cause among the answers, because its debrief explains it.
    const isRunning = session.frame().world.goal.outcome === 'running';
    const hasSeenAnswer = (isRunning && isAnswerKnown(session.level, seenAnswers)) || saved.hasSeenAnswer;
    const unsent =
      saved.unsent ?? (ended === undefined ? [] : [{ ...ended, simVersion: FIRST_RECORDED_RULES_VERSION }]);
    this.saved = { orders, have, restarts, unsent, round, seedRound, hasSeenAnswer, seenAnswers, startedAt };
    // Earlier releases stored only the flag.
    if (hasSeenAnswer && seenAnswers === undefined) this.markAnswerSeen();
    this.onCommands = onCommands;
    this.now = now;
    this.timed = new InstructorCommandRunner(session, () => this.saved.orders, restarts);
    // Inject any faults that are scheduled for the start before the trainee can act, even while paused.
    this.timed.runDueCommands();
  }

  getSavedState(): SavedDeskState {
    return this.saved;
  }

  hello(token: string): ClientMessage {
    return { t: 'hello', token, have: this.saved.have, simVersion };
  }

  /** Applies a batch of instructor commands. Returns false if earlier commands are missing. */
  receiveCommands({ after, upTo, orders }: Extract<ServerMessage, { t: 'orders' }>): boolean {
    const { have } = this.saved;
    if (after > have) return false;
    const newer = orders.filter(({ n }) => n > have);
    this.saved = { ...this.saved, orders: [...this.saved.orders, ...newer], have: Math.max(have, upTo) };
    // The first batch sets the class clock. The time before it is not part of this run.
    if (have === 0) this.saved = { ...this.saved, startedAt: this.getLag(this.session.frame().world.now) };
    this.timed.runDueCommands();
    if (newer.length > 0) this.onCommands(newer);
    return true;
  }

  /** Lets a team's host report the commands that its teammates' browsers have rejected, which no log contains. */
  noteTeamEvents(events: readonly TeamEvent[]): void {
    for (const { n, action } of events)
      if (action.kind === 'blocked' && JSON.stringify(action.command).length <= MAX_BLOCKED_LENGTH)
        this.blocked = [...(this.blocked ?? []), { event: n, command: action.command }].slice(
          -MAX_BLOCKED_COMMANDS,
        );
  }

  /** Sets how far the server's clock is ahead of the local clock. */
  setClockOffset(aheadMs: number): void {
    this.aheadMs = aheadMs;
  }

  classTime(): ClassClockState {
    return computeClassClockState(this.saved.orders, this.now() + this.aheadMs);
  }

  /** The simulated time that this run should have reached on a shared clock. */
  dueTime(): number {
    return this.classTime().at - (this.saved.startedAt ?? 0);
  }

  /** Returns how far a simulated time is behind the class clock, or undefined if it is not behind. */
  private getLag(now: number): number | undefined {
    const lag = Math.floor(this.classTime().at - now);
    return lag > 0 ? lag : undefined;
  }

  attempt(): number {
    return getAttemptNumber(this.saved, this.session);
  }

  /**
   * Returns the state for the next attempt. The current attempt is queued so that an offline restart cannot
   * erase it.
   */
  getRestartState(kind: RestartKind = 'sameSeed'): SavedDeskState {
    const round = (this.saved.round ?? 1) + 1;
    return {
      ...this.saved,
      restarts: this.attempt(),
      startedAt: this.getLag(0),
      unsent: [...this.saved.unsent, this.currentLog()],
      ...(kind !== 'free' && { round }),
      ...(kind === 'newSeed' && { seedRound: round, hasSeenAnswer: false }),
    };
  }

  /** Records that the trainee has opened the hint that gives the answer. It applies to every run with this cause. */
  markAnswerSeen(): void {
    this.markCauseExplained();
    this.saved = { ...this.saved, hasSeenAnswer: true };
  }

  /** Records that the debrief has explained this run's cause. It applies only to later runs with this cause. */
  markCauseExplained(): void {
    const seenAnswers = mergeAnswerKeys(this.saved.seenAnswers, listAnswerKeys(this.session.level));
    this.saved = { ...this.saved, seenAnswers };
  }

  /** Drops the queued earlier attempts that the server has now stored in full. */
  acknowledge(ack: LogAck): void {
    const unsent = this.saved.unsent.filter(
      ({ attempt, entries }) =>
        attempt > ack.attempt || (attempt === ack.attempt && entries.length > ack.seq),
    );
    this.saved = { ...this.saved, unsent };
  }

  hasEntriesAfter(ack: LogAck): boolean {
    return (
      this.saved.unsent.length > 0 || fullLog(this.session).length > countAcknowledged(ack, this.attempt())
    );
  }

  /** The next message for the server. With no new entries, it serves as a heartbeat. */
  nextUpdate(ack: LogAck): LogUploadMessage {
    const log = this.saved.unsent[0] ?? this.currentLog();
    const seen = countAcknowledged(ack, log.attempt);
    const entries = takeFirstChunk(log.entries.slice(seen));
    const { earlier: _, ...message } = log;
    return { ...message, ...truncateRun(log, seen + entries.length), from: seen + 1, entries };
  }

  /** Returns the current attempt's whole log and the desk's status, before it is split into chunks. */
  private currentLog(): AttemptLog {
    const { world } = this.session.frame();
    const { have, round, seedRound, hasSeenAnswer, seenAnswers } = this.saved;
    return {
      t: 'log',
      attempt: this.attempt(),
      from: 1,
      ...sessionToRecordedRun(this.session),
      isFinished: world.goal.outcome !== 'running',
      have,
      round,
      seedRound,
      hasSeenAnswer,
      seenAnswers,
      stage: getStage(world),
      hints: this.hints,
      isHandRaised: this.isHandRaised,
      isLent: this.isLent,
      isAsked: this.isAsked,
      isPaused: this.isPaused,
      view: this.view,
      work: describeOpenWork(this.session, this.classTime().pace === 'paused'),
      blocked: this.blocked,
    };
  }
}

const countAcknowledged = (ack: LogAck, attempt: number): number => (ack.attempt === attempt ? ack.seq : 0);
