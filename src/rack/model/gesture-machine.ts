import { assign, enqueueActions, setup } from 'xstate';
import type { CableId, CableKind, PortId } from '#domain';
import type { Point } from './geometry.ts';
import { type GestureOutput, getClickOutput, isSameHit } from './gesture-output.ts';
import type { HitTestResult } from './layout.ts';
import type { Movable, PlaceResult, SelectedCableKind } from './view-model.ts';

/** The distance in CSS pixels that turns a press into a drag. Smaller movements are treated as jitter. */
export const DRAG_THRESHOLD = 6;

/** How long the power button must be held to force the power off, in wall-clock milliseconds. */
export const POWER_BUTTON_HOLD_MS = 4_000;

/** A cable end that is plugged into a port. */
export interface PluggedEnd {
  readonly cable: CableId;
  readonly cableKind: CableKind;
  readonly otherPort: PortId;
}

/** A pointer's position and hit test result. With these, the state machine does not need the room layout. */
interface PointerInfo {
  readonly hit: HitTestResult;
  readonly at: Point;
  /** The place under the pointer for a part that is being held. */
  readonly place?: PlaceResult | undefined;
}

/**
 * Pointer input. `movable` is what a press would pick up. `refusal` is the reason why the port under the pointer rejects
 * the plug, or null.
 */
export type GestureEvent =
  | ({
      readonly type: 'DOWN';
      readonly plugged: PluggedEnd | null;
      readonly movable?: Movable | undefined;
    } & PointerInfo)
  | ({ readonly type: 'MOVE' } & PointerInfo)
  | ({ readonly type: 'UP'; readonly refusal: string | null } & PointerInfo)
  | { readonly type: 'CANCEL' }
  | { readonly type: 'SHELF'; readonly cable: SelectedCableKind };

/** The state of a cabling gesture, including the fixed end, the unplugged end and the pointer position. */
export interface GestureContext {
  readonly shelf: SelectedCableKind;
  readonly origin: Point;
  readonly pressed: HitTestResult;
  readonly fixedPort: PortId | null;
  readonly lifted: { readonly cable: CableId; readonly cableKind: CableKind; readonly port: PortId } | null;
  readonly held: Movable | null;
  /** The removable part whose empty socket was pressed. */
  readonly socketPart: Movable | null;
  readonly pointer: Point;
  readonly over: HitTestResult;
}

const NO_HIT: HitTestResult = { kind: 'background' };

const NO_GESTURE = { fixedPort: null, lifted: null, held: null, socketPart: null, pressed: NO_HIT } as const;

const samePort = (hit: HitTestResult, port: PortId | null | undefined): boolean =>
  hit.kind === 'port' && hit.port === port;

/**
 * The state machine for cabling, moving parts, panning and device clicks with a single pointer. To connect a cable, the
 * user drags between two ports or clicks each in turn. Starting on an occupied port picks up its plug, and
 * releasing the plug away from any port disconnects the cable. A part is dragged to its place, or an item on the cart and
 * then its place are clicked. An adapter can also be dragged to the cart by its empty socket. Escape cancels the gesture.
 */
