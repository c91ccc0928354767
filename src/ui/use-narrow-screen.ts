import { useSyncExternalStore } from 'react';

/**
 * Must match the breakpoint in the style sheets. On narrower screens, windows fill the screen, panes are
 * stacked and submenus overlap their parent menu.
 */
const NARROW_QUERY = '(max-width: 699px)';

/** Whether the viewport is phone-sized. */
export function useNarrowScreen(): boolean {
  return useSyncExternalStore(subscribe, isNarrowScreen, () => false);
}

/** The equivalent of `useNarrowScreen` for use outside rendering. */
export function isNarrowScreen(): boolean {
  return matchMedia(NARROW_QUERY).matches;
}

function subscribe(listener: () => void): () => void {
  const query = matchMedia(NARROW_QUERY);
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}
