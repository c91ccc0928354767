import type { AnyClass } from '../class-kinds.ts';
import { insertDraft } from '../new-class.ts';
import { newVerificationCode } from '../secrets.ts';
import type { ClassStore } from '../store/class-store.ts';
import { type Database, inBatches, type Queries, type SqlRow, untyped } from '../store/database.ts';
import { CLASS_TABLES } from '../store/tables.ts';
import { type ArchiveRows, damagedArchiveError, requireValid } from './archive-records.ts';
import type { RelocatedArchive } from './relocate-rows.ts';

const MAX_ID_LENGTH = 64;
/** The codes with which SQLite and PostgreSQL reject a row, such as a duplicate. */
const INVALID_ROW_PATTERN = /^(?:SQLITE_CONSTRAINT|2[23]\w{3}$)/;

export interface StoredArchive {
  readonly root: AnyClass;
  /** False if the archive had already been loaded, in which case nothing was changed. */
  readonly isNew: boolean;
}

/** Stores an archive in one transaction, with new PINs and with admission locked. */
export async function storeArchive(
  store: ClassStore,
  { classes, tables }: RelocatedArchive,
): Promise<StoredArchive> {
  await checkColumns(store.database, tables);
  const storeAll = async (db: Queries): Promise<StoredArchive> => {
    await rejectExistingIds(db, tables, classes);
    const { record: root, isNew } = await addClass(store, db, classes[0]);
    if (!isNew) return { root, isNew };
    for (const activity of classes.slice(1)) await addClass(store, db, activity, root);
    const rows = { ...tables, exam_results: await withUnusedCodes(db, tables.exam_results ?? []) };
    for (const table of CLASS_TABLES)
      for (const batch of inBatches(rows[table] ?? []))
        await untyped(db).insertInto<string>(table).values(batch).execute();
    for (const level of tables.levels ?? [])
      await untyped(db)
        .insertInto('levels')
        .values(level)
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    return { root: { ...root, isLocked: true }, isNew };
  };
  return store.db
    .transaction()
    .execute(storeAll)
    .catch((error: NodeJS.ErrnoException) => {
      throw INVALID_ROW_PATTERN.test(error.code ?? '') ? damagedArchiveError() : error;
    });
}

async function addClass(
  store: ClassStore,
  db: Queries,
  archived: RelocatedArchive['classes'][number] | undefined,
  course?: AnyClass,
) {
  requireValid(archived !== undefined);
  const { id, pin: _, created, isLocked, ...own } = archived.definition;
  const definition = course ? { ...own, parent: { courseId: course.id, coursePin: course.pin } } : own;
  const added = await insertDraft(store, db, { id, created, definition });
  const columns = { orders: archived.orders, locked: Number(course === undefined || isLocked === true) };
  if (added.isNew) await db.updateTable('classes').set(columns).where('id', '=', id).execute();
  return added;
}

/** Checks each value against its column. SQLite would store a value of any type. */
async function checkColumns({ queries, schema }: Database, tables: ArchiveRows): Promise<void> {
  const existing = await queries.introspection.getTables();
  for (const [table, rows] of Object.entries(tables)) {
    const columns = existing.find((one) => one.name === table && (one.schema ?? null) === schema)?.columns;
    const types = new Map(
      columns?.map(({ name, dataType }) => [name, /text/i.test(dataType) ? 'string' : 'number']),
    );
    for (const row of rows)
      for (const [column, value] of Object.entries(row))
        requireValid(types.has(column) && (value === null || typeof value === types.get(column)));
  }
}

/** Rejects an archive in which any column names a class or seat that is not its own. */
async function rejectExistingIds(db: Queries, tables: ArchiveRows, classes: RelocatedArchive['classes']) {
  const values = new Set(Object.values(tables).flatMap((rows) => rows.flatMap(Object.values)));
  for (const { definition } of classes) values.delete(definition.id);
  const candidates = [...values].filter((one) => typeof one === 'string' && one.length <= MAX_ID_LENGTH);
  for (const table of ['classes', 'seats'] as const)
    for (const batch of inBatches(candidates))
      requireValid((await db.selectFrom(table).select('id').where('id', 'in', batch).execute()).length === 0);
}

/** Keeps each verification code that is free on this server, so that printed certificates stay valid. */
async function withUnusedCodes(db: Queries, results: readonly SqlRow[]): Promise<readonly SqlRow[]> {
  const taken = new Set<unknown>();
  for (const batch of inBatches(results.map(({ code }) => String(code))))
    for (const { code } of await db
      .selectFrom('exam_results')
      .select('code')
      .where('code', 'in', batch)
      .execute())
      taken.add(code);
  return results.map((row) => (taken.has(row['code']) ? { ...row, code: newVerificationCode() } : row));
}
