import { deleteDB, openDB } from 'idb';
import { openBroadcastChannel } from '../platform/store/cross-tab-store.ts';

/** A pending or granted exclusive lock on a level's run. Requesting a different level releases it. */
interface RunLock {
  readonly levelId: string;
  /** Resolves when this tab has acquired the lock. */
  readonly granted: Promise<void>;
  isMine: boolean;
  release(): void;
}

/** The message that a waiting tab periodically broadcasts to the other tabs. */
interface LockRequest {
  readonly levelId: string;
  /** Whether the other tab must release the lock even if it is displaying the run. */
  readonly isUrgent: boolean;
}

/** If the lock is not granted within this time, another tab is assumed to hold it. */
const TIMEOUT_MS = 500;
const REQUEST_INTERVAL_MS = 1000;

const tabs = openBroadcastChannel('cluster-room:wanted');
let currentLock: RunLock | null = null;
let isUrgent = false;

/** Requests the lock. Resolves to false if another tab holds it; `waitForRunLock` continues the wait. */
export async function acquireRunLock(levelId: string): Promise<boolean> {
  const request = getOrRequestLock(levelId);
  await Promise.race([request.granted, new Promise((resolve) => setTimeout(resolve, TIMEOUT_MS))]);
  return request.isMine;
}

/** Resolves when this tab acquires the lock, after any other holder closes or releases it. */
export function waitForRunLock(levelId: string): Promise<void> {
  return getOrRequestLock(levelId).granted;
}

/** Forces the tab that holds the lock to release it, and resolves when this tab has acquired it. */
export async function forceAcquireRunLock(levelId: string): Promise<void> {
  const request = getOrRequestLock(levelId);
  if (request.isMine) return;
  isUrgent = true;
  broadcastRequest(levelId);
  await request.granted;
}

/** Whether this tab holds the lock on the level's run. */
export function holdsRunLock(levelId: string): boolean {
  return currentLock?.isMine === true && currentLock.levelId === levelId;
}

/** Releases this tab's lock, or cancels its pending request. */
export function releaseRunLock(): void {
  currentLock?.release();
  currentLock = null;
}

/** Calls `listener` when another tab requests the lock that this tab holds. */
export function onRunLockRequested(listener: (request: LockRequest) => void): void {
  tabs?.addEventListener('message', ({ data }: MessageEvent<LockRequest>) => {
    if (holdsRunLock(data.levelId)) listener(data);
  });
}

function getOrRequestLock(levelId: string): RunLock {
  if (currentLock?.levelId !== levelId) {
    releaseRunLock();
    isUrgent = false;
    currentLock = requestLock(levelId);
  }
  return currentLock;
}

function broadcastRequest(levelId: string): void {
  tabs?.postMessage({ levelId, isUrgent } satisfies LockRequest);
}

function requestLock(levelId: string): RunLock {
  let isWanted = true;
  let unlock = () => {};
  const requestTimer = setInterval(() => broadcastRequest(levelId), REQUEST_INTERVAL_MS);
  broadcastRequest(levelId);
  const request: RunLock = {
    levelId,
    isMine: false,
    // A browser that denies locks also denies storage, so its tabs share no data and need no lock.
    granted: acquireForegroundLock(`cluster-room:${levelId}`).then(
      (release) => onGranted(release),
      () => onGranted(() => {}),
    ),
    release() {
      isWanted = false;
      clearInterval(requestTimer);
      unlock();
    },
  };
  const onGranted = (release: () => void) => {
    clearInterval(requestTimer);
    unlock = release;
    if (isWanted) request.isMine = true;
    else release();
  };
  return request;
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
    if (!document.hidden || performance.now() - requestedAt < TIMEOUT_MS) return release;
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
