import type { DBSchema, IDBPDatabase } from 'idb';
import { openDB } from 'idb';
import { createStore, type ReadableStore, type Store } from './external-store.ts';

/** Computes a new value from the stored one. `undefined` represents a missing or deleted value. */
type Updater = (current: unknown) => unknown;

/**
 * Persistent storage for small JSON values. Storage errors are never thrown: a failed write stays in memory
 * and is retried with the next change. Changes complete in the order in which they are made.
 */
export interface KeyValueStore {
  /** False while browser storage is failing. Unsaved data is then lost when the tab closes. */
  readonly isPersistent: ReadableStore<boolean>;
  /** Set if the store is one of several on this origin. Tabs share changes only within a scope. */
  readonly scope?: string;
  read(key: string): Promise<unknown>;
  write(key: string, value: unknown): Promise<void>;
  /** Updates a value atomically with respect to other tabs, and returns the new value. */
  update(key: string, updater: Updater): Promise<unknown>;
  remove(key: string): Promise<void>;
  keys(): Promise<readonly string[]>;
  /** Retries a failed write. Resolves to false if the key's latest value still exists only in memory. */
  isStored(key: string): Promise<boolean>;
}

/** The IndexedDB database name. */
export const DATABASE_NAME = 'cluster-room';

interface Schema extends DBSchema {
  kept: { key: string; value: unknown };
}

/** One migration per database version. Append new migrations; never edit a released one. */
const migrations: readonly ((database: IDBPDatabase<Schema>) => void)[] = [
  (database) => {
    database.createObjectStore('kept');
  },
];

/** How long to wait for IndexedDB to open. In some browsers, it hangs without reporting an error. */
const TIMEOUT_MS = 5000;
/** Errors that mean another tab or the browser closed the connection. Reconnecting may fix them. */
const CONNECTION_ERRORS: readonly string[] = ['InvalidStateError', 'UnknownError'];

/** Opens the IndexedDB store, falling back to an in-memory store on an error or timeout. */
export async function openKeyValueStore(): Promise<KeyValueStore> {
  const timeout = new Promise<null>((resolve) => setTimeout(() => resolve(null), TIMEOUT_MS));
  const database = await Promise.race([openDatabase(), timeout]).catch(() => null);
  return database === null ? createInMemoryStore() : new IndexedDbStore(database);
}

/** Creates an in-memory store, whose contents are lost when the tab closes. */
export function createInMemoryStore(): KeyValueStore {
  return new IndexedDbStore(null);
}

async function openDatabase(): Promise<IDBPDatabase<Schema>> {
  return openDB<Schema>(DATABASE_NAME, migrations.length, {
    upgrade(database, oldVersion) {
      for (const migrate of migrations.slice(oldVersion)) migrate(database);
    },
    // A newer build in another tab needs to migrate. Close now and reconnect on the next access.
    blocking(_current, _blocked, event) {
      (event.target as IDBDatabase).close();
    },
  });
}

/** A value that could not be stored, with the updates that still need to be applied to the database. */
interface PendingWrite {
  readonly value: unknown;
  readonly steps: readonly Updater[];
}

export class IndexedDbStore implements KeyValueStore {
  readonly isPersistent: Store<boolean>;
  private readonly pendingWrites = new Map<string, PendingWrite>();
  /** Keys that could not be read. They may hold valuable data, so `write` does not overwrite them. */
  private readonly unreadableKeys = new Set<string>();
  private database: IDBPDatabase<Schema> | null;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(database: IDBPDatabase<Schema> | null) {
    this.database = database;
    this.isPersistent = createStore(database !== null);
  }

  async read(key: string): Promise<unknown> {
    const pending = this.pendingWrites.get(key);
    if (pending !== undefined) return structuredClone(pending.value);
    try {
      const value = await this.withDatabase((database) => database.get('kept', key));
      this.unreadableKeys.delete(key);
      return value;
    } catch {
      this.unreadableKeys.add(key);
      this.isPersistent.set(false);
      return undefined;
    }
  }

