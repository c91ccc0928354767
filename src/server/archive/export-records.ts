import { getLevelStorageKey } from '#classroom';
import { type AnyClass, listClassIds } from '../class-kinds.ts';
import { loadActivities } from '../course/course-record.ts';
import type { ClassStore } from '../store/class-store.ts';
import { type SqlRow, untyped } from '../store/database.ts';
import { CLASS_TABLES } from '../store/tables.ts';
import {
  type ArchiveRecords,
  type ArchiveRows,
  type ArchiveTable,
  toArchiveRecords,
} from './archive-records.ts';

const changeJson = (text: unknown, change: object): string =>
  JSON.stringify({ ...JSON.parse(String(text)), ...change });

/** Removes credentials, and references to anything outside the archive. */
const REDACTIONS: Partial<Record<ArchiveTable, (row: SqlRow) => SqlRow>> = {
  classes: ({ pin: _, settings, ...row }) => ({
    ...row,
    settings: changeJson(settings, { owner: undefined, parent: undefined }),
  }),
  seats: ({ token: _token, asks: _asks, ...row }) => row,
  exams: ({ settings, ...row }) => ({ ...row, settings: changeJson(settings, { password: '' }) }),
};

/** Collects everything that is stored for a course, class or exam session. */
export async function exportRecords(store: ClassStore, root: AnyClass): Promise<ArchiveRecords> {
  const ids = listClassIds(root);
  const labs = (await loadActivities(store, root)).filter((one) => one.kind === 'lab');
  const tables: ArchiveRows = {};
  const transaction = store.db.transaction();
  // Trainees can keep working, so all tables are read as of one point in time. SQLite always does so.
  const snapshot =
    store.database.schema === null ? transaction : transaction.setIsolationLevel('repeatable read');
  await snapshot.execute(async (db) => {
    const read = async (table: ArchiveTable, column: string, values: readonly string[]) => {
      if (values.length === 0) return [];
      const rows = await untyped(db)
        .selectFrom<string>(table)
        .selectAll()
        .where(column, 'in', values)
        .execute();
      return rows.map(REDACTIONS[table] ?? ((row) => row));
    };
    const activities = ids.filter((id) => id !== root.id);
    tables.classes = [
      ...(await read('classes', 'id', [root.id])),
      ...(await read('classes', 'id', activities)),
    ];
    tables.levels = await read('levels', 'hash', labs.map(getLevelStorageKey));
    for (const table of CLASS_TABLES) tables[table] = await read(table, 'class', ids);
  });
  return toArchiveRecords(withoutOrphans(tables));
}

/** Omits the rows of deleted seats, and the links from a single activity to its course's trainees. */
function withoutOrphans(tables: ArchiveRows): ArchiveRows {
  const seats = new Set(tables.seats?.map(({ id }) => id));
  const isAttached = ({ seat, trainee }: SqlRow) =>
    [seat, trainee].every((id) => id == null || seats.has(id));
  return Object.fromEntries(Object.entries(tables).map(([table, rows]) => [table, rows.filter(isAttached)]));
}
