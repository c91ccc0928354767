import { useSyncExternalStore } from 'react';

/**
 * Must match the breakpoint in the style sheets. On narrower screens, windows fill the screen, panes are
 * stacked and submenus overlap their parent menu.
 */
const NARROW = '(max-width: 699px)';

/** Whether the viewport is phone-sized. */
export function useNarrow(): boolean {
  return useSyncExternalStore(subscribe, isNarrow, () => false);
}

/** The equivalent of `useNarrowScreen` for use outside rendering. */
export function isNarrow(): boolean {
  return matchMedia(NARROW).matches;
}

function subscribe(listener: () => void): () => void {
  const query = matchMedia(NARROW);
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}
