import { ms, type SimTime } from '#kernel';
import { fullLog, type Session, type Timed } from '#session';
import { type Deed, deedsIn, givenIn } from './given-orders.ts';
import type { Order } from './messages.ts';

/**
 * Wraps a session and runs each instructor command at its scheduled time. Pending commands are derived from
 * the log, so they run again after a rewind.
 */
export class ObeyingSession implements Timed {
  private readonly session: Session;
  private readonly orders: () => readonly Order[];
  private known: { readonly orders: readonly Order[]; readonly deeds: readonly Deed[] } | null = null;
  /**
   * The numbers of the commands that are already in the log. Null if they must be recomputed, as after a
   * rewind.
   */
  private given: Set<number> | null = null;

  constructor(session: Session, orders: () => readonly Order[]) {
    this.session = session;
    this.orders = orders;
    session.subscribe(({ jump }) => {
      if (jump) this.given = null;
    });
  }

  frame() {
    return this.session.frame();
  }

  subscribe(listener: Parameters<Session['subscribe']>[0]): () => void {
    return this.session.subscribe(listener);
  }

  advanceTo(at: SimTime): void {
    for (let next = this.next(); next !== null && this.whenOf(next) <= at; next = this.next()) {
      this.session.advanceTo(this.whenOf(next));
      if (this.hasEnded()) return;
      this.session.submit(next.command, 'instructor');
      this.given?.add(next.n);
    }
    this.session.advanceTo(at);
  }

  nextEventAt(): SimTime | null {
    const own = this.session.nextEventAt();
    const next = this.next();
    if (next === null) return own;
    return own === null ? this.whenOf(next) : ms(Math.min(own, this.whenOf(next)));
  }

  /** Runs the commands that are due at the current simulated time. */
  obey(): void {
    this.advanceTo(this.session.frame().world.now);
  }

  private next(): Deed | null {
    if (this.hasEnded()) return null;
    const orders = this.orders();
    if (this.known?.orders !== orders) {
      this.known = { orders, deeds: deedsIn(orders) };
      // A browser that takes over a seat receives the log before the instructor commands that appear in it.
      const logged = fullLog(this.session).filter(({ actor }) => actor === 'instructor').length;
      if (this.given?.size !== logged) this.given = null;
    }
    const { deeds } = this.known;
    this.given ??= givenIn(fullLog(this.session), deeds);
    const { given } = this;
    return deeds.find(({ n, isWithdrawn }) => !isWithdrawn && !given.has(n)) ?? null;
  }

  private whenOf({ at }: Deed): SimTime {
    return ms(Math.max(this.session.frame().world.now, at));
  }

  private hasEnded(): boolean {
    return this.session.frame().world.goal.outcome !== 'running';
  }
}
