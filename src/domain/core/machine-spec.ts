import type { AnyStateMachine } from 'xstate';
import type { Tx } from './tx.ts';
import type { World } from './world.ts';

/** Implements a state machine's named action. */
export type MachineActionHandler = (
  tx: Tx,
  chartId: string,
  params: Readonly<Record<string, unknown>>,
) => void;

/** A state machine definition and the callbacks that connect it to the world. */
export interface MachineSpec {
  readonly machine: AnyStateMachine;
  /** Computes the guard inputs when an event is delivered. Guards never read the world directly. */
  readonly facts: (world: World, chartId: string) => object;
  /** The action implementations, by name. */
  readonly effects: Readonly<Record<string, MachineActionHandler>>;
  /**
   * Per-instance delays, where null disables the timer. Other delays are looked up by name in `world.timing`.
   */
  readonly delays?: Readonly<Record<string, (tx: Tx, chartId: string) => number | null>>;
  /** Called after the state path has changed and the effects have run. */
  readonly onChange?: (tx: Tx, chartId: string, from: string, to: string) => void;
}
