import { levelIndex } from 'virtual:levels';
import { useSyncExternalStore } from 'react';
import { hrefOf, parseRoute, type Route } from './route.ts';

const levelIds = levelIndex.map((level) => level.id);

let cached = { hash: location.hash, route: parseRoute(location.hash, levelIds) };

/** Returns the current route and rerenders on navigation. */
export function useRoute(): Route {
  return useSyncExternalStore(subscribe, currentRoute);
}

/** Returns the route for the current URL. The result is cached until the URL changes. */
export function currentRoute(): Route {
  if (cached.hash !== location.hash) {
    cached = { hash: location.hash, route: parseRoute(location.hash, levelIds) };
  }
  return cached.route;
}

/** Navigates to a route. Use `replace` for redirects, to avoid adding a history entry. */
export function navigate(route: Route, mode: 'push' | 'replace' = 'push'): void {
  const href = hrefOf(route);
  if (mode === 'push') {
    location.hash = href;
    return;
  }
  history.replaceState(null, '', href);
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

function subscribe(listener: () => void): () => void {
  window.addEventListener('hashchange', listener);
  return () => window.removeEventListener('hashchange', listener);
}
