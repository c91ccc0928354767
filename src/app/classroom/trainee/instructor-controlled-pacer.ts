import type { Desk } from '#classroom';
import type { World } from '#domain';
import { isWrappingUp } from '#domain/selectors';
import { ms } from '#kernel';
import {
  createPacer,
  EngineError,
  type Pace,
  type Pacer,
  type PacerHost,
  type PaceStatus,
  type SkipPlan,
} from '#session';
import { createStore, type ReadableStore } from '../../platform/store/external-store.ts';

/** How often the desk checks the class clock. */
const POLL_MS = 200;
/** The most simulated time to advance per tick after an absence. The limit keeps the page responsive. */
const CATCH_UP_MS = 20 * 60_000;

/**
 * A pacer that lets the instructor pause all trainees or run them on a shared clock. A trainee who is wrapping
 * up a case leaves the shared clock, which could otherwise close the incident within a minute.
 */
export class InstructorControlledPacer implements Pacer {
  readonly isLed: ReadableStore<boolean>;
  private readonly controlled = createStore(false);
  private readonly desk: Desk;
  private readonly localPacer: Pacer;
  private readonly hasSharedClock: boolean;
  private readonly listeners = new Set<(pace: Pace) => void>();
  private readonly timer: ReturnType<typeof setInterval>;
  private isHidden = false;
  private isLocalPacerSuspended = false;
  private shown: PaceStatus;
  /** The world from which the engine could not advance. The desk tries again after the next command. */
  private stuckAt: World | null = null;

  constructor(desk: Desk, host: PacerHost, hasSharedClock: boolean) {
    this.isLed = this.controlled;
    this.desk = desk;
    this.hasSharedClock = hasSharedClock;
    this.localPacer = createPacer(desk.timed, host);
    if (hasSharedClock) this.localPacer.setPace(1);
    this.shown = this.localPacer.status();
    this.localPacer.subscribe(() => this.notify());
    this.timer = setInterval(() => this.sync(), POLL_MS);
    this.sync();
  }

  pace = (): Pace => this.shown.pace;
  status = (): PaceStatus => this.shown;
  // These take effect when the instructor releases the clock.
  open = (): void => this.localPacer.open();
  hold = (): (() => void) => this.localPacer.hold();
  planSkip = (): SkipPlan => this.localPacer.planSkip();
  listOtherSkips = (): readonly SkipPlan[] => this.localPacer.listOtherSkips();
  onSlowedDown: Pacer['onSlowedDown'] = (listener) => this.localPacer.onSlowedDown(listener);
  onSkipped: Pacer['onSkipped'] = (listener) => this.localPacer.onSkipped(listener);

  resume(keepsRunning?: boolean): void {
    if (!this.controlled.get()) this.localPacer.resume(keepsRunning);
  }

  skip(plan?: SkipPlan): void {
    if (!this.controlled.get()) this.localPacer.skip(plan);
  }

  answer(isConfirmed: boolean): void {
    this.localPacer.answer(isConfirmed && !this.controlled.get());
  }

  setPace(pace: Pace, skipMs?: number): void {
    if (!this.controlled.get()) this.localPacer.setPace(pace, skipMs);
  }

  setHidden(hidden: boolean): void {
    this.isHidden = hidden;
    this.sync();
  }

  subscribe(listener: (pace: Pace) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  setSlowsDown(slowsDown: boolean): void {
    this.localPacer.setSlowsDown(slowsDown);
  }

  stop(): void {
    clearInterval(this.timer);
    this.localPacer.stop();
    this.listeners.clear();
  }

  /** Applies the instructor's pause and catches up with a shared clock, even while the page is hidden. */
  private sync(): void {
    const { pace } = this.desk.classTime();
    if (this.followsSharedClock()) this.tryToCatchUp();
    const isControlled = this.followsSharedClock() || pace === 'paused';
    this.controlled.set(isControlled);
    const isSuspended = this.isHidden || isControlled;
    // `setHidden` discards the real time since the last frame, so calling it on every poll slows the clock.
    if (isSuspended !== this.isLocalPacerSuspended) this.localPacer.setHidden(isSuspended);
    this.isLocalPacerSuspended = isSuspended;
    this.notify();
  }

  private followsSharedClock(): boolean {
    return this.hasSharedClock && !isWrappingUp(this.desk.session.frame().world);
  }

  private tryToCatchUp(): void {
    const { timed } = this.desk;
    if (timed.frame().world === this.stuckAt) return;
    try {
      this.catchUp(this.desk.dueTime());
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      this.stuckAt = timed.frame().world;
    }
  }

  /** Advances to the class time. A case advances one event at a time, so that it stops at the wrap-up. */
  private catchUp(classTimeMs: number): void {
    const { timed } = this.desk;
    let { world } = timed.frame();
    const target = Math.floor(Math.min(classTimeMs, world.now + CATCH_UP_MS));
    while (world.now < target && world.goal.outcome === 'running' && !isWrappingUp(world)) {
      const next = world.goal.incident === undefined ? null : timed.nextEventAt();
      timed.advanceTo(ms(Math.min(Math.max(next ?? target, world.now + 1), target)));
      world = timed.frame().world;
    }
  }

  private notify(): void {
    const { pace } = this.desk.classTime();
    const classSpeed = pace === 'own' ? 'paused' : pace;
    const own = this.localPacer.status();
    const isUnchanged = this.shown.reason === 'chosen' && this.shown.pace === classSpeed;
    const led: PaceStatus = isUnchanged ? this.shown : { ...own, pace: classSpeed, reason: 'chosen' };
    const next = this.controlled.get() ? led : own;
    if (next === this.shown) return;
    this.shown = next;
    for (const listener of [...this.listeners]) listener(next.pace);
  }
}
