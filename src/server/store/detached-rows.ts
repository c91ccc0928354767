import { setTimeout } from 'node:timers/promises';
import { newId } from '../secrets.ts';
import { type Database, type Queries, selectRows, untyped } from './database.ts';
import { hideNextSeat, selectRemovedRows } from './removed-rows.ts';
import { CLASS_TABLES } from './tables.ts';

const FACT_PREFIX = 'detached:';
/** If the holder of a lease writes nothing for this long, any server can delete the rows. */
const LEASE_MS = 30_000;
const POLL_MS = 100;

interface Scope {
  readonly classIds: readonly string[];
  /** The key prefixes of removed rows. */
  readonly prefixes: readonly string[];
  /** The key prefix of a removed activity. Its seats get this prefix instead of being deleted. */
  readonly removedAs?: string;
}

interface Lease extends Scope {
  /** Changes with every write, so that a former holder cannot renew the lease. */
  readonly nonce: string;
  /** In wall-clock ms. */
  readonly until: number;
}

interface LeaseRow {
  readonly name: string;
  readonly value: string;
}

class LeaseLostError extends Error {}

const serializeLease = (scope: Scope): string =>
  JSON.stringify({ ...scope, nonce: newId(), until: Date.now() + LEASE_MS } satisfies Lease);

const parseLease = ({ value }: LeaseRow): Lease => JSON.parse(value);

async function listAbsentClasses(db: Queries, ids: readonly string[]): Promise<readonly string[]> {
  if (ids.length === 0) return [];
  const existing = await db.selectFrom('classes').select('id').where('id', 'in', ids).execute();
  return ids.filter((id) => !existing.some((one) => one.id === id));
}

/**
 * The rows of classes that are being loaded, deleted, removed or restored. A class exists only while it has a row
 * in `classes`, so one short transaction adds or removes it, however many other rows it has. Those are changed in
 * small steps, under a lease in `facts` that lets any server clean up after an interruption.
 */
export class DetachedRows {
  private readonly database: Database;
  private row: LeaseRow;

  private constructor(database: Database, row: LeaseRow) {
    this.database = database;
    this.row = row;
  }

  /** Takes a lease on rows. Returns null if there already is one with this ID. */
  static async lease(
    database: Database,
    id: string,
    scope: Scope,
    db = database.queries,
  ): Promise<DetachedRows | null> {
    const row = await db
      .insertInto('facts')
      .values({ name: FACT_PREFIX + id, value: serializeLease(scope) })
      .onConflict((conflict) => conflict.doNothing())
      .returningAll()
      .executeTakeFirst();
    return row === undefined ? null : new DetachedRows(database, row);
  }

  /** Takes the only lease on the seats of an activity that is being removed or restored. See `lease`. */
  static leaseActivity(database: Database, id: string, removedAs: string, db = database.queries) {
    return DetachedRows.lease(database, id, { classIds: [id], prefixes: [], removedAs }, db);
  }

  /** Discards the rows whose lease has expired, optionally only for one class. Returns whether it found a lease. */
  static async cleanUp(database: Database, classId?: string): Promise<boolean> {
    const all = await database.queries
      .selectFrom('facts')
      .selectAll()
      .where('name', 'like', `${FACT_PREFIX}%`)
      .execute();
    const rows = all.filter((row) => classId === undefined || parseLease(row).classIds.includes(classId));
    for (const row of rows)
      if (parseLease(row).until < Date.now()) await new DetachedRows(database, row).discard();
    return rows.length > 0;
  }

  /** Waits until there are no detached rows, or none of one class. */
  static async waitUntilGone(database: Database, classId?: string): Promise<void> {
    while (await DetachedRows.cleanUp(database, classId)) await setTimeout(POLL_MS);
  }

  /** Runs a short transaction that also renews the lease. Throws if another task has taken the lease over. */
  async write<T>(work: (db: Queries) => Promise<T>): Promise<T> {
    const { name, value } = this.row;
    const renewed = serializeLease(parseLease(this.row));
    const result = await this.database.queries.transaction().execute(async (db) => {
      const { numUpdatedRows } = await db
        .updateTable('facts')
        .set({ value: renewed })
        .where((eb) => eb.and({ name, value }))
        .executeTakeFirstOrThrow();
      if (numUpdatedRows === 0n) throw new LeaseLostError('The task was interrupted for too long');
      return work(db);
    });
    this.row = { name, value: renewed };
    return result;
  }

  /** Runs a step in one transaction after another, until it returns false. */
  async repeat(step: (db: Queries) => Promise<boolean>): Promise<void> {
    while (await this.write(step));
  }

  /** Runs the last transaction, which gives up the lease. */
  finish<T>(work: (db: Queries) => Promise<T>): Promise<T> {
    return this.write(async (db) => {
      await db.deleteFrom('facts').where('name', '=', this.row.name).execute();
      return work(db);
    });
  }

  /**
   * Deletes the rows, except for those of a class that exists or can be restored. A task that takes over the lease
   * completes this.
   */
  async discard(): Promise<void> {
    const { classIds, prefixes, removedAs } = parseLease(this.row);
    try {
      const absent = await this.write((db) => listAbsentClasses(db, classIds));
      if (removedAs !== undefined)
        for (const id of absent) await this.repeat((db) => hideNextSeat(db, removedAs, id));
      const ofClasses =
        absent.length > 0 ? CLASS_TABLES.map((table) => selectRows(table, 'class', absent)) : [];
      for (const selection of [...ofClasses, ...prefixes.flatMap(selectRemovedRows)])
        for await (const part of this.database.split(selection))
          await this.write((db) => untyped(db).deleteFrom<string>(selection.table).where(part).execute());
      await this.finish(async () => {});
    } catch (error) {
      if (!(error instanceof LeaseLostError)) throw error;
    }
  }
}
