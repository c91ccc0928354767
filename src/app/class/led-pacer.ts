import type { Desk } from '#classroom';
import { ms } from '#kernel';
import { createPacer, type Pace, type Pacer, type PacerHost } from '#session';
import { createStore, type Followed } from '../store/external-store.ts';

/** How often the desk checks the class clock. */
const LOOK_EVERY_MS = 200;
/**
 * The most simulated time to advance per tick when a late joiner catches up. The limit keeps the page
 * responsive.
 */
const CATCH_UP_MS = 20 * 60_000;

/** A pacer that lets the instructor pause all trainees or run them on a shared clock. */
export class LedPacer implements Pacer {
  readonly isLed: Followed<boolean>;
  private readonly led = createStore(false);
  private readonly desk: Desk;
  private readonly own: Pacer;
  private readonly hasOneClock: boolean;
  private readonly listeners = new Set<(pace: Pace) => void>();
  private readonly timer: ReturnType<typeof setInterval>;
  private isHidden = false;
  private shown: Pace = 'paused';

  constructor(desk: Desk, host: PacerHost, hasOneClock: boolean) {
    this.isLed = this.led;
    this.desk = desk;
    this.hasOneClock = hasOneClock;
    this.own = createPacer(desk.timed, host);
    this.own.subscribe(() => this.tell());
    this.timer = setInterval(() => this.follow(), LOOK_EVERY_MS);
    this.follow();
  }

  pace(): Pace {
    return this.shown;
  }

  setPace(pace: Pace): void {
    if (!this.led.get()) this.own.setPace(pace);
  }

  setHidden(hidden: boolean): void {
    this.isHidden = hidden;
    this.follow();
  }

  subscribe(listener: (pace: Pace) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  setSlowsDown(slowsDown: boolean): void {
    this.own.setSlowsDown(slowsDown);
  }

  onSlowedDown(listener: Parameters<Pacer['onSlowedDown']>[0]): () => void {
    return this.own.onSlowedDown(listener);
  }

  stop(): void {
    clearInterval(this.timer);
    this.own.stop();
    this.listeners.clear();
  }

  /** Syncs with the class clock. A shared clock keeps running while the page is hidden. */
  private follow(): void {
    const { pace, at } = this.desk.classTime();
    const isHeld = pace === 'paused';
    this.led.set(this.hasOneClock || isHeld);
    this.own.setHidden(this.isHidden || this.hasOneClock || isHeld);
    if (this.hasOneClock) {
      const { now } = this.desk.session.frame().world;
      if (at > now) this.desk.timed.advanceTo(ms(Math.floor(Math.min(at, now + CATCH_UP_MS))));
    }
    this.tell();
  }

  private tell(): void {
    const { pace } = this.desk.classTime();
    const ofClass = pace === 'own' ? 'paused' : pace;
    const next = this.led.get() ? ofClass : this.own.pace();
    if (next === this.shown) return;
    this.shown = next;
    for (const listener of [...this.listeners]) listener(next);
  }
}
