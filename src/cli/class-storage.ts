import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { isClutter } from '#courseware';
import {
  ClassStore,
  type Database,
  DatabaseDamagedError,
  emptyDatabaseError,
  findEncodingError,
  isEmpty,
  migrateWithSnapshot,
  openDataFolderDatabase,
  openPostgres,
  SnapshotFolder,
  type SnapshotOptions,
  StorageError,
} from '#server';
import { getLauncher } from './class-launcher.ts';
import { exitCodes, type Output } from './output.ts';

export interface StorageOptions {
  readonly data?: string;
  /** The launcher's data folder. */
  readonly defaultData?: string;
  readonly postgres?: string;
}

export const dataFolderOf = ({ data, defaultData }: StorageOptions): string =>
  resolve(data ?? defaultData ?? join(homedir(), '.cluster-room'));

/** The address can be a socket URL that `URL` rejects. */
const getPostgresName = (address: string): string => /([^/@]*)$/.exec(address.split('?')[0] ?? '')?.[1] ?? '';

const hidePassword = (address: string): string =>
  address.replace(/^([^/]*\/\/[^:/]*:).*@/, '$1PASSWORD@').replace(/(password=)[^&]*/gi, '$1PASSWORD');

/** Returns the `restore` command as this user would type it. */
function formatRestoreCommand({ data, postgres }: StorageOptions, ...args: readonly string[]): string {
  const launcher = getLauncher();
  return [
    // PowerShell requires the prefix, and Command Prompt accepts it.
    launcher === null ? 'npx cluster-room class' : `.\\${launcher}`,
    'restore',
    ...args,
    ...(data === undefined ? [] : [`--data "${resolve(data)}"`]),
    ...(postgres === undefined ? [] : [`--postgres "${hidePassword(postgres)}"`]),
  ].join(' ');
}

function describeDamage(options: StorageOptions, folder: SnapshotFolder, { message }: Error): string {
  const launcher = getLauncher();
  const run = launcher === null ? 'run' : `open a command prompt in the folder of ${launcher}, and run`;
  const [newest] = folder.listGood();
  if (newest === undefined)
    return `${message} There is no snapshot in ${folder.path}. To start again without data, use a new data folder or database. To restore a backup, stop the server if it is running, and ${run}: ${formatRestoreCommand(options, 'FILE')}`;
  return `${message} To restore the snapshot of ${formatTime(newest.takenAt)} and set the damaged data aside, stop the server if it is running, and ${run}: ${formatRestoreCommand(options)}`;
}

export const formatTime = (time: number): string =>
  new Date(time).toLocaleString('en-US', { dateStyle: 'medium', timeStyle: 'short' });

export function snapshotsOf(options: StorageOptions): SnapshotOptions {
  const folder = new SnapshotFolder(
    dataFolderOf(options),
    options.postgres === undefined ? undefined : getPostgresName(options.postgres),
  );
  return {
    folder,
    isExcluded: isClutter,
    restoreCommand: formatRestoreCommand(options),
    describeDamage: (damage) => describeDamage(options, folder, damage),
  };
}

/** Opens the store, after taking a snapshot if the database needs to be upgraded. */
export async function openStore(database: Database, options: StorageOptions): Promise<ClassStore> {
  await migrateWithSnapshot(database, snapshotsOf(options));
  return ClassStore.open(database);
}

/** `exclusive` is for a server, and `shared` for a maintenance command. A function prepares a restore. */
export type Access = 'exclusive' | 'shared' | { readonly setDamagedFilesAside: () => void };

/**
 * Opens the database for `work`, which must close it unless it throws. Storage errors are reported in one
 * line.
 */
export async function openDatabaseAndRun(
  options: StorageOptions,
  access: Access,
  output: Output,
  work: (database: Database) => Promise<number>,
): Promise<number> {
  let database: Database | undefined;
  try {
    const isRestore = typeof access === 'object';
    const wasUsed = snapshotsOf(options).folder.hasEntries();
    database = await (options.postgres === undefined
      ? openDataFolderDatabase(dataFolderOf(options), isRestore ? 'exclusive' : access, {
          wasUsed,
          ...(isRestore && access),
        })
      : openPostgres(options.postgres));
    if (wasUsed && !isRestore && (await isEmpty(database))) throw emptyDatabaseError();
    const hasData = (await database.tables()).includes('classes');
    if (access === 'shared' && !hasData)
      throw new StorageError(
        "This database has no Cluster Room data. Specify the server's --data folder or --postgres address.",
      );
    const encodingError = options.postgres === undefined ? null : await findEncodingError(database);
    if (encodingError !== null && !hasData) throw encodingError;
    // An existing installation keeps working, so that its classes can continue and be backed up.
    if (encodingError !== null) output.error(`Warning: ${encodingError.message}`);
    return await work(database);
  } catch (error) {
    await database?.close().catch(() => {});
    return reportStorageError(error, options, output);
  }
}

/** Prints a storage error and returns the exit code. Any other error is thrown again. */
export function reportStorageError(error: unknown, options: StorageOptions, output: Output): number {
  if (!(error instanceof StorageError)) throw error;
  const isDamage = error instanceof DatabaseDamagedError;
  output.error(isDamage ? snapshotsOf(options).describeDamage(error) : error.message);
  return exitCodes.notWon;
}
