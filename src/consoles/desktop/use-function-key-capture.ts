import { type RefObject, useEffect } from 'react';
import { flashLists } from '#ui';

/** Windows function keys that the browser would otherwise use for help, find, reload and caret browsing. */
const capturedKeys: readonly string[] = ['F1', 'F3', 'F5', 'F7'];

/**
 * Captures function keys while a server screen is shown, so that F5 refreshes the console instead of the
 * page.
 */
export function useFunctionKeyCapture(screen: RefObject<HTMLElement | null>, isShown: boolean): void {
  useEffect(() => {
    if (!isShown) return;
    const onKeyDown = (event: KeyboardEvent) => {
      const { current } = screen;
      const { target, key } = event;
      if (current === null || !(target instanceof Element) || !capturedKeys.includes(key)) return;
      // Ctrl+F5 still reloads the page.
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      if (!current.contains(target) && !target.contains(current)) return;
      event.preventDefault();
      if (key === 'F5') flashLists(current.querySelector('.c-window.is-active'));
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [screen, isShown]);
}
