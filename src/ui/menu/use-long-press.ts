import { type HTMLAttributes, useRef } from 'react';

const LONG_PRESS_MS = 500;
const SLOP_PX = 10;

/**
 * Returns props that turn a long touch into a `contextmenu` event, which not every browser does. They listen in
 * the capture phase, because React Aria's rows stop pointer events from bubbling.
 */
export function useLongPress(): HTMLAttributes<HTMLElement> {
  const press = useRef<{ timer: number; x: number; y: number; hasFired: boolean } | null>(null);
  const cancel = () => window.clearTimeout(press.current?.timer);
  return {
    onPointerDownCapture: ({ pointerType, target, clientX, clientY }) => {
      cancel();
      press.current = null;
      if (pointerType !== 'touch') return;
      const fire = () => {
        started.hasFired = true;
        target.dispatchEvent(
          new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY }),
        );
      };
      const started = {
        timer: window.setTimeout(fire, LONG_PRESS_MS),
        x: clientX,
        y: clientY,
        hasFired: false,
      };
      press.current = started;
    },
    onPointerMoveCapture: ({ clientX, clientY }) => {
      const { x = clientX, y = clientY } = press.current ?? {};
      if (Math.abs(clientX - x) + Math.abs(clientY - y) > SLOP_PX) cancel();
    },
    onPointerUpCapture: cancel,
    // React Aria dispatches its own `pointercancel` when it detects a long press.
    onPointerCancelCapture: ({ isTrusted }) => isTrusted && cancel(),
    // Lifting the finger would otherwise click whatever the menu has put under it.
    onTouchEndCapture: (event) =>
      press.current?.hasFired === true && event.cancelable && event.preventDefault(),
  };
}
