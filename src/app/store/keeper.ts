import type { DBSchema, IDBPDatabase } from 'idb';
import { openDB } from 'idb';
import { createStore, type Followed, type Store } from './external-store.ts';

/** Computes a new value from the stored one. `undefined` represents a missing or deleted value. */
type Step = (now: unknown) => unknown;

/**
 * Persistent storage for small JSON values. Storage errors are never thrown: a failed write stays in memory
 * and is retried with the next change.
 */
export interface Keeper {
  /** False while browser storage is failing. Unsaved data is then lost when the tab closes. */
  readonly isLasting: Followed<boolean>;
  /** Set if the store is one of several on this origin. Tabs share changes only within a scope. */
  readonly scope?: string;
  read(key: string): Promise<unknown>;
  write(key: string, value: unknown): Promise<void>;
  /** Updates a value atomically with respect to other tabs, and returns the new value. */
  update(key: string, step: Step): Promise<unknown>;
  remove(key: string): Promise<void>;
  keys(): Promise<readonly string[]>;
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

/** In some browsers, opening IndexedDB hangs without reporting an error. */
const PATIENCE_MS = 5000;
/** Errors that mean another tab or the browser closed the connection. Reconnecting may fix them. */
const LOST_CONNECTION: readonly string[] = ['InvalidStateError', 'UnknownError'];

/** Opens the IndexedDB store, falling back to an in-memory store on an error or timeout. */
export async function openKeeper(): Promise<Keeper> {
  const patience = new Promise<null>((resolve) => setTimeout(() => resolve(null), PATIENCE_MS));
  const database = await Promise.race([openDatabase(), patience]).catch(() => null);
  return database === null ? memoryKeeper() : new BrowserKeeper(database);
}

/** Creates an in-memory store, whose contents are lost when the tab closes. */
export function memoryKeeper(): Keeper {
  return new BrowserKeeper(null);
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
interface Untaken {
  readonly value: unknown;
  readonly steps: readonly Step[];
}

class BrowserKeeper implements Keeper {
  readonly isLasting: Store<boolean>;
  private readonly untaken = new Map<string, Untaken>();
  /** Keys that could not be read. They may hold valuable data, so `write` does not overwrite them. */
  private readonly unread = new Set<string>();
  private database: IDBPDatabase<Schema> | null;
  private last: Promise<unknown> = Promise.resolve();

  constructor(database: IDBPDatabase<Schema> | null) {
    this.database = database;
    this.isLasting = createStore(database !== null);
  }

  async read(key: string): Promise<unknown> {
    const own = this.untaken.get(key);
    if (own !== undefined) return structuredClone(own.value);
    try {
      const value = await this.use((database) => database.get('kept', key));
      this.unread.delete(key);
      return value;
    } catch {
      this.unread.add(key);
      this.isLasting.set(false);
      return undefined;
    }
  }

  write(key: string, value: unknown): Promise<void> {
    return this.inTurn(async () => {
      this.untaken.delete(key);
      if (this.unread.has(key)) await this.keepHere(key, () => value);
      else await this.change(key, () => value);
    });
  }

  update(key: string, step: Step): Promise<unknown> {
    return this.inTurn(() => this.change(key, step));
  }

  async remove(key: string): Promise<void> {
    await this.write(key, undefined);
  }

  async keys(): Promise<readonly string[]> {
    const taken = await this.use((database) => database.getAllKeys('kept')).catch(() => {
      this.isLasting.set(false);
      return [];
    });
    const all = new Set(taken);
    for (const [key, { value }] of this.untaken) {
      if (value === undefined) all.delete(key);
      else all.add(key);
    }
    return [...all];
  }

  /** Serializes changes so that no pending update is applied twice. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.last.then(work);
    this.last = result.catch(() => {});
    return result;
  }

  private async change(key: string, step: Step): Promise<unknown> {
    const steps = [...(this.untaken.get(key)?.steps ?? []), step];
    try {
      const value = await this.use((database) => changeIn(database, key, steps));
      this.untaken.delete(key);
      await this.offerAgain();
      return value;
    } catch {
      return this.keepHere(key, step);
    }
  }

  private async keepHere(key: string, step: Step): Promise<unknown> {
    const taken = await this.use((database) => database.get('kept', key)).catch(() => undefined);
    const before = this.untaken.get(key) ?? { value: taken, steps: [] };
    const value = structuredClone(step(before.value));
    this.untaken.set(key, { value, steps: [...before.steps, step] });
    this.isLasting.set(false);
    return value;
  }

  /** Retries the pending writes after a write has succeeded. */
  private async offerAgain(): Promise<void> {
    for (const [key, { steps }] of [...this.untaken]) {
      if (this.unread.has(key)) continue;
      const isTaken = this.use((database) => changeIn(database, key, steps)).then(
        () => true,
        () => false,
      );
      if (await isTaken) this.untaken.delete(key);
    }
    this.isLasting.set(this.untaken.size === 0 && this.unread.size === 0);
  }

  private async use<T>(work: (usable: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
    if (this.database === null) throw new Error('Browser storage is unavailable');
    try {
      return await work(this.database);
    } catch (problem) {
      if (!(problem instanceof DOMException) || !LOST_CONNECTION.includes(problem.name)) throw problem;
      this.database = await openDatabase();
      return work(this.database);
    }
  }
}

async function changeIn(
  database: IDBPDatabase<Schema>,
  key: string,
  steps: readonly Step[],
): Promise<unknown> {
  const { store, done } = database.transaction('kept', 'readwrite');
  const change = async () => {
    const after = steps.reduce((now, step) => step(now), (await store.get(key)) as unknown);
    await (after === undefined ? store.delete(key) : store.put(after, key));
    return after;
  };
  // Only the transaction reports a full disk, so wait for it as well as the request.
  const [after] = await Promise.all([change(), done]);
  return after;
}
