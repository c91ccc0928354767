import type { Point } from '#rack/model';

/** Pointer event handlers. Points are in CSS pixels relative to the surface. */
export interface PointerHandlers {
  /** Handles a press. `coarse` is true for touch input. */
  down(at: Point, coarse: boolean): void;
  move(at: Point): void;
  up(at: Point): void;
  cancel(): void;
  leave(): void;
  doubleClick(at: Point): void;
  wheel(at: Point, factor: number): void;
  pinch(at: Point, factor: number, dx: number, dy: number): void;
}

/**
 * Handles mouse, pen and touch input. A single pointer connects cables and pans, a pinch or the wheel zooms,
 * and Escape cancels. Returns a function that removes the listeners.
 */
export function listenToPointers(surface: HTMLElement, handlers: PointerHandlers): () => void {
  const fingers = new Map<number, Point>();
  const stop = new AbortController();
  const options = { signal: stop.signal } as const;
  const getPosition = (event: MouseEvent): Point => {
    const box = surface.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };
  let pinching = false;

  const onDown = (event: PointerEvent): void => {
    if (event.pointerType === 'mouse' && event.button !== 0) return;
    surface.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, getPosition(event));
    if (fingers.size === 1) handlers.down(getPosition(event), event.pointerType === 'touch');
    else if (!pinching) {
      pinching = true;
      handlers.cancel();
    }
  };
  const onMove = (event: PointerEvent): void => {
    const before = fingers.get(event.pointerId);
    const now = getPosition(event);
    if (pinching && before !== undefined) {
      pinchBy(fingers, event.pointerId, before, now, handlers);
      fingers.set(event.pointerId, now);
      return;
    }
    if (before !== undefined) fingers.set(event.pointerId, now);
    if (before !== undefined || fingers.size === 0) handlers.move(now);
  };
  const onUp = (event: PointerEvent): void => {
    if (!fingers.delete(event.pointerId)) return;
    if (pinching) pinching = fingers.size > 0;
    else handlers.up(getPosition(event));
  };
  const onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    const lines = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? event.deltaY * 24 : event.deltaY;
    handlers.wheel(getPosition(event), 2 ** (-Math.max(-240, Math.min(240, lines)) / 260));
  };
  surface.style.touchAction = 'none';
  surface.addEventListener('pointerdown', onDown, options);
  surface.addEventListener('pointermove', onMove, options);
  surface.addEventListener('pointerup', onUp, options);
  surface.addEventListener(
    'pointercancel',
    (event) => {
      fingers.delete(event.pointerId);
      pinching = false;
      handlers.cancel();
    },
    options,
  );
  surface.addEventListener('pointerleave', () => handlers.leave(), options);
  surface.addEventListener('dblclick', (event) => handlers.doubleClick(getPosition(event)), options);
  surface.addEventListener('wheel', onWheel, { ...options, passive: false });
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Escape') handlers.cancel();
    },
    options,
  );
  return () => stop.abort();
}

function pinchBy(
  fingers: ReadonlyMap<number, Point>,
  id: number,
  before: Point,
  now: Point,
  handlers: PointerHandlers,
): void {
  const other = [...fingers].find(([finger]) => finger !== id)?.[1];
  if (other === undefined) return;
  const old = Math.hypot(before.x - other.x, before.y - other.y);
  const fresh = Math.hypot(now.x - other.x, now.y - other.y);
  const middle = { x: (now.x + other.x) / 2, y: (now.y + other.y) / 2 };
  handlers.pinch(middle, old > 8 ? fresh / old : 1, (now.x - before.x) / 2, (now.y - before.y) / 2);
}
