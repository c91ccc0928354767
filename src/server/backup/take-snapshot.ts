import { renameSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { emptyDatabaseError, findRowDamage, isEmpty } from '../store/damage.ts';
import type { Database } from '../store/database.ts';
import { readLastErasure } from '../store/erasures.ts';
import { BASELINE_MIGRATION_NAME, MIGRATIONS, migrate, readSchemaVersion } from '../store/migrate.ts';
import { type DatabaseDamagedError, StorageError } from '../store/storage-error.ts';
import { writeBackupFile } from './backup-file.ts';
import { readBackupRecords } from './create-backup.ts';
import type { SnapshotFolder } from './snapshot-folder.ts';

export interface SnapshotTarget {
  readonly folder: SnapshotFolder;
  /** Decides by name which files and folders within the custom content to leave out. */
  readonly isExcluded: (name: string) => boolean;
}

/** Returns the ID of an erasure that has not reached the snapshots yet, or null. */
export async function findPendingErasure(database: Database, folder: SnapshotFolder): Promise<string | null> {
  const erasure = await readLastErasure(database);
  return erasure === null || folder.hasErasure(erasure) ? null : erasure;
}

/**
 * Takes a snapshot, and then deletes those that it supersedes: after an erasure, all of them. Returns the damage that
 * it found. The snapshot of a damaged database supersedes no good one. Call it within `database.runExclusively`.
 */
export async function takeSnapshot(
  database: Database,
  { folder, isExcluded }: SnapshotTarget,
  label: `${'daily' | 'upgrade'}-${string}`,
  signal?: AbortSignal,
): Promise<DatabaseDamagedError | null> {
  database.checkFile();
  if (await isEmpty(database)) throw emptyDatabaseError();
  // An erasure that is committed after this point has another ID, and so remains pending.
  const erasure = await findPendingErasure(database, folder);
  let damage = null as DatabaseDamagedError | null;
  async function* records() {
    for await (const record of readBackupRecords(database, folder.dataFolder, isExcluded)) {
      signal?.throwIfAborted();
      if ('table' in record) damage ??= findRowDamage(record.table, record.row);
      yield record;
    }
  }
  await folder.removePartialFiles();
  // Its name depends on whether it turns out to be damaged.
  const unnamed = `${folder.getNextPath(label)}.partial`;
  await writeBackupFile(unnamed, records());
  const file = folder.getNextPath(damage === null ? label : 'damaged');
  renameSync(unnamed, file);
  await flushFolder(folder.path);
  if (erasure !== null && (damage === null || folder.listGood().length === 0)) {
    await folder.keepOnly(file);
    if (await database.checkpoint()) folder.addErasure(erasure);
  }
  await folder.rotate();
  return damage;
}

/** Makes a new name survive a power failure, before older files are deleted. Windows cannot flush a folder. */
async function flushFolder(path: string): Promise<void> {
  const handle = await open(path).catch(() => null);
  await handle?.sync().catch(() => {});
  await handle?.close();
}

/** Applies any pending migrations, but only once there is a snapshot of the unmigrated data. */
export function migrateWithSnapshot(database: Database, target: SnapshotTarget): Promise<void> {
  const isCurrent = (schema: string | null) => schema === Object.keys(MIGRATIONS).at(-1);
  return database.runExclusively(async () => {
    const schema = await readSchemaVersion(database);
    if (isCurrent(schema) || (await isEmpty(database))) return migrate(database);
    try {
      await takeSnapshot(database, target, `upgrade-from-${schema ?? BASELINE_MIGRATION_NAME}`);
    } catch (error) {
      if (error instanceof StorageError)
        error.message = `The database was not upgraded, because no snapshot could be taken. ${error.message}`;
      throw error;
    }
    await migrate(database);
    // An early release left deleted names in unused pages, where no erasure would reach them.
    if (database.schema === null) await database.all('vacuum').then(() => database.checkpoint());
  });
}
