import { createActor } from 'xstate';
import {
  type GestureContext,
  type GestureEvent,
  type GestureOutput,
  gestureMachine,
  holdsCable,
  pansRoom,
  pressesThing,
} from './gesture-machine.ts';
import type { ShelfCable } from './view-model.ts';

/** A running gesture machine for one canvas. */
export interface Gesture {
  send(event: GestureEvent): void;
  /** Whether the user is holding a cable. */
  holding(): boolean;
  /** Whether pointer movement currently pans the view. */
  panning(): boolean;
  /** Whether a power button is held down. */
  onPower(): boolean;
  context(): GestureContext;
  stop(): void;
}

/** Starts the gesture machine and forwards each event that it emits to `onOutput`. */
export function createGesture(shelf: ShelfCable, onOutput: (output: GestureOutput) => void): Gesture {
  const actor = createActor(gestureMachine, { input: { shelf } });
  actor.on('intent', onOutput);
  actor.on('refused', onOutput);
  actor.start();
  const state = () => String(actor.getSnapshot().value);
  return {
    send: (event) => actor.send(event),
    holding: () => holdsCable(state()),
    panning: () => pansRoom(state()),
    onPower: () => pressesThing(state()) && actor.getSnapshot().context.pressed.kind === 'power',
    context: () => actor.getSnapshot().context,
    stop: () => actor.stop(),
  };
}
