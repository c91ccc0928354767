import { simVersion } from '#domain';
import {
  FIRST_RECORDED_RULES,
  fullLog,
  type RecordedRun,
  recordSession,
  type Session,
  truncateRun,
} from '#session';
import { type ClassTime, classTime } from './class-clock.ts';
import {
  type Down,
  type Kept,
  LONGEST_MESSAGE,
  type LogEntry,
  type LogMessage,
  type Order,
  type Up,
} from './messages.ts';
import { ObeyingSession } from './obeying.ts';

/** The desk state that is saved together with the run. */
export interface DeskMemory {
  /** The instructor commands for this seat. `have` is the last class-wide command number received. */
  readonly orders: readonly Order[];
  readonly have: number;
  /** The number of attempts that had ended as of the last restart. */
  readonly restarts: number;
  /** Earlier attempts that the server has not fully acknowledged, oldest first. */
  readonly unsent?: readonly AttemptLog[];
  /** The single unsent attempt that release 8a3d0fce stored. */
  readonly ended?: LogMessage;
}

type AttemptLog = LogMessage & RecordedRun;

/**
 * Returns the current attempt number. Rewinding starts a new attempt, because the server's log is
 * append-only.
 */
export function attemptOf({ restarts }: Pick<DeskMemory, 'restarts'>, session: Session): number {
  return restarts + session.takenBack() + 1;
}

/** The number of characters reserved for message fields other than the log entries. */
const ENVELOPE = 2000;

/** Returns as many leading entries as fit in one message. */
function fitting(entries: readonly LogEntry[]): readonly LogEntry[] {
  let room = LONGEST_MESSAGE - ENVELOPE;
  const past = entries.findIndex((entry) => {
    room -= JSON.stringify(entry).length + 1;
    return room < 0;
  });
  return past === -1 ? entries : entries.slice(0, Math.max(1, past));
}

/** A trainee's side of a class. Applies instructor commands to the run and builds updates for the server. */
export class Desk {
  readonly session: Session;
  /** The session wrapper that the pacer advances. */
  readonly timed: ObeyingSession;
  isHandRaised = false;
  isLent = false;
  isAsked = false;
  hints = 0;
  private kept: Required<Omit<DeskMemory, 'ended'>>;
  private aheadMs = 0;
  private readonly onOrders: (orders: readonly Order[]) => void;
  private readonly now: () => number;

  /**
   * @param onCommands called with newly received instructor commands
   * @param now returns the wall-clock time in ms
   */
  constructor(
    session: Session,
    memory: DeskMemory,
    onOrders: (orders: readonly Order[]) => void,
    now: () => number,
  ) {
    this.session = session;
    const { orders, have, restarts, ended } = memory;
    const unsent =
      memory.unsent ?? (ended === undefined ? [] : [{ ...ended, simVersion: FIRST_RECORDED_RULES }]);
    this.kept = { orders, have, restarts, unsent };
    this.onOrders = onOrders;
    this.now = now;
    this.timed = new ObeyingSession(session, () => this.kept.orders);
    // After a restart, inject the instructor's faults before the trainee can act, even while paused.
    this.timed.obey();
  }

  memory(): DeskMemory {
    return this.kept;
  }

  hello(token: string): Up {
    return { t: 'hello', token, have: this.kept.have, simVersion };
  }

  /** Applies a batch of instructor commands. Returns false if earlier commands are missing. */
  take({ after, upTo, orders }: Extract<Down, { t: 'orders' }>): boolean {
    const { have } = this.kept;
    if (after > have) return false;
    const newer = orders.filter(({ n }) => n > have);
    this.kept = { ...this.kept, orders: [...this.kept.orders, ...newer], have: Math.max(have, upTo) };
    this.timed.obey();
    if (newer.length > 0) this.onOrders(newer);
    return true;
  }

  /** Sets how far the server's clock is ahead of the local clock. */
  setClock(aheadMs: number): void {
    this.aheadMs = aheadMs;
  }

  classTime(): ClassTime {
    return classTime(this.kept.orders, this.now() + this.aheadMs);
  }

  attempt(): number {
    return attemptOf(this.kept, this.session);
  }

  /**
   * Returns the state for the next attempt. The current attempt is queued so that an offline restart cannot
   * erase it.
   */
  memoryAnew(): DeskMemory {
    return { ...this.kept, restarts: this.attempt(), unsent: [...this.kept.unsent, this.whole()] };
  }

  /** Records how much the server has committed. */
  acknowledge(kept: Kept): void {
    const unsent = this.kept.unsent.filter(
      ({ attempt, entries }) =>
        attempt > kept.attempt || (attempt === kept.attempt && entries.length > kept.seq),
    );
    this.kept = { ...this.kept, unsent };
  }

  hasDeedsAfter(kept: Kept): boolean {
    return this.kept.unsent.length > 0 || fullLog(this.session).length > seenOf(kept, this.attempt());
  }

  /** The next message for the server. With no new entries, it serves as a heartbeat. */
  news(kept: Kept): LogMessage {
    const whole = this.kept.unsent[0] ?? this.whole();
    const seen = seenOf(kept, whole.attempt);
    const entries = fitting(whole.entries.slice(seen));
    const { earlier: _, ...message } = whole;
    return { ...message, ...truncateRun(whole, seen + entries.length), from: seen + 1, entries };
  }

  /** The entire current attempt. */
  private whole(): AttemptLog {
    return {
      t: 'log',
      attempt: this.attempt(),
      from: 1,
      ...recordSession(this.session),
      isFinished: this.session.frame().world.goal.outcome !== 'running',
      have: this.kept.have,
      hints: this.hints,
      isHandRaised: this.isHandRaised,
      isLent: this.isLent,
      isAsked: this.isAsked,
    };
  }
}

const seenOf = (kept: Kept, attempt: number): number => (kept.attempt === attempt ? kept.seq : 0);
