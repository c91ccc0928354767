/** If a lock is not granted within this time, another tab is assumed to hold it. */
export const LOCK_TIMEOUT_MS = 500;
const REQUEST_INTERVAL_MS = 1000;

/** The message that a waiting tab periodically broadcasts. Tabs that run an earlier build read it too. */
export interface LockRequest {
  /** The run's key. */
  readonly levelId: string;
  /** Whether the other tab must release the lock even if it is displaying the run. */
  readonly isUrgent: boolean;
}

export interface LockHost {
  /** Waits for an exclusive lock, and resolves to the function that releases it. */
  lock(key: string): Promise<() => void>;
  broadcast(request: LockRequest): void;
  onRequest(listener: (request: LockRequest) => void): void;
}

/** The host for an actor whose modes take no locks. */
export const noLocks: LockHost = { lock: async () => () => {}, broadcast: () => {}, onRequest: () => {} };

interface Lock {
  readonly key: string;
  /** Whether the run's latest save has reached the storage that the tabs share. */
  readonly isStored: () => Promise<boolean>;
  readonly granted: Promise<void>;
  readonly isHeld: () => boolean;
  insist(): void;
  release(): void;
}

/**
 * A tab's locks on runs. The tab works with one lock at a time. It also retains the lock on any run whose
 * latest save exists only in its memory, because another tab would continue from an older save.
 */
export class RunLocks {
  private readonly host: LockHost;
  private readonly locks = new Map<string, Lock>();
  private current: Lock | null = null;
  private listener = (_isUrgent: boolean) => {};

  constructor(host: LockHost) {
    this.host = host;
    host.onRequest((request) => void this.handleRequest(request));
  }

  /** Calls `listener` when another tab asks for the current lock and the run can be handed over. */
  onWanted(listener: (isUrgent: boolean) => void): void {
    this.listener = listener;
  }

  /** Makes this the current lock, and resolves when the tab holds it. */
  acquire(key: string, isStored: Lock['isStored']): Promise<void> {
    if (this.current?.key !== key) void this.release();
    this.current = this.locks.get(key) ?? requestLock(this.host, key, isStored);
    this.locks.set(key, this.current);
    return this.current.granted;
  }

  /** Asks the tab that holds the current lock to release it even if it is displaying the run. */
  insist(): void {
    this.current?.insist();
  }

  /** Withdraws the current request, unless it has been granted. */
  cancel(): void {
    if (this.current?.isHeld() === false) void this.release();
  }

  async release(): Promise<void> {
    const lock = this.current;
    this.current = null;
    if (lock !== null) await this.releaseIfStored(lock);
  }

  private async releaseIfStored(lock: Lock): Promise<void> {
    if (lock.isHeld() && !(await lock.isStored())) return;
    if (lock === this.current || lock !== this.locks.get(lock.key)) return;
    this.locks.delete(lock.key);
    lock.release();
  }

  private async handleRequest({ levelId, isUrgent }: LockRequest): Promise<void> {
    const lock = this.locks.get(levelId);
    if (lock === undefined || !lock.isHeld()) return;
    if (lock !== this.current) await this.releaseIfStored(lock);
    else if ((await lock.isStored()) && lock === this.current) this.listener(isUrgent);
  }
}

function requestLock(host: LockHost, key: string, isStored: Lock['isStored']): Lock {
  let isWanted = true;
  let isUrgent = false;
  let unlock: (() => void) | null = null;
  const broadcast = () => host.broadcast({ levelId: key, isUrgent });
  const timer = setInterval(broadcast, REQUEST_INTERVAL_MS);
  broadcast();
  return {
    key,
    isStored,
    granted: host.lock(key).then((release) => {
      clearInterval(timer);
      if (isWanted) unlock = release;
      else release();
    }),
    isHeld: () => unlock !== null,
    insist() {
      isUrgent = true;
      if (unlock === null) broadcast();
    },
    release() {
      isWanted = false;
      clearInterval(timer);
      unlock?.();
    },
  };
}
