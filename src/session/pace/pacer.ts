import { type Actor, createActor } from 'xstate';
import { type DomainEvent, isTraineeCause, type World } from '#domain';
import { isWrappingUp } from '#domain/selectors';
import { ms } from '#kernel';
import { EngineError } from '../engine-error.ts';
import { createFailureDetector } from '../failures.ts';
import { isOnYourOwn } from '../on-your-own.ts';
import { isClockForced } from '../restrictions.ts';
import type { AdvanceableSession, Frame, Pace } from '../session-types.ts';
import { getAutomaticSpeed, hasOutage } from './automatic-pace.ts';
import { type PaceEvent, type PaceStatus, paceMachine, type RunFacts, toPaceStatus } from './pace-machine.ts';
import type { Pacer, PacerHost, SkipResult } from './pacer-types.ts';
import { findSkipEnd, getSkipTarget, type Skip } from './skip-end.ts';
import { fullVisibility, listOtherSkips, planSkip, planSpan, type SkipPlan } from './skip-plan.ts';
import { hasStateChanged } from './state-change.ts';

/** The real-time budget for simulation in each frame. */
const BUDGET_MS = 8;
/** Caps the elapsed real time per frame, so the simulation does not jump ahead after a stall. */
const MAX_STEP_MS = 250;
/** The real-time interval between clock updates while no events are due. */
const IDLE_STEP_MS = 100;
/** The maximum simulated time that `step` can advance. */
const STEP_LOOK_AHEAD_MS = 60_000;
/** A time-lapse plays one simulated day per second. */
const TIME_LAPSE_SPEED = 86_400;

/** Creates a pacer that is initially paused. */
export function createPacer(session: AdvanceableSession, host: PacerHost): Pacer {
  return new SessionPacer(session, host);
}

const readFacts = (world: World, { scriptWaits }: PacerHost): RunFacts => ({
  automaticSpeed: getAutomaticSpeed(world, scriptWaits?.isWaiting),
  isForced: isClockForced(world),
});

const isTraineeCommand = ({ type, cause }: DomainEvent): boolean =>
  type === 'command.accepted' && isTraineeCause(cause);

const shallowEqual = <T extends object>(a: T, b: T): boolean =>
  (Object.keys(a) as (keyof T)[]).every((key) => a[key] === b[key]);

function addListener<T>(listeners: Set<T>, listener: T): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Reports the run to the pace machine, and advances the session as the machine says. */
class SessionPacer implements Pacer {
  private readonly session: AdvanceableSession;
  private readonly host: PacerHost;
  private readonly machine: Actor<typeof paceMachine>;
  private readonly listeners = new Set<(pace: Pace) => void>();
  private readonly slowedListeners = new Set<(failure: DomainEvent) => void>();
  private readonly skipListeners = new Set<(result: SkipResult) => void>();
  private readonly subscriptions: readonly ((() => void) | undefined)[];
  private current: PaceStatus;
  private failures = createFailureDetector();
  private slowsDown = true;
  /** The world at the start of the current skip or step. */
  private start: World;
  private hidden = false;
  private isStopped = false;
  private lastMs = 0;
  /** The fraction of a simulated millisecond that is carried over to the next frame. */
  private remainderMs = 0;
  private cancel: (() => void) | null = null;

  constructor(session: AdvanceableSession, host: PacerHost) {
    this.session = session;
    this.host = host;
    this.start = this.world();
    this.machine = createActor(paceMachine, { input: readFacts(this.start, host) }).start();
    this.current = toPaceStatus(this.machine.getSnapshot());
    this.subscriptions = [
      session.subscribe((frame) => this.follow(frame)),
      host.scriptWaits?.subscribe(() => this.reportFacts(this.world())),
    ];
  }

  pace = (): Pace => this.current.pace;
  status = (): PaceStatus => this.current;
  subscribe = (listener: (pace: Pace) => void) => addListener(this.listeners, listener);
  onSlowedDown = (listener: (failure: DomainEvent) => void) => addListener(this.slowedListeners, listener);
  onSkipped = (listener: (result: SkipResult) => void) => addListener(this.skipListeners, listener);
  planSkip = (): SkipPlan => planSkip(this.world(), this.visibility());
  listOtherSkips = (): readonly SkipPlan[] => listOtherSkips(this.world(), this.visibility());

