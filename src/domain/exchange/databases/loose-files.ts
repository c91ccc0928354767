import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { updateDatabase } from '../store-updates.ts';
import { isRecoveryGroup, listAllStores, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import { isDatabaseOpen, toDatabaseImage } from './database-files.ts';
import { defragmentedMb } from './database-sizes.ts';
import { countInRanges, mergeRanges } from './ranges.ts';
import { LOG_FILE_MB } from './transaction-logs.ts';
import type { DatabaseFile, LooseFile, Range } from './world.ts';

/** The folder to which a file-level virus scanner moves a file that it suspects (K-7) [SIM]. */
export const QUARANTINE_FOLDER = 'C:\\Quarantine';

/** Returns the network share that can hold any amount of logs, databases and backups [SIM]. */
export const getArchiveShare = ({ entities, directory }: World): string =>
  `\\\\${entities.device[directory.controller]?.name ?? ''}\\Archive`;

export const isInFolder = (path: string, folder: string): boolean =>
  `${path}\\`.toLowerCase().startsWith(`${folder}\\`.toLowerCase());

export const isOnSystemDrive = (path: string): boolean => isInFolder(path, 'C:');

/** Where a file is, as seen from a computer. */
export interface FileLocation {
  readonly path: string;
  readonly node?: string;
  /** For logs, the name or wildcard pattern to which they were renamed. */
  readonly mask?: string;
}

export const locateFile = (node: string, path: string): FileLocation =>
  isOnSystemDrive(path) ? { path, node } : { path };

export const isAtLocation = (file: FileLocation, { path, node = '', mask = '' }: FileLocation): boolean =>
  sameName(file.path, path) && sameName(file.node ?? '', node) && sameName(file.mask ?? '', mask);

export function looseFileMb(file: LooseFile): number {
  if (file.kind === 'logs') return countInRanges(file.logs) * LOG_FILE_MB;
  if (file.kind === 'checkpoint') return 0;
  return file.kind === 'database' ? file.image.file.sizeMb : file.sizeMb;
}

/** Whether a file is a database of this store, which must not be in a recovery storage group. */
export const isDatabaseOf = (file: LooseFile, original: StoreWithStorageGroup | undefined): boolean =>
  file.kind === 'database' &&
  file.storageGroup === original?.group.name &&
  file.image.store === original.store.name;

export type LooseDatabase = Extract<LooseFile, { kind: 'database' }>;

/** Describes a store's database as a file that can be moved. Returns undefined if it is missing. */
export function toLooseDatabase(
  { now }: World,
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
): LooseDatabase | undefined {
  if (store.file === null) return undefined;
  return {
    kind: 'database',
    path: store.database,
    writtenAt: isDatabaseOpen(store) ? now : store.file.currentAt,
    storageGroup: isRecoveryGroup(evs, group) ? (evs.recoveryGroup?.recovers ?? '') : group.name,
    image: toDatabaseImage(store, store.file),
  };
}

export type LooseLogs = Extract<LooseFile, { kind: 'logs' }>;

/** Returns a storage group's logs in a folder other than its log folder, if there are any. */
export const findLooseLogs = (
  evs: ExchangeVirtualServer,
  { name }: StorageGroup,
  folder: FileLocation,
): LooseLogs | undefined =>
  evs.looseFiles.find(
    (file): file is LooseLogs =>
      file.kind === 'logs' && file.storageGroup === name && isAtLocation(file, folder),
  );

/** Removes `old` and adds `added`. Either can be undefined. */
export function replaceLooseFile(
  tx: Tx,
  { id }: ExchangeVirtualServer,
  old: LooseFile | undefined,
  added: LooseFile | undefined,
): void {
  const kept = tx.get('evs', id).looseFiles.filter((file) => file !== old);
  const isEmpty = added === undefined || (added.kind === 'logs' && added.logs.length === 0);
  tx.patch('evs', id, { looseFiles: isEmpty ? kept : [...kept, added] });
}

/** Adds logs to a folder. They overwrite any logs there that belong to an earlier sequence. */
export function storeLooseLogs(
  tx: Tx,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  folder: FileLocation,
  { signature, logs }: { readonly signature: number; readonly logs: readonly Range[] },
): void {
  const old = findLooseLogs(tx.get('evs', evs.id), group, folder);
  replaceLooseFile(tx, evs, old, {
    kind: 'logs',
    ...folder,
    writtenAt: tx.world.now,
    storageGroup: group.name,
    signature,
    logs: mergeRanges([...(old?.signature === signature ? old.logs : []), ...logs]),
  });
}

/** Applies `change` to the database at a location, whether or not a store uses it. */
export function updateDatabaseAt(
  tx: Tx,
  { id }: ExchangeVirtualServer,
  location: FileLocation,
  change: (file: DatabaseFile) => DatabaseFile,
): void {
  const evs = tx.get('evs', id);
  const placed = listAllStores(evs).find(({ store }) => isAtLocation({ path: store.database }, location));
  const old = evs.looseFiles.find((file) => isAtLocation(file, location));
  if (old?.kind === 'database')
    replaceLooseFile(tx, evs, old, { ...old, image: { ...old.image, file: change(old.image.file) } });
  else if (placed !== undefined) updateDatabase(tx, id, placed, change);
}

export const getPartialCopyPath = ({ database }: { readonly database: string }): string =>
  database.replace(/[^\\]*$/, 'tempdfrg-$&');

const locatePartialCopy = ({ path, node }: FileLocation): FileLocation =>
  locateFile(node ?? '', getPartialCopyPath({ database: path }));

const findPartialCopy = (evs: ExchangeVirtualServer, database: FileLocation): LooseFile | undefined =>
  evs.looseFiles.find((file) => isAtLocation(file, locatePartialCopy(database)));

/** Returns the size of the file that an interrupted defragmentation has left next to a database. */
export function getPartialCopyMb(evs: ExchangeVirtualServer, database: FileLocation): number {
  const file = findPartialCopy(evs, database);
  return file === undefined ? 0 : looseFileMb(file);
}

/** Leaves a fraction of a defragmented database next to the intact one (D-83, GX-48). 0 deletes that file. */
export function setPartialCopy(
  tx: Tx,
  evs: ExchangeVirtualServer,
  database: LooseDatabase,
  fraction: number,
): void {
  const sizeMb = Math.ceil(defragmentedMb(database.image.file) * fraction);
  const file = {
    kind: 'temporary',
    ...locatePartialCopy(database),
    writtenAt: tx.world.now,
    sizeMb,
  } as const;
  replaceLooseFile(
    tx,
    evs,
    findPartialCopy(tx.get('evs', evs.id), database),
    sizeMb === 0 ? undefined : file,
  );
}
