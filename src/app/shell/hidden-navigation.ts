import { useEffect, useLayoutEffect } from 'react';
import { createStore, useStore } from '../platform/store/external-store.ts';

const hideRequests = createStore(0);

function requestHiding(): () => void {
  hideRequests.set(hideRequests.get() + 1);
  return () => hideRequests.set(hideRequests.get() - 1);
}

/** Hides the navigation bar while the component is mounted, for states that the route does not reveal. */
export function useHiddenNavigation(isHidden = true): void {
  // The layout effect hides the bar before the first paint, but React undoes it while a child is suspended.
  useLayoutEffect(() => (isHidden ? requestHiding() : undefined), [isHidden]);
  useEffect(() => (isHidden ? requestHiding() : undefined), [isHidden]);
}

/** Whether the current page has hidden the navigation bar. */
export function useIsNavigationHidden(): boolean {
  return useStore(hideRequests) > 0;
}
