import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { findRowDamage, isEmpty } from '../store/damage.ts';
import { getDatabaseFile, OWNER_ONLY_MODES } from '../store/data-folder.ts';
import type { Database } from '../store/database.ts';
import { readLastErasure } from '../store/erasures.ts';
import { MIGRATION_TABLE } from '../store/migrate.ts';
import { countOtherServers } from '../store/postgres-listener.ts';
import { DatabaseDamagedError, StorageError } from '../store/storage-error.ts';
import { createBackup, existingDataTables } from './create-backup.ts';
import { restoreBackup, validateBackup } from './restore-backup.ts';
import type { SnapshotFolder } from './snapshot-folder.ts';
import { findPendingErasure, type SnapshotTarget } from './take-snapshot.ts';

/*
 * After every step of a restore, the database is either unchanged, missing, empty or complete. A server reports the
 * first three, so an interrupted restore is simply run again.
 */

/** Returns the newest snapshot that can be read completely, and the errors of any newer ones. */
export async function chooseSnapshot(folder: SnapshotFolder) {
  const skipped: string[] = [];
  for (const snapshot of folder.listGood()) {
    try {
      await validateBackup(snapshot.path, null);
      return { ...snapshot, skipped };
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      skipped.push(error.message);
    }
  }
  const remedy = 'If you have a backup, add its file name after "restore".';
  throw new StorageError([...skipped, `There is no usable snapshot in ${folder.path}.`, remedy].join(' '));
}

/** Moves the SQLite files into the snapshot folder. Returns their new folder, or null if there are none. */
export function setFilesAside(folder: SnapshotFolder): string | null {
  const file = getDatabaseFile(folder.dataFolder);
  // The database goes first, because it could look intact without its write-ahead log.
  const files = [file, `${file}-wal`, `${file}-shm`].filter(existsSync);
  if (files.length === 0) return null;
  const target = folder.getNextPath('replaced', '');
  mkdirSync(target, { mode: OWNER_ONLY_MODES.folder });
  for (const path of files) renameSync(path, join(target, basename(path)));
  return target;
}

async function hasDamagedRows(database: Database): Promise<boolean> {
  const tables = (await existingDataTables(database)).map((table) => ({ table }));
  for await (const [table, row] of database.snapshot(tables))
    if (findRowDamage(table, row) !== null) return true;
  return false;
}

/**
 * Restores a backup or snapshot into an empty or damaged database. Returns the file in which the damaged data has been
 * set aside, or null.
 *
 * @param isSnapshot leaves the custom content in the data folder as it is
 */
export async function replaceDatabase(
  database: Database,
  { folder, isExcluded }: SnapshotTarget,
  file: string,
  isSnapshot: boolean,
): Promise<string | null> {
  if (database.schema !== null && (await countOtherServers(database)) > 0)
    throw new StorageError('A class server is using this database. Stop all servers, and then try again.');
  const wasEmpty = await isEmpty(database);
  if (
    isSnapshot &&
    folder.listRequests().length === 0 &&
    (await findPendingErasure(database, folder)) !== null
  )
    throw new StorageError(
      'These snapshots still contain a trainee who was erased through another server, so nothing was restored. Run the command on that server.',
    );
  let aside: string | null = null;
  if (!wasEmpty && (await hasDamagedRows(database).catch(explainUnreadable(file)))) {
    aside = folder.getNextPath('replaced');
    await createBackup(database, folder.dataFolder, aside, isExcluded);
  } else if (!wasEmpty && isSnapshot)
    throw new StorageError(
      `The database is not damaged, so nothing was restored. To return to a snapshot anyway, add its file name after "restore", and specify a new --data folder or an empty PostgreSQL database. The newest one is ${file}`,
    );
  if (aside !== null || (wasEmpty && folder.hasEntries())) await dropTables(database);
  await restoreBackup(database, isSnapshot ? null : folder.dataFolder, file);
  // The backup's last erasure is no reason to delete what has just been set aside.
  const erasure = await readLastErasure(database);
  if (erasure !== null && !folder.hasErasure(erasure)) folder.addErasure(erasure);
  return aside;
}

const explainUnreadable = (file: string) => (error: unknown) => {
  if (!(error instanceof DatabaseDamagedError)) throw error;
  throw new StorageError(
    `The damaged data cannot be copied, so it was left as it is. Create an empty database, and restore ${file} into it.`,
  );
};

/** The backup can have an earlier schema than the database. */
async function dropTables(database: Database): Promise<void> {
  const tables = [...(await existingDataTables(database)), MIGRATION_TABLE];
  await database.queries.transaction().execute(async ({ schema }) => {
    for (const table of tables) await schema.dropTable(table).ifExists().execute();
  });
}