  open(): void {
    const world = this.world();
    if (this.current.reason !== 'paused') return;
    // Someone who returns to a run sees where it stands before it moves on.
    const isUrgent = isClockForced(world) || (isOnYourOwn(world) && hasOutage(world));
    if (world.now === 0 || !this.current.needsTime || isUrgent) this.resume();
  }

  resume(keepsRunning = false): void {
    this.send({ type: 'resume', keepsRunning });
  }

  hold(): () => void {
    this.send({ type: 'hold', change: 1 });
    return () => this.send({ type: 'hold', change: -1 });
  }

  setPace(pace: Pace, skipMs?: number): void {
    if (pace === 'paused') this.send({ type: 'pause' });
    else if (typeof pace === 'number') this.send({ type: 'choose', speed: pace });
    else if (pace === this.current.pace) return;
    else if (pace === 'step') this.begin({ type: 'step' });
    else {
      const world = this.world();
      const kind = world.year === undefined ? 'timeLapse' : 'span';
      this.begin({
        type: 'skip',
        plan: skipMs === undefined ? this.planSkip() : planSpan(world, skipMs, kind),
      });
    }
  }

  skip(plan = this.planSkip()): void {
    if (this.current.reason === 'skipping') this.send({ type: 'arrive' });
    else if (plan.costs.length > 0) this.send({ type: 'ask', plan });
    else this.begin({ type: 'skip', plan });
  }

  answer(isConfirmed: boolean): void {
    const { question: plan } = this.current;
    if (plan !== null && isConfirmed) this.begin({ type: 'skip', plan });
    else this.send({ type: 'decline' });
  }

  setHidden(hidden: boolean): void {
    this.hidden = hidden;
    this.reschedule();
  }

  setSlowsDown(slowsDown: boolean): void {
    this.slowsDown = slowsDown;
  }

  stop(): void {
    for (const listeners of [this.listeners, this.slowedListeners, this.skipListeners]) listeners.clear();
    this.send({ type: 'halt' });
    this.isStopped = true;
    for (const unsubscribe of this.subscriptions) unsubscribe?.();
    this.machine.stop();
  }

  private world = (): World => this.session.frame().world;
  private visibility = () => this.host.visibility ?? fullVisibility;

  private begin(event: PaceEvent): void {
    this.start = this.world();
    this.send(event);
  }

  private send(event: PaceEvent): void {
    if (this.isStopped) return;
    this.machine.send(event);
    const [before, after] = [this.current, toPaceStatus(this.machine.getSnapshot())];
    if (shallowEqual(before, after)) return;
    this.current = after;
    if (after.pace !== before.pace) this.reschedule();
    for (const listener of [...this.listeners]) listener(this.current.pace);
  }

  private reportFacts(world: World): void {
    const { automaticSpeed, isForced } = this.machine.getSnapshot().context;
    const facts = readFacts(world, this.host);
    if (!shallowEqual(facts, { automaticSpeed, isForced })) this.send({ type: 'facts', facts });
  }

  /** Tells the machine what a frame means for the pace. */
  private follow({ world, events, jump }: Frame): void {
    // Reset after an undo, so that a failure is reported again if it recurs.
    if (jump) this.failures = createFailureDetector();
    this.reportFacts(world);
    if (world.goal.outcome !== 'running') {
      this.send({ type: 'halt' });
      return;
    }
    if (!jump && events.some(isTraineeCommand)) this.send({ type: 'command' });
    if (jump || events.some(({ type }) => type === 'incident.resolved')) {
      this.send({ type: 'arrive' });
      this.send({ type: 'slowDown' });
    }
    this.enforceClock();
  }

  /** In a year, an outage can begin while the clock is paused, or end a skip that began in a pause. */
  private enforceClock(): void {
    const world = this.world();
    const isTooSlow = ['paused', 0.25, 'step'].includes(this.current.pace);
    if (isTooSlow && world.year !== undefined && isClockForced(world)) this.send({ type: 'pause' });
  }

  /** Keeps exactly one callback scheduled while the simulation is running. Time is measured from now. */
  private reschedule(): void {
    this.lastMs = this.host.now();
    this.cancel?.();
    this.cancel = null;
    this.scheduleTick();
  }

