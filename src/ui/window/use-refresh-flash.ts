import { useCallback } from 'react';
import { useWindowElement } from './window-context.ts';

/** Selects a window's lists and trees. */
const LISTS = '.c-list-scroll, .c-tree, .c-lines, .c-listbox';

/** Flashes a window's lists as visual feedback for Refresh. Their content is always up to date. */
export function flashLists(window: Element | null): void {
  for (const list of window?.querySelectorAll(LISTS) ?? [])
    list.animate([{ opacity: 0 }, { opacity: 1 }], { duration: 150 });
}

/** Returns the handler for a window's Refresh command (F5). */
export function useRefreshFlash(): () => void {
  const window = useWindowElement();
  return useCallback(() => flashLists(window), [window]);
}
