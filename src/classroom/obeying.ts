import { ms, type SimTime } from '#kernel';
import { fullLog, type Session, type Timed } from '#session';
import { type Deed, deedsIn, givenIn } from './given-orders.ts';
import type { Order } from './messages.ts';

/**
 * A session in which the trainer's deeds come at their instants: time never passes one that waits. Which are still to come
 * is read from the log, so that after a step back they come again.
 */
export class ObeyingSession implements Timed {
  private readonly session: Session;
  private readonly orders: () => readonly Order[];
  private known: { readonly orders: readonly Order[]; readonly deeds: readonly Deed[] } | null = null;
  /** Numbers of the orders that the log holds; null when somebody may have gone back. */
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

  /** Gives what has to be given at this very instant. */
  obey(): void {
    this.advanceTo(this.session.frame().world.now);
  }

  private next(): Deed | null {
    if (this.hasEnded()) return null;
    const orders = this.orders();
    if (this.known?.orders !== orders) {
      this.known = { orders, deeds: deedsIn(orders) };
      // A browser that takes over a seat has the log before it has the orders that the log contains.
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
