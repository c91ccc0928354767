import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { withProductVersion } from '#version';
import { concealPassword } from '../accounts/instructor-accounts.ts';
import type { Database } from '../store/database.ts';
import { BASELINE_MIGRATION_NAME, readSchemaVersion } from '../store/migrate.ts';
import { isDataTable, type Tables } from '../store/tables.ts';
import { BACKED_UP_PATH_PATTERN, type BackupRecord, writeBackupFile } from './backup-file.ts';

export const existingDataTables = async (database: Database): Promise<readonly (keyof Tables)[]> =>
  (await database.tables()).filter(isDataTable);

/**
 * Backs up the database and the data folder's custom content. It changes neither, so the server can keep
 * running.
 *
 * @param isExcluded decides by name which files and folders within the custom content to leave out
 */
export function createBackup(
  database: Database,
  folder: string,
  file: string,
  isExcluded: (name: string) => boolean,
): Promise<void> {
  return writeBackupFile(file, readBackupRecords(database, folder, isExcluded));
}

export async function* readBackupRecords(
  database: Database,
  folder: string,
  isExcluded: (name: string) => boolean,
): AsyncGenerator<BackupRecord> {
  const schema = (await readSchemaVersion(database)) ?? BASELINE_MIGRATION_NAME;
  const tables = (await existingDataTables(database)).map((table) => ({ table }));
  yield withProductVersion({ format: 'cluster-room-backup', version: 1, schema } as const);
  for await (const [table, row] of database.snapshot(tables))
    yield { table, row: table === 'facts' ? await concealPassword(row) : row };
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (BACKED_UP_PATH_PATTERN.test(name)) yield* filesAt(folder, name, isExcluded);
}

function* filesAt(
  folder: string,
  path: string,
  isExcluded: (name: string) => boolean,
): Generator<BackupRecord> {
  const absolute = join(folder, path);
  const stats = statSync(absolute, { throwIfNoEntry: false });
  if (stats?.isFile()) yield { path, base64: readFileSync(absolute, 'base64') };
  if (stats?.isDirectory())
    for (const name of readdirSync(absolute))
      if (!isExcluded(name)) yield* filesAt(folder, `${path}/${name}`, isExcluded);
}