  write(key: string, value: unknown): Promise<void> {
    return this.enqueue(async () => {
      this.pendingWrites.delete(key);
      if (this.unreadableKeys.has(key)) await this.bufferWrite(key, () => value);
      else
        await this.change(
          key,
          () => value,
          (database) => replaceValue(database, key, value),
        );
    });
  }

  update(key: string, updater: Updater): Promise<unknown> {
    return this.enqueue(() => {
      const steps = [...(this.pendingWrites.get(key)?.steps ?? []), updater];
      return this.change(key, updater, (database) => applyUpdates(database, key, steps));
    });
  }

  async remove(key: string): Promise<void> {
    await this.write(key, undefined);
  }

  async keys(): Promise<readonly string[]> {
    const stored = await this.withDatabase((database) => database.getAllKeys('kept')).catch(() => {
      this.isPersistent.set(false);
      return [];
    });
    const all = new Set(stored);
    for (const [key, { value }] of this.pendingWrites) {
      if (value === undefined) all.delete(key);
      else all.add(key);
    }
    return [...all];
  }

  isStored(key: string): Promise<boolean> {
    return this.enqueue(async () => {
      if (this.pendingWrites.has(key)) await this.retryPendingWrites();
      return !this.pendingWrites.has(key);
    });
  }

  /** Serializes changes so that no pending update is applied twice. */
  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work);
    this.queue = result.catch(() => {});
    return result;
  }

  /** Runs a transaction. If it fails, `updater` is applied in memory and retried later. */
  private async change(
    key: string,
    updater: Updater,
    transaction: (database: IDBPDatabase<Schema>) => Promise<unknown>,
  ): Promise<unknown> {
    try {
      const value = await this.withDatabase(transaction);
      this.pendingWrites.delete(key);
      await this.retryPendingWrites();
      return value;
    } catch {
      return this.bufferWrite(key, updater);
    }
  }

  private async bufferWrite(key: string, updater: Updater): Promise<unknown> {
    const stored = await this.withDatabase((database) => database.get('kept', key)).catch(() => undefined);
    const before = this.pendingWrites.get(key) ?? { value: stored, steps: [] };
    const value = structuredClone(updater(before.value));
    this.pendingWrites.set(key, { value, steps: [...before.steps, updater] });
    this.isPersistent.set(false);
    return value;
  }

  /** Retries the pending writes after a write has succeeded. */
  private async retryPendingWrites(): Promise<void> {
    for (const [key, { steps }] of [...this.pendingWrites]) {
      if (this.unreadableKeys.has(key)) continue;
      const wasStored = this.withDatabase((database) => applyUpdates(database, key, steps)).then(
        () => true,
        () => false,
      );
      if (await wasStored) this.pendingWrites.delete(key);
    }
    this.isPersistent.set(this.pendingWrites.size === 0 && this.unreadableKeys.size === 0);
  }

  private async withDatabase<T>(work: (usable: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
    if (this.database === null) throw new Error('Browser storage is unavailable');
    try {
      return await work(this.database);
    } catch (error) {
      if (!(error instanceof DOMException) || !CONNECTION_ERRORS.includes(error.name)) throw error;
      this.database = await openDatabase();
      return work(this.database);
    }
  }
}

/** Does not read the stored value, which for a saved run costs as much as writing the new one. */
async function replaceValue(database: IDBPDatabase<Schema>, key: string, value: unknown): Promise<void> {
  await (value === undefined ? database.delete('kept', key) : database.put('kept', value, key));
}

async function applyUpdates(
  database: IDBPDatabase<Schema>,
  key: string,
  steps: readonly Updater[],
): Promise<unknown> {
  const { store, done } = database.transaction('kept', 'readwrite');
  const change = async () => {
    const after = steps.reduce((current, updater) => updater(current), (await store.get(key)) as unknown);
    await (after === undefined ? store.delete(key) : store.put(after, key));
    return after;
  };
  // Only the transaction reports a full disk, so wait for it as well as the request.
  const [after] = await Promise.all([change(), done]);
  return after;
}
