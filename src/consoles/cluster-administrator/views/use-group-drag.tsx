import { type PointerEvent, useEffect, useRef, useState } from 'react';
import { findRowKey } from '#ui';

/** The dragged row, the current drop target and the pointer position. */
interface Drag {
  readonly fromKey: string;
  readonly overKey: string | null;
  readonly x: number;
  readonly y: number;
}

/** The pointer handler for the container of both panes, and the current drag state. */
export interface RowDragAndDrop {
  readonly onPointerDown: (event: PointerEvent) => void;
  readonly drag: Drag | null;
}

const DRAG_THRESHOLD_PX = 6;

/**
 * Lets the user drag a tree or list row onto another row. The menus provide the keyboard equivalent. All
 * callbacks receive row keys, and `onDrop` is called only for a valid target.
 */
export function useRowDragAndDrop(options: {
  readonly canDrag: (key: string) => boolean;
  readonly canDrop: (from: string, to: string) => boolean;
  readonly onDrop: (from: string, to: string) => void;
}): RowDragAndDrop {
  const [drag, setDrag] = useState<Drag | null>(null);
  const latest = useRef(options);
  useEffect(() => {
    latest.current = options;
  });
  const onPointerDown = (event: PointerEvent) => {
    const fromKey = keyAt(event.target);
    if (event.button !== 0 || event.pointerType === 'touch') return;
    if (fromKey === null || !latest.current.canDrag(fromKey)) return;
    trackDrag(event.clientX, event.clientY, fromKey, latest, setDrag);
  };
  return { onPointerDown, drag };
}

function trackDrag(
  startX: number,
  startY: number,
  fromKey: string,
  latest: { readonly current: Parameters<typeof useRowDragAndDrop>[0] },
  setDrag: (drag: Drag | null) => void,
): void {
  let isDragging = false;
  const targetAt = (event: globalThis.PointerEvent) => {
    const key = keyAt(document.elementFromPoint(event.clientX, event.clientY));
    return key !== null && latest.current.canDrop(fromKey, key) ? key : null;
  };
  const onMove = (event: globalThis.PointerEvent) => {
    const distance = Math.abs(event.clientX - startX) + Math.abs(event.clientY - startY);
    isDragging ||= distance > DRAG_THRESHOLD_PX;
    if (isDragging) setDrag({ fromKey, overKey: targetAt(event), x: event.clientX, y: event.clientY });
  };
  const end = () => {
    window.removeEventListener('pointermove', onMove);
    window.removeEventListener('pointerup', onUp);
    window.removeEventListener('pointercancel', onCancel);
    window.removeEventListener('keydown', onKey, true);
    setDrag(null);
  };
  const onUp = (event: globalThis.PointerEvent) => {
    const target = isDragging ? targetAt(event) : null;
    end();
    if (target !== null) latest.current.onDrop(fromKey, target);
  };
  // Rows dispatch a synthetic pointercancel after a long press. Only a browser event should end the drag.
  const onCancel = (event: Event) => {
    if (event.isTrusted) end();
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'Escape') end();
  };
  window.addEventListener('pointermove', onMove);
  window.addEventListener('pointerup', onUp);
  window.addEventListener('pointercancel', onCancel);
  window.addEventListener('keydown', onKey, true);
}

function keyAt(target: EventTarget | Element | null): string | null {
  return target instanceof Element ? findRowKey(target) : null;
}
