import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { OWNER_ONLY_MODES } from '../store/data-folder.ts';
import { type Database, untyped } from '../store/database.ts';
import { MIGRATIONS, migrate, readSchemaVersion, requireKnownSchema } from '../store/migrate.ts';
import { StorageError } from '../store/storage-error.ts';
import { isDataTable } from '../store/tables.ts';
import { invalidBackupError, readBackupFile } from './backup-file.ts';
import { existingDataTables } from './create-backup.ts';

/**
 * How many instructor command numbers a restore skips. Browsers may have received commands that were issued
 * after the backup, and would ignore new commands that reused those numbers.
 */
const COMMAND_NUMBER_GAP = 100_000;

/**
 * Restores a backup into an empty SQLite or PostgreSQL database. Never overwrites data.
 *
 * @param folder the data folder that receives the custom content, or null to restore only the database
 */
export async function restoreBackup(database: Database, folder: string | null, file: string): Promise<void> {
  const schema = await validateBackup(file, folder);
  await requireEmpty(database, schema);
  await migrate(database, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name <= schema)));
  try {
    await database.queries.transaction().execute(async (transaction) => {
      for await (const record of readBackupFile(file)) {
        if ('table' in record)
          await untyped(transaction).insertInto(record.table).values(record.row).execute();
        if ('path' in record && folder !== null) writeContent(join(folder, record.path), record.base64);
      }
      await transaction
        .updateTable('classes')
        .set((eb) => ({ orders: eb('orders', '+', COMMAND_NUMBER_GAP) }))
        .execute();
    });
  } catch (error) {
    throw new StorageError(
      `The restore failed (${(error as Error).message}). Check disk space and permissions, then try again.`,
    );
  }
  await migrate(database);
}

/** Checks the whole backup, and that it would overwrite no file. Returns its schema version. */
export async function validateBackup(file: string, folder: string | null): Promise<string> {
  let schema: string | null = null;
  for await (const record of readBackupFile(file)) {
    if ('schema' in record) {
      schema = record.schema;
      requireKnownSchema(schema, 'backup');
    } else if ('path' in record) {
      if (folder === null) continue;
      const path = join(folder, record.path);
      if (existsSync(path) && readFileSync(path, 'base64') !== record.base64)
        throw new StorageError(`${path} differs from the backup. Restore into a new --data folder.`);
    } else if (!isDataTable(record.table)) throw invalidBackupError(file);
  }
  if (schema === null) throw invalidBackupError(file);
  return schema;
}

async function requireEmpty(database: Database, schema: string): Promise<void> {
  const tables = await existingDataTables(database);
  const rows = await Promise.all(
    tables.map((table) => database.queries.selectFrom(table).selectAll().limit(1).execute()),
  );
  if (rows.flat().length > 0 || ((await readSchemaVersion(database)) ?? schema) > schema)
    throw new StorageError(
      'The target database is not empty. Restore into a new --data folder or an empty PostgreSQL database.',
    );
}

function writeContent(path: string, base64: string): void {
  mkdirSync(dirname(path), { recursive: true, mode: OWNER_ONLY_MODES.folder });
  writeFileSync(path, base64, { encoding: 'base64', mode: OWNER_ONLY_MODES.file });
}
