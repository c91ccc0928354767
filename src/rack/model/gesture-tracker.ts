import { createActor } from 'xstate';
import {
  type GestureContext,
  type GestureEvent,
  type GestureOutput,
  gestureMachine,
  isHoldingCable,
  isPanningState,
  isPressingNonPort,
} from './gesture-machine.ts';
import type { SelectedCableKind } from './view-model.ts';

/** A running gesture machine for one canvas. */
export interface GestureTracker {
  send(event: GestureEvent): void;
  /** Whether the user is holding a cable. */
  isHoldingCable(): boolean;
  /** Whether pointer movement currently pans the view. */
  isPanning(): boolean;
  /** Whether a power button is held down. */
  isHoldingPower(): boolean;
  /** Whether the pointer is pressed on something that a click would only select or pick up. */
  isSelecting(): boolean;
  context(): GestureContext;
  stop(): void;
}

/** Starts the gesture machine and forwards each event that it emits to `onOutput`. */
export function createGestureTracker(
  shelf: SelectedCableKind,
  onOutput: (output: GestureOutput) => void,
): GestureTracker {
  const actor = createActor(gestureMachine, { input: { shelf } });
  actor.on('intent', onOutput);
  actor.on('refused', onOutput);
  actor.start();
  const state = () => String(actor.getSnapshot().value);
  return {
    send: (event) => actor.send(event),
    isHoldingCable: () => isHoldingCable(state()),
    isPanning: () => isPanningState(state()),
    isHoldingPower: () => isPressingNonPort(state()) && actor.getSnapshot().context.pressed.kind === 'power',
    isSelecting: () =>
      isPressingNonPort(state()) &&
      ['device', 'background'].includes(actor.getSnapshot().context.pressed.kind),
    context: () => actor.getSnapshot().context,
    stop: () => actor.stop(),
  };
}
