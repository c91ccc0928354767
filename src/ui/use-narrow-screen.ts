import { useSyncExternalStore } from 'react';

/**
 * The media query for phone-sized screens, where windows fill the screen, panes are stacked and submenus
 * overlap their parent menu. It must match the breakpoint in the style sheets.
 */
const NARROW_QUERY = '(max-width: 699px)';

/** Whether the viewport is phone-sized. */
export function useNarrowScreen(): boolean {
  return useSyncExternalStore(subscribe, isNarrowScreen, () => false);
}

/** Whether the viewport is phone-sized. Unlike `useNarrowScreen`, it can be called outside rendering. */
export function isNarrowScreen(): boolean {
  return matchMedia(NARROW_QUERY).matches;
}

function subscribe(listener: () => void): () => void {
  const query = matchMedia(NARROW_QUERY);
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}
