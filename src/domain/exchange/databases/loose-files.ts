import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isRecoveryGroup, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import { toDatabaseImage } from './database-files.ts';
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
}

export const locateFile = (node: string, path: string): FileLocation =>
  isOnSystemDrive(path) ? { path, node } : { path };

export const isAtLocation = (file: FileLocation, { path, node = '' }: FileLocation): boolean =>
  sameName(file.path, path) && sameName(file.node ?? '', node);

export function looseFileMb(file: LooseFile): number {
  if (file.kind === 'logs') return countInRanges(file.logs) * LOG_FILE_MB;
  return file.kind === 'database' ? file.image.sizeMb : file.sizeMb;
}

/** Whether a file is a database of this store, which must not be in a recovery storage group. */
export const isDatabaseOf = (file: LooseFile, original: StoreWithStorageGroup | undefined): boolean =>
  file.kind === 'database' &&
  file.storageGroup === original?.group.name &&
  file.image.store === original.store.name;

/** Describes a store's database as a file that can be moved. */
export const toLooseDatabase = (
  { now }: World,
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
  file: DatabaseFile,
): LooseFile => ({
  kind: 'database',
  path: store.database,
  writtenAt: now,
  storageGroup: isRecoveryGroup(evs, group) ? (evs.recoveryGroup?.recovers ?? '') : group.name,
  image: toDatabaseImage(store, file),
});

export type LooseLogs = Extract<LooseFile, { kind: 'logs' }>;

/** Returns a storage group's logs in a folder other than its log folder, if there are any. */
export const findLooseLogs = (
  evs: ExchangeVirtualServer,
  { name }: StorageGroup,
  folder: FileLocation,
): LooseLogs | undefined =>
  evs.looseFiles?.find(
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
  const kept = (tx.get('evs', id).looseFiles ?? []).filter((file) => file !== old);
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
