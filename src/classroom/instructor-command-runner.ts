import { ms, type SimTime } from '#kernel';
import { type AdvanceableSession, fullLog, type Session } from '#session';
import type { InstructorCommand } from './messages.ts';
import {
  getAppliedCommandNumbers,
  type InstructorSimCommand,
  listInstructorSimCommands,
} from './scheduled-commands.ts';

/**
 * Wraps a session and runs each instructor command at its scheduled time. Pending commands are derived from
 * the log, so they run again after a rewind.
 */
export class InstructorCommandRunner implements AdvanceableSession {
  private readonly session: Session;
  private readonly getCommands: () => readonly InstructorCommand[];
  private readonly restarts: number;
  private cache: {
    readonly orders: readonly InstructorCommand[];
    readonly scheduled: readonly InstructorSimCommand[];
  } | null = null;
  /**
   * The numbers of the commands that are already in the log. Null if they must be recomputed, as after a
   * rewind.
   */
  private applied: Set<number> | null = null;

  /** @param restarts the number of attempts that had ended when the run began */
  constructor(session: Session, orders: () => readonly InstructorCommand[], restarts = 0) {
    this.restarts = restarts;
    this.session = session;
    this.getCommands = orders;
    session.subscribe(({ jump }) => {
      if (jump) this.applied = null;
    });
  }

  frame() {
    return this.session.frame();
  }

  subscribe(listener: Parameters<Session['subscribe']>[0]): () => void {
    return this.session.subscribe(listener);
  }

  advanceTo(at: SimTime): void {
    for (let next = this.next(); next !== null && this.dueTime(next) <= at; next = this.next()) {
      this.session.advanceTo(this.dueTime(next));
      if (this.hasEnded()) return;
      this.session.submit(next.command, 'instructor');
      this.applied?.add(next.n);
    }
    this.session.advanceTo(at);
  }

  nextEventAt(): SimTime | null {
    const own = this.session.nextEventAt();
    const next = this.next();
    if (next === null) return own;
    return own === null ? this.dueTime(next) : ms(Math.min(own, this.dueTime(next)));
  }

  /** Runs the commands that are due at the current simulated time. */
  runDueCommands(): void {
    this.advanceTo(this.session.frame().world.now);
  }

  private next(): InstructorSimCommand | null {
    if (this.hasEnded()) return null;
    const orders = this.getCommands();
    if (this.cache?.orders !== orders) {
      this.cache = { orders, scheduled: listInstructorSimCommands(orders, this.restarts) };
      // Recompute `applied`: after a seat takeover, the log arrives before the instructor commands in it.
      const logged = fullLog(this.session).filter(({ actor }) => actor === 'instructor').length;
      if (this.applied?.size !== logged) this.applied = null;
    }
    const { scheduled } = this.cache;
    this.applied ??= getAppliedCommandNumbers(fullLog(this.session), scheduled);
    const { applied } = this;
    const isPending = ({ n, isWithdrawn, undoes }: InstructorSimCommand) =>
      !isWithdrawn && !applied.has(n) && (undoes === undefined || applied.has(undoes));
    return scheduled.find(isPending) ?? null;
  }

  private dueTime({ at }: InstructorSimCommand): SimTime {
    return ms(Math.max(this.session.frame().world.now, at));
  }

  private hasEnded(): boolean {
    return this.session.frame().world.goal.outcome !== 'running';
  }
}
