import { deleteDB, openDB } from 'idb';
import { openBroadcastChannel } from '../platform/store/cross-tab-store.ts';
import { LOCK_TIMEOUT_MS, type LockHost, type LockRequest } from './run-locks.ts';

/** Connects to the locks and messages that the tabs of this origin share. */
export function createBrowserLockHost(): LockHost {
  const tabs = openBroadcastChannel('cluster-room:wanted');
  return {
    // A browser that denies locks also denies storage, so its tabs share no data and need no lock.
    lock: (key) => acquireForegroundLock(`cluster-room:${key}`).catch(() => () => {}),
    broadcast: (request) => tabs?.postMessage(request),
    onRequest: (listener) =>
      tabs?.addEventListener('message', ({ data }: MessageEvent<LockRequest>) => listener(data)),
  };
}

/**
 * Acquires a lock. A hidden tab that had to wait releases it and retries when it becomes visible, so that it
 * does not take the run from a tab that is only reloading.
 */
async function acquireForegroundLock(name: string): Promise<() => void> {
  const lock = 'locks' in navigator ? webLock : databaseLock;
  for (;;) {
    const requestedAt = performance.now();
    const release = await lock(name);
    if (!document.hidden || performance.now() - requestedAt < LOCK_TIMEOUT_MS) return release;
    release();
    await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
  }
}

/** Acquires a Web Lock and resolves to its release function. Closing the tab also releases it. */
function webLock(name: string): Promise<() => void> {
  return new Promise((resolve, reject) => {
    const held = () => new Promise<void>((release) => resolve(release));
    navigator.locks.request(name, held).catch(reject);
  });
}

/**
 * Emulates a lock over plain HTTP, where Web Locks are unavailable. An IndexedDB version upgrade blocks until
 * all other connections close, which also happens when a tab crashes.
 */
async function databaseLock(name: string): Promise<() => void> {
  for (;;) {
    let wasUpgraded = false;
    try {
      const database = await openDB(name, Date.now(), {
        upgrade() {
          wasUpgraded = true;
        },
      });
      if (wasUpgraded) return () => database.close();
      // Another tab requested the same version in the same millisecond and won.
      database.close();
    } catch (error) {
      if (!(error instanceof DOMException) || error.name !== 'VersionError') throw error;
      // The system clock was set back. Deleting the database also waits for other connections to close.
      await deleteDB(name);
    }
  }
}
