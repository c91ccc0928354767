import type { Authorship } from '#classroom';
import { newId } from '../secrets.ts';
import type { Database, Queries } from './database.ts';

const LAST_ERASURE = 'lastErasure';

/** Identifies the trainee by ID only, so that storing the request does not store their name. */
export interface ErasureRequest {
  /** The course or standalone class. */
  readonly classId: string;
  readonly trainee: string;
  readonly author: Authorship;
}

/**
 * Marks all existing snapshots, on every server, as holding erased data. Call it within the transaction that
 * deletes the data, so that the mark survives a crash.
 */
export async function markErasure(db: Queries): Promise<void> {
  const value = newId();
  await db
    .insertInto('facts')
    .values({ name: LAST_ERASURE, value })
    .onConflict((conflict) => conflict.column('name').doUpdateSet({ value }))
    .execute();
}

/** Returns the random ID of the last erasure, or null if there has been none. */
export async function readLastErasure(database: Database): Promise<string | null> {
  // An unversioned database can lack the table.
  if (!(await database.tables()).includes('facts')) return null;
  const fact = database.queries.selectFrom('facts').select('value').where('name', '=', LAST_ERASURE);
  return (await fact.executeTakeFirst())?.value ?? null;
}
