import { createStore, type ReadableStore } from '../store/external-store.ts';

/** Whether the server has a different build. If so, the running build's files may no longer exist. */
export const newBuildAvailableStore = createStore(false);

/** Callbacks that save pending data before the page reloads. */
export const beforeReloadHooks = new Set<() => Promise<void>>();

/** The minimum time between checks, so that frequent tab switching does not send a request each time. */
const CHECK_INTERVAL_MS = 60_000;
const TIMEOUT_MS = 5000;
/** How long after page load automatic reloads are suppressed, because another reload would not help. */
const JUST_LOADED_MS = 10_000;

/** Fetches the page and sets `newBuildAvailableStore` if it no longer references the running entry script. */
async function checkForNewBuild(): Promise<void> {
  const script = document.querySelector<HTMLScriptElement>('script[type=module][src]');
  const name = script?.src.split('/').at(-1);
  if (name === undefined) return;
  try {
    const response = await fetch(location.href, {
      cache: 'no-store',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const page = await response.text();
    // Make sure that the response is the game and not, for example, a captive portal.
    if (response.ok && page.includes('id="app"')) newBuildAvailableStore.set(!page.includes(name));
  } catch {
    // Ignore network errors; the check cannot run offline.
  }
}

/** Checks for a new build when the tab becomes visible again, and when a script cannot be downloaded. */
export function watchForNewBuild(isPersistent: ReadableStore<boolean>): void {
  window.addEventListener('vite:preloadError', () => void reloadIfOutdated(isPersistent));
  let checkedAt = performance.now();
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || performance.now() - checkedAt < CHECK_INTERVAL_MS) return;
    checkedAt = performance.now();
    void checkForNewBuild();
  });
}

/** Reloads the page if a new build exists and no data would be lost. */
async function reloadIfOutdated(isPersistent: ReadableStore<boolean>): Promise<void> {
  await checkForNewBuild();
  if (newBuildAvailableStore.get() && isPersistent.get() && performance.now() >= JUST_LOADED_MS)
    await saveAndReloadPage();
}

/** Saves the current run and reloads the page. */
export async function saveAndReloadPage(): Promise<void> {
  await Promise.allSettled(Array.from(beforeReloadHooks, (write) => write()));
  location.reload();
}
