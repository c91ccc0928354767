import { useCallback, useEffect, useRef } from 'react';

const LIST = '[role=grid], [role=treegrid]';

/**
 * Returns a function that restores focus to the last focused element in a window, excluding its dialogs. For
 * example, when a dialog opened from a row's context menu closes, focus returns to the row. If the row was
 * deleted, focus returns to its list. The fallbacks are the `data-first-focus` element, the tree and the window.
 */
export function useRestoreFocus(element: HTMLElement | null): () => void {
  const last = useRef<readonly (HTMLElement | null)[]>([]);
  useEffect(() => {
    if (element === null) return;
    const remember = (event: FocusEvent) => {
      const target = event.target as HTMLElement;
      if (target !== element && target.closest('.c-window') === element)
        last.current = [target, target.closest(LIST)];
    };
    element.addEventListener('focusin', remember);
    return () => element.removeEventListener('focusin', remember);
  }, [element]);
  return useCallback(() => {
    const target = last.current.find((one) => one?.isConnected && one.closest('[inert]') === null);
    const first = element?.querySelector<HTMLElement>(
      ':is([data-first-focus], [role=treegrid]):not([inert] *)',
    );
    (target ?? first ?? element)?.focus({ preventScroll: true });
  }, [element]);
}
