import { readLmsPackage } from '../routes/page-host.ts';
import { createStore } from '../store/external-store.ts';

/** Whether the whole game has been cached, so that it starts without a connection. */
export const offlineReadyStore = createStore(false);

/** The delay before the service worker is registered, so that the screens and rack room download first. */
const REGISTER_DELAY_MS = 5000;

/**
 * Registers the service worker that caches the game for offline use. This works only over HTTPS or on
 * localhost. Updates need no special handling: the page is fetched from the server whenever it is reachable,
 * and an open page is never replaced. A SCORM package has no service worker.
 */
export function registerOfflineWorker(): void {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator) || readLmsPackage() !== null) return;
  // The worker becomes active only after it has cached every file.
  navigator.serviceWorker.ready.then(
    () => offlineReadyStore.set(true),
    () => {},
  );
  // A failed registration is retried on the next visit.
  setTimeout(
    () => navigator.serviceWorker.register('./offline-worker.js').catch(() => {}),
    REGISTER_DELAY_MS,
  );
}
