import type { DBSchema, IDBPDatabase } from 'idb';
import { openDB } from 'idb';
import { createStore, type Followed, type Store } from './external-store.ts';

/** What becomes of a kept value; nothing stands for `undefined`. */
type Step = (now: unknown) => unknown;

/**
 * Where the game keeps things between visits: small JSON values by name. Nothing here fails: what the browser does not
 * take stays in memory, and is offered to it again with the next change.
 */
export interface Keeper {
  /** False while the browser refuses to read or to write: the game then lives until the tab closes. */
  readonly isLasting: Followed<boolean>;
  /** Set if the store is one of several on this origin. Tabs share changes only within a scope. */
  readonly scope?: string;
  read(key: string): Promise<unknown>;
  write(key: string, value: unknown): Promise<void>;
  /** Changes what is kept at that very moment, so that no other tab comes in between. Returns what is kept now. */
  update(key: string, step: Step): Promise<unknown>;
  remove(key: string): Promise<void>;
  keys(): Promise<readonly string[]>;
}

/** Name of the database in the browser. */
export const DATABASE_NAME = 'cluster-room';

interface Schema extends DBSchema {
  kept: { key: string; value: unknown };
}

/** Steps from each version of the database to the next. Never changed once released; only added to. */
const migrations: readonly ((database: IDBPDatabase<Schema>) => void)[] = [
  (database) => {
    database.createObjectStore('kept');
  },
];

/** Some browsers neither open their store nor say that they will not. */
const PATIENCE_MS = 5000;
/** What a connection says that was closed, by another tab or by the browser itself: a new one may work. */
const LOST_CONNECTION: readonly string[] = ['InvalidStateError', 'UnknownError'];

/** Opens the browser's store, or one in memory when the browser refuses. */
export async function openKeeper(): Promise<Keeper> {
  const patience = new Promise<null>((resolve) => setTimeout(() => resolve(null), PATIENCE_MS));
  const database = await Promise.race([openDatabase(), patience]).catch(() => null);
  return database === null ? memoryKeeper() : new BrowserKeeper(database);
}

/** A store that forgets everything when the tab closes. */
export function memoryKeeper(): Keeper {
  return new BrowserKeeper(null);
}

async function openDatabase(): Promise<IDBPDatabase<Schema>> {
  return openDB<Schema>(DATABASE_NAME, migrations.length, {
    upgrade(database, oldVersion) {
      for (const migrate of migrations.slice(oldVersion)) migrate(database);
    },
    // Another tab with a newer build wants to migrate: give way, the next access opens it anew.
    blocking(_current, _blocked, event) {
      (event.target as IDBDatabase).close();
    },
  });
}

/** A value that the browser has not taken, with the steps that are still to be made to what it has. */
interface Untaken {
  readonly value: unknown;
  readonly steps: readonly Step[];
}

class BrowserKeeper implements Keeper {
  readonly isLasting: Store<boolean>;
  private readonly untaken = new Map<string, Untaken>();
  /** What could not be read may be worth more than what would be written over it. */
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

  /** One change after the other: no step may be made twice. */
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

  /** The browser takes things again: the rest as well? */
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
    if (this.database === null) throw new Error('The browser keeps nothing');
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
  // A full disk is told by the transaction alone.
  const [after] = await Promise.all([change(), done]);
  return after;
}
