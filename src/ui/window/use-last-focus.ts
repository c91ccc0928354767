import { useCallback, useEffect, useRef } from 'react';

/**
 * Returns a function that restores focus to the last focused element in a window, excluding its dialogs. For
 * example, when a dialog opened from a row's context menu closes, focus returns to the row. The fallback is
 * the `data-first-focus` element, and then the window itself.
 */
export function useRestoreFocus(element: HTMLElement | null): () => void {
  const last = useRef<HTMLElement | null>(null);
  useEffect(() => {
    if (element === null) return;
    const remember = (event: FocusEvent) => {
      const target = event.target as HTMLElement;
      if (target.closest('.c-window') === element) last.current = target;
    };
    element.addEventListener('focusin', remember);
    return () => element.removeEventListener('focusin', remember);
  }, [element]);
  return useCallback(() => {
    const target = last.current;
    const isUsable = target?.isConnected === true && target.closest('[inert]') === null;
    (isUsable ? target : (element?.querySelector<HTMLElement>('[data-first-focus]') ?? element))?.focus({
      preventScroll: true,
    });
  }, [element]);
}
