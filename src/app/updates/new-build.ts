import { createStore, type Followed } from '../store/external-store.ts';

/** Whether the server has another build than the one that runs here, whose files may be gone. */
export const hasNewBuild = createStore(false);

/** What has to be written before the page may be loaded anew. */
export const beforeReload = new Set<() => Promise<void>>();

/** Somebody who goes to and fro between tabs needs no answer each time. */
const LOOK_EVERY_MS = 60_000;
const PATIENCE_MS = 5000;
/** A page that lacks files so soon after it was loaded will not get them by being loaded once more. */
const JUST_LOADED_MS = 10_000;

let isKept = () => false;

/** Asks the server for its page and compares. */
async function lookForNewBuild(): Promise<void> {
  const script = document.querySelector<HTMLScriptElement>('script[type=module][src]');
  const name = script?.src.split('/').at(-1);
  if (name === undefined) return;
  try {
    const response = await fetch(location.href, {
      cache: 'no-store',
      signal: AbortSignal.timeout(PATIENCE_MS),
    });
    const page = await response.text();
    // Not every answer is the game: a network may put its own page before it.
    if (response.ok && page.includes('id="app"')) hasNewBuild.set(!page.includes(name));
  } catch {
    // Without a line there is no news either.
  }
}

/** Looks for a new build when the player comes back to the tab. */
export function watchForNewBuild(isLasting: Followed<boolean>): void {
  isKept = isLasting.get;
  let lookedAt = performance.now();
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || performance.now() - lookedAt < LOOK_EVERY_MS) return;
    lookedAt = performance.now();
    void lookForNewBuild();
  });
}

/** What the page needs went with its build: true when it is being loaded anew for that, and nothing is lost by it. */
export async function reloadForWant(): Promise<boolean> {
  await lookForNewBuild();
  if (!hasNewBuild.get() || !isKept() || performance.now() < JUST_LOADED_MS) return false;
  await reloadPage();
  return true;
}

/** Loads the page anew at its address, with the run as it stands. */
export async function reloadPage(): Promise<void> {
  await Promise.allSettled(Array.from(beforeReload, (write) => write()));
  location.reload();
}
