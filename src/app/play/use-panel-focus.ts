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
    const inner = selector === undefined ? null : panel.current?.querySelector<HTMLElement>(selector);
    (inner ?? panel.current)?.focus({ preventScroll: true });
    return () => {
      const previous = opener.current;
      if (previous instanceof HTMLElement && previous.isConnected) previous.focus({ preventScroll: true });
    };
  }, [isOpen, panel, selector]);
}
