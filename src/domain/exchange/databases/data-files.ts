import type { EvsId } from '../../core/ids.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { listJobsByKind } from '../../windows/computers.ts';
import { updateGroup, updateStore } from '../store-updates.ts';
import {
  findOriginalStore,
  isStorageGroupBeingMoved,
  listAllStorageGroups,
  listAllStores,
  type StoreWithStorageGroup,
} from '../stores.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import { isDatabaseOpen } from './database-files.ts';
import { toStreamingPath } from './database-sizes.ts';
import {
  type FileLocation,
  isAtLocation,
  isDatabaseOf,
  type LooseDatabase,
  toLooseDatabase,
} from './loose-files.ts';
import { getStoreState, hasDatabaseJob } from './store-state.ts';
import { getCheckpointLog, getLogPrefix } from './transaction-logs.ts';
import type { LooseFile } from './world.ts';

/** A single file other than a transaction log. A `database` is the `.edb` file alone. */
export type DataFile = Exclude<LooseFile, { kind: 'logs' }>;

export const toStreamingLocation = <T extends FileLocation>(file: T): T => ({
  ...file,
  path: toStreamingPath(file.path),
});

export const getCheckpointPath = (evs: ExchangeVirtualServer, group: StorageGroup): string =>
  `${group.systemPath}\\${getLogPrefix(evs, group)}.chk`;

/** Lists a server's databases, whether or not a store uses them. */
export const listDatabases = (world: World, evs: ExchangeVirtualServer): readonly LooseDatabase[] => [
  ...listAllStores(evs).flatMap((placed) => toLooseDatabase(world, evs, placed) ?? []),
  ...evs.looseFiles.filter((file) => file.kind === 'database'),
];

/** Returns the store that expects its `.edb` file at a location, if there is one. */
export const findStoreAt = (
  evs: ExchangeVirtualServer,
  location: FileLocation,
): StoreWithStorageGroup | undefined =>
  listAllStores(evs).find(({ store }) => isAtLocation({ path: store.database }, location));

function splitDatabase(database: LooseDatabase): readonly DataFile[] {
  const { storageGroup: _group, image, ...place } = database;
  const { sizeMb, streamMb, signature, currentAt } = image.file;
  if (streamMb === null) return [database];
  return [
    { ...database, image: { ...image, file: { ...image.file, sizeMb: sizeMb - streamMb, streamMb: null } } },
    { ...toStreamingLocation(place), kind: 'stream', sizeMb: streamMb, signature, currentAt },
  ];
}

/** Pairs each `.edb` file with the `.stm` file next to it, if both are from the same database and time (D-1). */
function joinDatabases(files: readonly DataFile[]): readonly DataFile[] {
  const joined = new Set<DataFile>();
  const all = files.map((one): DataFile => {
    if (one.kind !== 'database') return one;
    const { file } = one.image;
    const stream = files.find((other) => isAtLocation(other, toStreamingLocation(one)));
    if (
      stream?.kind !== 'stream' ||
      stream.signature !== file.signature ||
      stream.currentAt !== file.currentAt
    )
      return one;
    joined.add(stream);
    const sizes = { sizeMb: file.sizeMb + stream.sizeMb, streamMb: stream.sizeMb };
    return { ...one, image: { ...one.image, file: { ...file, ...sizes } } };
  });
  return all.filter((one) => !joined.has(one));
}

const toCheckpointFile = (world: World, evs: ExchangeVirtualServer, group: StorageGroup): DataFile => ({
  kind: 'checkpoint',
  path: getCheckpointPath(evs, group),
  writtenAt: group.stores.some(isDatabaseOpen) ? world.now : group.logs.updatedAt,
  storageGroup: group.name,
  signature: group.logs.signature,
  log: getCheckpointLog(world, group),
});

/** Lists a server's files one by one, including those that its stores and storage groups use. */
export const listDataFiles = (world: World, evs: ExchangeVirtualServer): readonly DataFile[] => [
  ...listDatabases(world, evs).flatMap(splitDatabase),
  ...listAllStorageGroups(evs).flatMap((group) =>
    group.hasCheckpoint ? [toCheckpointFile(world, evs, group)] : [],
  ),
  ...evs.looseFiles.filter((file) => file.kind !== 'logs' && file.kind !== 'database'),
];

