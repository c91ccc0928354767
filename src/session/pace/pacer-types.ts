import type { DomainEvent } from '#domain';
import type { Pace } from '../session-types.ts';
import type { PaceStatus } from './pace-machine.ts';
import type { ScriptWaits } from './script-waits.ts';
import type { SkipEnd, VisibleStops } from './skip-end.ts';
import type { SkipPlan, Visibility } from './skip-plan.ts';

/** The clock, frame scheduler and display that the pacer works with. */
export interface PacerHost extends VisibleStops {
  /** Returns the real time in milliseconds. */
  now(): number;
  /** Schedules a callback for the next animation frame. Returns a function that cancels it. */
  schedule(callback: () => void): () => void;
  /** If this is absent, the level hides nothing. */
  readonly visibility?: Visibility;
  readonly scriptWaits?: ScriptWaits;
}

export interface SkipResult {
  readonly plan: SkipPlan;
  readonly end: SkipEnd;
  /** The simulated time that has passed. */
  readonly spanMs: number;
}

/** Advances the simulation. This is the only link between real and simulated time. */
export interface Pacer {
  pace(): Pace;
  /** Returns the pace and its reason. The object keeps its identity until one of its values changes. */
  status(): PaceStatus;
  /** Starts the automatic pace when a screen is ready, unless a run that was left during a wait is reopened. */
  open(): void;
  /** Selects the automatic pace. It stops when nothing needs time, unless `keepsRunning` is set. */
  resume(keepsRunning?: boolean): void;
  /** Stops the clock, or slows a forced one to real time, until the returned function is called. */
  hold(): () => void;
  /**
   * While the clock is forced, a request to pause, step or slow down selects real time instead. `nextEvent` skips
   * without asking. With `skipMs`, it plays that much time as a time-lapse or, in a year in production, skips
   * that time up to the next alert.
   */
  setPace(pace: Pace, skipMs?: number): void;
  /** Says where `skip` would go now. */
  planSkip(): SkipPlan;
  listOtherSkips(): readonly SkipPlan[];
  /** Starts a skip, or ends the one in progress. A skip that has a cost becomes the status's `question`. */
  skip(plan?: SkipPlan): void;
  /** Confirms or declines the status's `question`. */
  answer(isConfirmed: boolean): void;
  /** Pauses while the page is hidden. The simulation does not catch up afterward. */
  setHidden(hidden: boolean): void;
  /** Calls `listener` on every change of the status, whether manual or automatic. */
  subscribe(listener: (pace: Pace) => void): () => void;
  /** Sets whether a failure reduces the speed to real time. Enabled by default. */
  setSlowsDown(slowsDown: boolean): void;
  /** Calls `listener` with the failure that reduced the speed that the trainee chose. */
  onSlowedDown(listener: (failure: DomainEvent) => void): () => void;
  onSkipped(listener: (result: SkipResult) => void): () => void;
  stop(): void;
}