  private scheduleTick(): void {
    if (this.cancel !== null || this.current.pace === 'paused' || this.hidden) return;
    this.cancel = this.host.schedule(() => {
      this.cancel = null;
      try {
        this.tick();
      } catch (error) {
        if (!(error instanceof EngineError)) throw error;
        // The next frame would fail in the same way.
        this.send({ type: 'halt' });
      }
      this.scheduleTick();
    });
  }

  private tick(): void {
    const { pace, plan } = this.current;
    if (this.world().goal.outcome !== 'running') this.send({ type: 'halt' });
    else if (typeof pace === 'number') this.advanceAtSpeed(pace);
    else if (pace === 'step') this.step();
    else if (plan !== null) this.continueSkip({ plan, start: this.start, stops: this.host });
  }

  private advanceAtSpeed(speed: number): void {
    const now = this.host.now();
    const elapsed = Math.min(now - this.lastMs, MAX_STEP_MS);
    const dueMs = elapsed * speed + this.remainderMs;
    const target = this.world().now + Math.floor(dueMs);
    const next = this.session.nextEventAt();
    if ((next === null || next > target) && elapsed < IDLE_STEP_MS) return;
    this.lastMs = now;
    this.remainderMs = dueMs % 1;
    this.advance(
      () => target,
      (_, __, failure) => {
        if (failure !== null && speed > 1) this.slowDown(failure);
        return false;
      },
    );
  }

  private continueSkip(skip: Skip): void {
    const now = this.host.now();
    const lapseMs = Math.ceil(Math.min(now - this.lastMs, MAX_STEP_MS) * TIME_LAPSE_SPEED);
    this.lastMs = now;
    const frameEnd = skip.plan.destination.kind === 'timeLapse' ? this.world().now + lapseMs : Infinity;
    const getTarget = () => Math.min(frameEnd, getSkipTarget(skip, this.world()));
    this.advance(getTarget, (before, frame, failure) => {
      const end = findSkipEnd(skip, before, frame);
      if (end === null) return false;
      this.send({ type: 'arrive' });
      this.enforceClock();
      if (failure !== null) this.slowDown(failure);
      const result = { plan: skip.plan, end, spanMs: frame.world.now - skip.start.now };
      for (const listener of [...this.skipListeners]) listener(result);
      return true;
    });
  }

  private step(): void {
    const { endsStep = hasStateChanged } = this.host;
    const until = this.start.now + STEP_LOOK_AHEAD_MS;
    this.advance(
      () => until,
      (_, { world }) => {
        const isDone = world.now >= until || endsStep(this.start, world);
        if (isDone) this.send({ type: 'arrive' });
        return isDone;
      },
    );
  }

  private slowDown(failure: DomainEvent): void {
    const { pace, reason } = this.current;
    this.send({ type: 'slowDown' });
    if (reason !== 'chosen' || this.current.pace === pace) return;
    for (const listener of [...this.slowedListeners]) listener(failure);
  }

  /**
   * Advances one event at a time until `visit` returns true, the pace changes, the target is reached or the frame
   * budget is spent. Every failure is recorded, so that it causes at most one slowdown.
   */
  private advance(
    getTarget: () => number,
    visit: (before: World, frame: Frame, newFailure: DomainEvent | null) => boolean,
  ): void {
    const began = this.host.now();
    const { pace } = this.current;
    do {
      const [before, targetMs, next] = [this.world(), getTarget(), this.session.nextEventAt()];
      const wakeAt = this.host.scriptWaits?.findWakeTime(before.now) ?? Infinity;
      this.session.advanceTo(ms(Math.min(next ?? targetMs, targetMs, wakeAt)));
      const frame = this.session.frame();
      const events = frame.world === before ? [] : frame.events;
      const failure = this.slowsDown ? this.failures.findNewFailure(events) : null;
      if (visit(before, { ...frame, events }, failure) || this.current.pace !== pace) return;
      if (frame.world.now >= targetMs || isWrappingUp(frame.world) !== isWrappingUp(before)) return;
    } while (this.host.now() - began < BUDGET_MS);
  }
}