export const gestureMachine = setup({
  types: {
    context: {} as GestureContext,
    events: {} as GestureEvent,
    emitted: {} as GestureOutput,
    input: {} as { shelf: SelectedCableKind },
  },
  guards: {
    onPort: ({ event }) => event.type === 'DOWN' && event.hit.kind === 'port',
    onMovable: ({ event }) => event.type === 'DOWN' && event.movable !== undefined,
    onCartItem: ({ event }) =>
      event.type === 'DOWN' && event.movable !== undefined && 'cartItem' in event.movable,
    holdsCartItem: ({ context }) => context.held !== null && 'cartItem' in context.held,
    overInvalidPlace: ({ event }) => event.type === 'UP' && event.place?.ok === false,
    overPager: ({ event }) =>
      event.type === 'UP' && event.hit.kind === 'cart' && event.hit.control === 'pager',
    isRemovableOverTray: ({ context, event }) =>
      (context.lifted ?? context.socketPart) !== null &&
      event.type === 'UP' &&
      event.hit.kind === 'cart' &&
      event.hit.control === 'tray',
    onNonPort: ({ event }) => event.type === 'DOWN' && event.hit.kind !== 'port',
    movedFar: ({ context, event }) =>
      event.type === 'MOVE' &&
      Math.hypot(event.at.x - context.origin.x, event.at.y - context.origin.y) >= DRAG_THRESHOLD,
    isAtOriginalPort: ({ context, event }) =>
      event.type === 'UP' &&
      (samePort(event.hit, context.lifted?.port) || samePort(event.hit, context.fixedPort)),
    isRejected: ({ event }) => event.type === 'UP' && event.hit.kind === 'port' && event.refusal !== null,
    onPower: ({ context }) => context.pressed.kind === 'power',
    overPort: ({ event }) => event.type === 'UP' && event.hit.kind === 'port',
  },
  actions: {
    press: assign(({ event }) =>
      event.type === 'DOWN'
        ? { origin: event.at, pointer: event.at, pressed: event.hit, over: event.hit }
        : {},
    ),
    follow: assign(({ event }) =>
      event.type === 'MOVE' || event.type === 'UP' ? { pointer: event.at, over: event.hit } : {},
    ),
    take: assign(({ event }) => {
      if (event.type !== 'DOWN' || event.hit.kind !== 'port') return {};
      if (event.plugged === null)
        return { fixedPort: event.hit.port, lifted: null, socketPart: event.movable ?? null };
      const { cable, cableKind, otherPort } = event.plugged;
      return { fixedPort: otherPort, lifted: { cable, cableKind, port: event.hit.port } };
    }),
    grab: assign(({ event }) => (event.type === 'DOWN' ? { held: event.movable ?? null } : {})),
    putDown: enqueueActions(({ context: { held }, event, enqueue }) => {
      if (event.type !== 'UP' || event.place === undefined || held === null) return;
      const { ok, place, note } = event.place;
      enqueue.emit(
        ok ? { type: 'intent', intent: { type: 'move', held, to: place } } : { type: 'refused', note },
      );
    }),
    remove: enqueueActions(({ context: { lifted, socketPart }, enqueue }) => {
      const held = lifted === null ? socketPart : { part: `${lifted.port}/cable` };
      if (held !== null)
        enqueue.emit({ type: 'intent', intent: { type: 'move', held, to: { kind: 'cart' } } });
    }),
    resetGesture: assign(NO_GESTURE),
    setShelf: assign(({ event }) => (event.type === 'SHELF' ? { shelf: event.cable } : {})),
    plugIn: enqueueActions(({ context, event, enqueue }) => {
      if (event.type !== 'UP' || event.hit.kind !== 'port' || context.fixedPort === null) return;
      const { fixedPort, lifted } = context;
      if (lifted !== null)
        enqueue.emit({
          type: 'intent',
          intent: { type: 'disconnect', cable: lifted.cable, port: lifted.port },
        });
      const cableKind = lifted?.cableKind ?? context.shelf;
      enqueue.emit({
        type: 'intent',
        intent: { type: 'connect', from: fixedPort, to: event.hit.port, cableKind },
      });
    }),
    /** Submits an invalid connection anyway, so that the engine rejects it and logs the mistake. */
    tryAnyway: enqueueActions(({ context, event, enqueue }) => {
      if (
        event.type !== 'UP' ||
        event.hit.kind !== 'port' ||
        context.fixedPort === null ||
        context.lifted !== null
      )
        return;
      enqueue.emit({
        type: 'intent',
        intent: { type: 'connect', from: context.fixedPort, to: event.hit.port, cableKind: context.shelf },
      });
    }),
    dropPlug: enqueueActions(({ context, enqueue }) => {
      const { lifted } = context;
      if (lifted !== null)
        enqueue.emit({
          type: 'intent',
          intent: { type: 'disconnect', cable: lifted.cable, port: lifted.port },
        });
    }),
    /**
     * Reports why a port rejected a moved plug. Such a move sends no command that the engine could reject.
     */
    reportRejection: enqueueActions(({ context, event, enqueue }) => {
      if (event.type !== 'UP' || event.hit.kind !== 'port' || context.lifted === null) return;
      enqueue.emit({ type: 'refused', note: event.refusal ?? '' });
    }),
    holdPower: enqueueActions(({ context, enqueue }) => {
      if (context.pressed.kind !== 'power') return;
      enqueue.emit({ type: 'intent', intent: { type: 'holdPower', device: context.pressed.device } });
    }),
    emitClick: enqueueActions(({ context, event, enqueue }) => {
      if (event.type !== 'UP') return;
      const output = isSameHit(context.pressed, event.hit) ? getClickOutput(event.hit) : null;
      if (output !== null) enqueue.emit(output);
    }),
  },
  delays: { holdMs: POWER_BUTTON_HOLD_MS },
}).createMachine({
  id: 'gesture',
  context: ({ input }) => ({
    shelf: input.shelf,
    origin: { x: 0, y: 0 },
    pointer: { x: 0, y: 0 },
    over: NO_HIT,
    ...NO_GESTURE,
  }),
  initial: 'idle',
  on: { SHELF: { actions: 'setShelf' } },
  states: {
    idle: {
      entry: 'resetGesture',
      on: {
        DOWN: [
          { guard: 'onPort', target: 'pressingPort', actions: ['press', 'take'] },
          { guard: 'onMovable', target: 'pressingMovable', actions: ['press', 'grab'] },
          { guard: 'onNonPort', target: 'pressingNonPort', actions: 'press' },
        ],
        MOVE: { actions: 'follow' },
      },
    },
    pressingPort: {
      on: {
        MOVE: [{ guard: 'movedFar', target: 'dragging', actions: 'follow' }, { actions: 'follow' }],
        UP: { target: 'carrying', actions: 'follow' },
        CANCEL: 'idle',
      },
    },
    /** The pointer is down outside any port. Holding a power button forces the power off before release. */
    pressingNonPort: {
      after: { holdMs: { guard: 'onPower', target: 'idle', actions: 'holdPower' } },
      on: {
        MOVE: { guard: 'movedFar', target: 'panning', actions: 'follow' },
        UP: { target: 'idle', actions: ['follow', 'emitClick'] },
        CANCEL: 'idle',
      },
    },
    panning: { on: { MOVE: { actions: 'follow' }, UP: 'idle', CANCEL: 'idle' } },
    dragging: {
      on: {
        MOVE: { actions: 'follow' },
        UP: [
          { guard: 'isAtOriginalPort', target: 'idle' },
          { guard: 'isRejected', target: 'idle', actions: ['reportRejection', 'tryAnyway'] },
          { guard: 'overPort', target: 'idle', actions: 'plugIn' },
          { guard: 'isRemovableOverTray', target: 'idle', actions: 'remove' },
          { target: 'idle', actions: 'dropPlug' },
        ],
        CANCEL: 'idle',
      },
    },
    carrying: {
      on: {
        MOVE: { actions: 'follow' },
        DOWN: { target: 'carryingPressed', actions: 'press' },
        CANCEL: 'idle',
      },
    },
    carryingPressed: {
      on: {
        MOVE: [{ guard: 'movedFar', target: 'carryingMoved', actions: 'follow' }, { actions: 'follow' }],
        UP: [
          { guard: 'isAtOriginalPort', target: 'idle' },
          { guard: 'isRejected', target: 'carrying', actions: ['follow', 'reportRejection', 'tryAnyway'] },
          { guard: 'overPort', target: 'idle', actions: 'plugIn' },
          { guard: 'isRemovableOverTray', target: 'idle', actions: 'remove' },
          { target: 'idle', actions: 'dropPlug' },
        ],
        CANCEL: 'idle',
      },
    },
    pressingMovable: {
      on: {
        MOVE: { guard: 'movedFar', target: 'draggingPart' },
        UP: [
          { guard: 'holdsCartItem', target: 'carryingPart' },
          { target: 'idle', actions: 'emitClick' },
        ],
        CANCEL: 'idle',
      },
    },
    draggingPart: { on: { UP: { target: 'idle', actions: 'putDown' }, CANCEL: 'idle' } },
    /** An item on the cart was clicked, and its place is next. */
    carryingPart: {
      on: {
        DOWN: [
          { guard: 'onCartItem', target: 'pressingMovable', actions: ['press', 'grab'] },
          { target: 'placingPart', actions: 'press' },
        ],
        CANCEL: 'idle',
      },
    },
    placingPart: {
      on: {
        MOVE: { guard: 'movedFar', target: 'panningWithPart' },
        UP: [
          { guard: 'overInvalidPlace', target: 'carryingPart', actions: 'putDown' },
          { guard: 'overPager', target: 'idle', actions: 'emitClick' },
          { target: 'idle', actions: 'putDown' },
        ],
        CANCEL: 'idle',
      },
    },
    panningWithPart: { on: { UP: 'carryingPart', CANCEL: 'idle' } },
    /** After picking up a cable with a click, the trainee is either panning or dragging it to a port. */
    carryingMoved: {
      on: {
        MOVE: { actions: 'follow' },
        UP: [
          { guard: 'isRejected', target: 'carrying', actions: ['follow', 'reportRejection', 'tryAnyway'] },
          { guard: 'overPort', target: 'idle', actions: 'plugIn' },
          { target: 'carrying', actions: 'follow' },
        ],
        CANCEL: 'idle',
      },
    },
  },
});

/** Returns the progress of a power button hold, from 0 to 1. With reduced motion, it advances in quarters. */
export function getPowerHoldProgress(heldMs: number, reducedMotion: boolean): number {
  const progress = Math.min(1, Math.max(0, heldMs / POWER_BUTTON_HOLD_MS));
  return reducedMotion ? Math.floor(progress * 4) / 4 : progress;
}
