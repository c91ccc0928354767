import { deleteDB, openDB } from 'idb';
import { openChannel } from '../store/shared.ts';

/** A pending or granted exclusive lock on a level's run. Requesting a different level releases it. */
interface Hold {
  readonly levelId: string;
  /** Resolves when this tab has acquired the lock. */
  readonly granted: Promise<void>;
  isMine: boolean;
  letGo(): void;
}

/** The message that a waiting tab periodically broadcasts to the other tabs. */
interface Wish {
  readonly levelId: string;
  /** Whether the other tab must release the lock even if it is displaying the run. */
  readonly isUrgent: boolean;
}

/** If the lock is not granted within this time, another tab is assumed to hold it. */
const PATIENCE_MS = 500;
const ASK_EVERY_MS = 1000;

const tabs = openChannel('cluster-room:wanted');
let hold: Hold | null = null;
let isUrgent = false;

/** Requests the lock. Resolves to false if another tab holds it; `waitForRunLock` continues the wait. */
export async function holdRun(levelId: string): Promise<boolean> {
  const wish = wishFor(levelId);
  await Promise.race([wish.granted, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))]);
  return wish.isMine;
}

/** Resolves when this tab acquires the lock, after any other holder closes or releases it. */
export function runIsOurs(levelId: string): Promise<void> {
  return wishFor(levelId).granted;
}

/** Forces the tab that holds the lock to release it, and resolves when this tab has acquired it. */
export async function takeRun(levelId: string): Promise<void> {
  const wish = wishFor(levelId);
  if (wish.isMine) return;
  isUrgent = true;
  ask(levelId);
  await wish.granted;
}

/** Whether this tab holds the lock on the level's run. */
export function hasRun(levelId: string): boolean {
  return hold?.isMine === true && hold.levelId === levelId;
}

/** Releases this tab's lock, or cancels its pending request. */
export function letGoOfRun(): void {
  hold?.letGo();
  hold = null;
}

/** Calls `listener` when another tab requests the lock that this tab holds. */
export function onRunWanted(listener: (wish: Wish) => void): void {
  tabs?.addEventListener('message', ({ data }: MessageEvent<Wish>) => {
    if (hasRun(data.levelId)) listener(data);
  });
}

function wishFor(levelId: string): Hold {
  if (hold?.levelId !== levelId) {
    letGoOfRun();
    isUrgent = false;
    hold = begin(levelId);
  }
  return hold;
}

function ask(levelId: string): void {
  tabs?.postMessage({ levelId, isUrgent } satisfies Wish);
}

function begin(levelId: string): Hold {
  let isWanted = true;
  let unlock = () => {};
  const asking = setInterval(() => ask(levelId), ASK_EVERY_MS);
  ask(levelId);
  const wish: Hold = {
    levelId,
    isMine: false,
    // A browser that denies locks also denies storage, so its tabs share no data and need no lock.
    granted: lockForPlayer(`cluster-room:${levelId}`).then(
      (release) => settle(release),
      () => settle(() => {}),
    ),
    letGo() {
      isWanted = false;
      clearInterval(asking);
      unlock();
    },
  };
  const settle = (release: () => void) => {
    clearInterval(asking);
    unlock = release;
    if (isWanted) wish.isMine = true;
    else release();
  };
  return wish;
}

/**
 * Acquires a lock. A hidden tab that had to wait releases it and retries when it becomes visible, so that it
 * does not take the run from a tab that is only reloading.
 */
async function lockForPlayer(name: string): Promise<() => void> {
  const lock = 'locks' in navigator ? webLock : databaseLock;
  for (;;) {
    const askedAt = performance.now();
    const release = await lock(name);
    if (!document.hidden || performance.now() - askedAt < PATIENCE_MS) return release;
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
    let isRaised = false;
    try {
      const database = await openDB(name, Date.now(), {
        upgrade() {
          isRaised = true;
        },
      });
      if (isRaised) return () => database.close();
      // Another tab requested the same version in the same millisecond and won.
      database.close();
    } catch (problem) {
      if (!(problem instanceof DOMException) || problem.name !== 'VersionError') throw problem;
      // The system clock was set back. Deleting the database also waits for other connections to close.
      await deleteDB(name);
    }
  }
}
