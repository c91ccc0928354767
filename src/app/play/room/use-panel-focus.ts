import { type RefObject, useEffect, useRef } from 'react';

/** Focuses the panel, or its `selector` match, when it opens. Restores the previous focus when it closes. */
export function usePanelFocus(
  panel: RefObject<HTMLElement | null>,
  isOpen: boolean,
  selector?: string,
): void {
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    if (!isOpen) return;
    opener.current = document.activeElement;
    const element = panel.current;
    const inner = selector === undefined ? null : element?.querySelector<HTMLElement>(selector);
    (inner ?? element)?.focus({ preventScroll: true });
    return () => {
      const previous = opener.current;
      // A panel that closes automatically must not take the focus from a control outside it.
      const hadFocus = document.activeElement === document.body || element?.contains(document.activeElement);
      if (hadFocus && previous instanceof HTMLElement && previous.isConnected)
        previous.focus({ preventScroll: true });
    };
  }, [isOpen, panel, selector]);
}
