import { dequal } from 'dequal';
import { emptyProgress, parseProgress } from '../../platform/progress/progress.ts';
import type { AppServices } from '../../platform/services.ts';
import { diskCopyFailureStore } from '../../platform/store/disk-copy-status.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { isExportedKey } from '../../platform/store/store-keys.ts';
import { requestCopy, toFailure } from './copy-requests.ts';

/** The ID is stored with the progress, so a wiped browser gets a new one and cannot overwrite its old copy. */
const ID_KEY = 'disk-copy';
/** The maximum time by which the copy lags behind the browser. */
const DELAY_MS = 2000;
const RETRY_MS = 10_000;

/** Whether the browser has anything besides settings. */
export async function hasWork(storage: KeyValueStore): Promise<boolean> {
  const keys = (await storage.keys()).filter(isExportedKey);
  return (
    keys.some((key) => key !== 'settings' && key !== 'progress') ||
    !dequal(parseProgress(await storage.read('progress')), emptyProgress)
  );
}

export async function readCopyId(storage: KeyValueStore): Promise<string | null> {
  const id = await storage.read(ID_KEY);
  return typeof id === 'string' ? id : null;
}

/** Mirrors the exported keys to this browser's copy on disk. */
class CopyWriter {
  private readonly storage: KeyValueStore;
  /** The keys that are waiting to be sent, and whether each was removed. */
  private readonly changes = new Map<string, boolean>();
  /** The copy to which this tab has sent every key. An earlier visit may have ended with unsent changes. */
  private completeId: string | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private queue: Promise<unknown> = Promise.resolve();

  constructor({ storage, onStorageChange }: AppServices) {
    this.storage = storage;
    onStorageChange((key, isRemoved) => {
      if (!isExportedKey(key)) return;
      this.changes.set(key, isRemoved);
      this.schedule(DELAY_MS);
    });
    this.schedule(DELAY_MS);
  }

  /** Sends the pending changes. Resolves to whether the copy is up to date. */
  flush(): Promise<boolean> {
    clearTimeout(this.timer);
    this.timer = undefined;
    return this.enqueue(async () => {
      const id = await this.findOrCreateId();
      if (id === null) return true;
      const failure = await this.sendChanges(id).then(() => null, toFailure);
      diskCopyFailureStore.set(failure);
      if (failure !== null) this.schedule(RETRY_MS);
      return failure === null;
    });
  }

  /** Deletes the copy and then calls `clearBrowser`. If the copy cannot be deleted, rejects and keeps both. */
  erase(clearBrowser: () => Promise<void>): Promise<void> {
    return this.enqueue(async () => {
      const id = await readCopyId(this.storage);
      if (id !== null) await requestCopy('DELETE', [id]);
      await clearBrowser();
      this.changes.clear();
      diskCopyFailureStore.set(null);
    });
  }

  private schedule(delayMs: number): void {
    this.timer ??= setTimeout(() => void this.flush(), delayMs);
  }

  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work);
    this.queue = result.catch(() => {});
    return result;
  }

  private async findOrCreateId(): Promise<string | null> {
    const id = await readCopyId(this.storage);
    if (id !== null || !(await hasWork(this.storage))) return id;
    const created = crypto.randomUUID().replaceAll('-', '');
    return String(await this.storage.update(ID_KEY, (current) => current ?? created));
  }

  private async sendChanges(id: string): Promise<void> {
    const isFull = id !== this.completeId;
    if (isFull) {
      for (const key of (await this.storage.keys()).filter(isExportedKey)) this.changes.set(key, false);
      this.completeId = id;
    }
    // A run is archived before it is removed or replaced, and the copy must follow the same order.
    const rank = ([key, isRemoved]: [string, boolean]) => (isRemoved ? 2 : key.startsWith('run:') ? 1 : 0);
    for (const [key] of [...this.changes].sort((a, b) => rank(a) - rank(b))) {
      const isRemoved = this.changes.get(key) === true;
      this.changes.delete(key);
      const status = await this.send(id, key, isRemoved).catch((error: unknown) => {
        if (!this.changes.has(key)) this.changes.set(key, isRemoved);
        throw error;
      });
      // The copy was missing, for example because it was deleted or the data folder has changed.
      if (status === 201 && !isFull) this.completeId = null;
    }
    if (this.completeId === null) await this.sendChanges(id);
  }

  /** An unreadable value also reads as undefined, so only a removal that this tab made deletes a record. */
  private async send(id: string, key: string, isRemoved: boolean): Promise<number | undefined> {
    const value = await this.storage.read(key);
    if (value !== undefined) return (await requestCopy('PUT', [id, key], JSON.stringify(value))).status;
    return isRemoved ? (await requestCopy('DELETE', [id, key])).status : undefined;
  }
}

const writers = new WeakMap<AppServices, CopyWriter>();

/** Returns the tab's writer, which starts on first use. */
export function getCopyWriter(services: AppServices): CopyWriter {
  const writer = writers.get(services) ?? new CopyWriter(services);
  writers.set(services, writer);
  return writer;
}
