import { getLevelStorageKey } from '#classroom';
import { type AnyClass, listClassIds } from '../classes/class-kinds.ts';
import { loadActivities } from '../course/course-record.ts';
import { yieldIfBusy } from '../event-loop.ts';
import type { ClassStore } from '../store/class-store.ts';
import { type SqlRow, selectRows } from '../store/database.ts';
import { ARCHIVE_TABLES, ARCHIVED_CLASS_TABLES, type ArchiveRows } from './archive-records.ts';

const changeJson = (text: unknown, change: object): string =>
  JSON.stringify({ ...JSON.parse(String(text)), ...change });

/** Removes credentials, and references to anything outside the archive. */
const REDACTIONS: Partial<Record<string, (row: SqlRow) => SqlRow>> = {
  classes: ({ pin: _, settings, ...row }) => ({
    ...row,
    settings: changeJson(settings, { owner: undefined, parent: undefined }),
  }),
  seats: ({ token: _token, asks: _asks, code_salt: _salt, ...row }) => row,
  exams: ({ settings, ...row }) => ({ ...row, settings: changeJson(settings, { password: '' }) }),
};

/** Collects everything that is stored for a course, class or exam session. */
export async function exportRecords(store: ClassStore, root: AnyClass): Promise<ArchiveRows> {
  const ids = listClassIds(root);
  const labs = (await loadActivities(store, root)).filter((one) => one.kind === 'lab');
  // Trainees can keep working, so all tables are read as of one point in time.
  const snapshot = store.database.snapshot([
    selectRows('classes', 'id', [root.id]),
    selectRows('classes', 'id', root.kind === 'course' ? root.activities : []),
    selectRows('levels', 'hash', labs.map(getLevelStorageKey)),
    selectRows('seats', 'class', ids),
    ...ARCHIVED_CLASS_TABLES.filter((table) => table !== 'seats').map((table) =>
      selectRows(table, 'class', ids),
    ),
  ]);
  const tables = new Map<string, SqlRow[]>(ARCHIVE_TABLES.map((table) => [table, []]));
  const seats = new Set<unknown>();
  for await (const [table, row] of snapshot) {
    if (table === 'seats') seats.add(row['id']);
    // Omit the rows of deleted seats, and the links from a single activity to its course's trainees.
    if ([row['seat'], row['trainee']].every((id) => id == null || seats.has(id)))
      tables.get(table)?.push(REDACTIONS[table]?.(row) ?? row);
    await yieldIfBusy();
  }
  return Object.fromEntries(tables);
}