/** Returns the file at a location, whichever server it belongs to. */
export const findDataFile = (world: World, location: FileLocation): DataFile | undefined =>
  rows(world, 'evs')
    .flatMap((evs) => listDataFiles(world, evs))
    .find((file) => isAtLocation(file, location));

/** Applies `change` to a server's files. Stores and storage groups then use the files that are in their places. */
export function changeDataFiles(
  tx: Tx,
  { id }: ExchangeVirtualServer,
  change: (files: readonly DataFile[]) => readonly DataFile[],
): void {
  const evs = tx.get('evs', id);
  const unused = new Set(joinDatabases(change(listDataFiles(tx.world, evs))));
  const claim = (path: string, fits: (file: DataFile) => boolean): DataFile | undefined => {
    const found = [...unused].find((file) => isAtLocation(file, { path }) && fits(file));
    if (found !== undefined) unused.delete(found);
    return found;
  };
  for (const placed of listAllStores(evs)) {
    const found = claim(placed.store.database, (file) => isDatabaseOf(file, findOriginalStore(evs, placed)));
    updateStore(tx, id, placed, (store) => ({
      ...store,
      file: found?.kind === 'database' ? found.image.file : null,
    }));
  }
  for (const group of listAllStorageGroups(evs)) {
    const hasCheckpoint =
      claim(getCheckpointPath(evs, group), ({ kind }) => kind === 'checkpoint') !== undefined;
    updateGroup(tx, id, group.name, (one) => ({ ...one, hasCheckpoint }));
  }
  tx.patch('evs', id, { looseFiles: [...evs.looseFiles.filter(({ kind }) => kind === 'logs'), ...unused] });
}

export const withoutFilesAt = <T extends FileLocation>(
  files: readonly T[],
  locations: readonly FileLocation[],
): readonly T[] => files.filter((file) => !locations.some((one) => isAtLocation(file, one)));

/** Removes the other servers' files from the locations to which a server has written. A path holds one file. */
export function removeOtherServersFiles(
  tx: Tx,
  { id }: ExchangeVirtualServer,
  written: readonly FileLocation[],
): void {
  for (const other of rows(tx.world, 'evs').filter((one) => one.id !== id)) {
    const files = listDataFiles(tx.world, other);
    const kept = withoutFilesAt(files, written);
    if (kept.length < files.length) changeDataFiles(tx, other, () => kept);
  }
}

/** Lets the files that a server's stores have created or restored overwrite any that other servers left there. */
export function overwriteForeignFiles(tx: Tx, id: EvsId): void {
  const others = rows(tx.world, 'evs').filter((one) => one.id !== id && one.looseFiles.length > 0);
  if (others.length === 0) return;
  const inUse = listDataFiles(tx.world, { ...tx.get('evs', id), looseFiles: [] });
  for (const other of others) {
    const looseFiles = withoutFilesAt(other.looseFiles, inUse);
    if (looseFiles.length < other.looseFiles.length) tx.patch('evs', other.id, { looseFiles });
  }
}

/** Whether the Information Store or another program has a file open. */
export function isDataFileLocked(world: World, evs: ExchangeVirtualServer, location: FileLocation): boolean {
  const isPartOf = (database: FileLocation): boolean =>
    isAtLocation(database, location) || isAtLocation(toStreamingLocation(database), location);
  const isStoreBusy = ({ group, store }: StoreWithStorageGroup): boolean =>
    isDatabaseOpen(store) ||
    hasDatabaseJob(world, store) ||
    getStoreState(world, store).startsWith('inUse') ||
    isStorageGroupBeingMoved(world, evs, group);
  return (
    listAllStores(evs).some((placed) => isPartOf({ path: placed.store.database }) && isStoreBusy(placed)) ||
    listAllStorageGroups(evs).some(
      (group) => sameName(getCheckpointPath(evs, group), location.path) && group.stores.some(isDatabaseOpen),
    ) ||
    listJobsByKind(world, 'databaseTool').some(
      ({ state, payload }) => state === 'running' && payload.copy !== undefined && isPartOf(payload.copy),
    )
  );
}
