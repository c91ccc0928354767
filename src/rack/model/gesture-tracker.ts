import { createActor, type StateValueFrom } from 'xstate';
import { type GestureContext, type GestureEvent, gestureMachine } from './gesture-machine.ts';
import type { GestureOutput } from './gesture-output.ts';
import type { Movable, SelectedCableKind } from './view-model.ts';

/** A running gesture machine for one canvas. */
export interface GestureTracker {
  send(event: GestureEvent): void;
  /** Whether the user is holding a cable. */
  isHoldingCable(): boolean;
  /** Returns the part or cart item in the user's hand, or null. */
  getHeldPart(): Movable | null;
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
  actor.on('cartControl', onOutput);
  actor.start();
  const isIn = (...states: readonly StateValueFrom<typeof gestureMachine>[]) =>
    states.includes(actor.getSnapshot().value);
  const pressed = () => actor.getSnapshot().context.pressed.kind;
  return {
    send: (event) => actor.send(event),
    isHoldingCable: () => isIn('dragging', 'carrying', 'carryingPressed', 'carryingMoved'),
    getHeldPart: () => (isIn('pressingMovable') ? null : actor.getSnapshot().context.held),
    isPanning: () => isIn('panning', 'carryingMoved', 'panningWithPart'),
    isHoldingPower: () => isIn('pressingNonPort') && pressed() === 'power',
    isSelecting: () =>
      isIn('pressingPort', 'pressingNonPort', 'pressingMovable') &&
      ['port', 'part', 'device', 'background'].includes(pressed()),
    context: () => actor.getSnapshot().context,
    stop: () => actor.stop(),
  };
}
