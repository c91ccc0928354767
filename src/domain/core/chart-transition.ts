import type { SimTime } from '#kernel';
import type { Cause } from './domain-event.ts';

/** A change of a statechart's state. Transitions are reported to an observer and are not part of the world. */
export interface ChartTransition {
  readonly at: SimTime;
  /** The statechart's key in `world.charts`. */
  readonly chart: string;
  /** The previous state, as a dotted path. */
  readonly from: string;
  /** The new state, as a dotted path. */
  readonly to: string;
  /** The type of the triggering event. A timer's type is `xstate.after.<delay>.<state ID>`. */
  readonly event: string;
  readonly cause: Cause;
}

export type TransitionObserver = (transition: ChartTransition) => void;
