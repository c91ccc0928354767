/** The files of the first screens and of the room come first. */
const AFTER_MS = 5000;

/**
 * Has the browser keep the game, so that from the next visit on it starts without a network. Browsers allow that over https
 * and on the machine itself; elsewhere nothing happens. New builds need no care: the page comes from the server whenever that
 * answers, and never changes while it is open.
 */
export function keepForOffline(): void {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return;
  // What cannot be kept now is tried again at the next visit.
  setTimeout(() => navigator.serviceWorker.register('./offline-worker.js').catch(() => {}), AFTER_MS);
}
