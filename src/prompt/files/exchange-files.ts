import {
  type ComputerNode,
  countInRanges,
  type DatabaseImage,
  type ExchangeVirtualServer,
  type FileLocation,
  findOriginalStore,
  findStorageGroupByName,
  formatLogFileName,
  getCurrentLog,
  getDatabaseFile,
  getLogPrefix,
  getLogStream,
  getPartialCopyPath,
  isStoreRunning,
  LOG_FILE_MB,
  type LooseFile,
  listAllStorageGroups,
  listAllStores,
  listLogFiles,
  mergeRanges,
  QUARANTINE_FOLDER,
  type Range,
  rows,
  type StorageGroup,
  type StoreWithStorageGroup,
  toDatabaseImage,
  type World,
} from '#domain';
import { createLogClock, USUAL_LOG_INTERVAL_MS } from './log-times.ts';
import { baseNameOf, parentOf } from './paths.ts';
import { binaryFile, type FolderContents, INSTALLED_AT, type SimulatedFile } from './simulated-file.ts';

/** The streaming file holds a fifth of the store (D-1) [SIM]. */
const STREAMING_SHARE = 0.2;
const CHECKPOINT_MB = 1 / 128;

/** Returns the name of the streaming file that accompanies a database file, even a renamed one. */
export const toStreamingName = (name: string): string =>
  /\.edb/i.test(name) ? name.replace(/\.edb/i, '.stm') : `${name}.stm`;

/** Returns the folders that hold Exchange data: on all shared disks, on the archive share and on a node's drive C. */
export function listExchangeFolders(world: World, node: ComputerNode): readonly FolderContents[] {
  const isVisible = (file: FileLocation) => (file.node ?? node.name) === node.name;
  const folders = rows(world, 'evs').flatMap((evs) => [
    ...listAllStores(evs).flatMap((placed) => storeFolders(world, evs, placed)),
    ...listAllStorageGroups(evs).flatMap((group) => groupFolders(world, evs, group)),
    ...['address', `${evs.name}.log`].map((name) => ({ path: `${evs.dataDirectory}\\${name}` })),
    ...(evs.looseFiles ?? []).filter(isVisible).map((file) => looseFolder(world, evs, file)),
  ]);
  const hasQuarantine = world.events.some(
    ({ type, data }) => type === 'logs.quarantined' && data.node === node.name,
  );
  return hasQuarantine ? [...folders, { path: QUARANTINE_FOLDER }] : folders;
}

function databaseFiles(
  origin: { evs: ExchangeVirtualServer; path: string; image: DatabaseImage; placed?: StoreWithStorageGroup },
  writtenAt: number,
): readonly SimulatedFile[] {
  const name = baseNameOf(origin.path);
  const streamingMb = Math.round(origin.image.sizeMb * STREAMING_SHARE);
  return [
    binaryFile(name, origin.image.sizeMb - streamingMb, writtenAt, { kind: 'database', ...origin }),
    binaryFile(toStreamingName(name), streamingMb, writtenAt, { kind: 'database', ...origin }),
  ];
}

function storeFolders(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): readonly FolderContents[] {
  const { store } = placed;
  const path = store.database;
  const listFiles = () => {
    const file = getDatabaseFile(world, evs, placed);
    if (file === undefined) return [];
    const partial = { kind: 'other', evs, path: getPartialCopyPath(store) } as const;
    const closedAt = store.file?.currentAt ?? findDismountTime(world, evs, placed);
    const writtenAt = isStoreRunning(world, evs, placed) ? world.now : closedAt;
    return [
      ...databaseFiles({ evs, path, image: toDatabaseImage(store, file), placed }, writtenAt),
      ...(store.halfFileMb === undefined
        ? []
        : [binaryFile(baseNameOf(partial.path), store.halfFileMb, writtenAt, partial)]),
    ];
  };
  return [{ path: parentOf(path), listFiles }, ...restoreFolders(world, evs, placed)];
}

/** An untracked store keeps no timestamp, so its dismount event supplies one. */
function findDismountTime(
  world: World,
  evs: ExchangeVirtualServer,
  { store }: StoreWithStorageGroup,
): number {
  const last = world.events.findLast(({ type, data }) =>
    type === 'store.dismounted'
      ? data.server === evs.name && data.store === store.name
      : 'evs' in data && data.evs === evs.name,
  );
  return last?.at ?? INSTALLED_AT;
}

/** Backup writes `restore.env` and the restored logs to a subfolder named after the storage group (D-37). */
function restoreFolders(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): readonly FolderContents[] {
  const pending = placed.store.file?.pendingRestore;
  const { group } = findOriginalStore(evs, placed) ?? placed;
  if (pending === undefined) return [];
  const listFiles = () => {
    const restoredAt =
      world.events.findLast(
        ({ type, data }) => type === 'database.restored' && data.store === placed.store.name,
      )?.at ?? world.now;
    const logs = listGenerations(mergeRanges(pending.sets.map((set) => set.logs))).map((generation) =>
      binaryFile(formatLogFileName(getLogPrefix(evs, group), generation, 0), LOG_FILE_MB, restoredAt),
    );
    const origin = { kind: 'restoreEnvironment', evs, placed } as const;
    return [binaryFile('restore.env', CHECKPOINT_MB, restoredAt, origin), ...logs];
  };
  return [{ path: `${pending.folder}\\${group.name}`, listFiles }];
}

const listGenerations = (ranges: readonly Range[]): readonly number[] =>
  ranges.flatMap((range) => Array.from({ length: countInRanges([range]) }, (_, index) => range[0] + index));

function groupFolders(
  world: World,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
): readonly FolderContents[] {
  const listLogs = () => {
    const { signature } = getLogStream(world, group);
    const isOpen = group.stores.some((store) => isStoreRunning(world, evs, { group, store }));
    // The reserve logs are used up when the drive fills (D-3).
    const reserve = group.halted === true ? [] : ['res1.log', 'res2.log'];
    return [
      ...logFiles(world, evs, group, { signature, logs: listLogFiles(world, group), isOpen }),
      ...reserve.map((name) => binaryFile(name, LOG_FILE_MB, INSTALLED_AT)),
    ];
  };
  const listCheckpoint = () => {
    const writtenAt = createLogClock(world, evs, group)(getCurrentLog(world, group));
    const origin = { kind: 'checkpoint', evs, group } as const;
    return [binaryFile(`${getLogPrefix(evs, group)}.chk`, CHECKPOINT_MB, writtenAt, origin)];
  };
  return [
    { path: group.logPath, listFiles: listLogs },
    { path: group.systemPath, listFiles: listCheckpoint },
  ];
}

interface LogSet {
  readonly signature: number;
  readonly logs: readonly Range[];
  /** Whether the Information Store has the current log open. */
  readonly isOpen?: boolean;
  /** When the logs were put into their folder. It dates the logs of an earlier sequence. */
  readonly writtenAt?: number;
}

function logFiles(
  world: World,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  { signature, logs, isOpen = false, writtenAt = world.now }: LogSet,
): readonly SimulatedFile[] {
  const prefix = getLogPrefix(evs, group);
  const isPresentSequence = signature === getLogStream(world, group).signature;
  const current = isPresentSequence ? getCurrentLog(world, group) : 0;
  const last = logs.at(-1)?.[1] ?? 0;
  const timeOf = isPresentSequence
    ? createLogClock(world, evs, group)
    : (generation: number) => writtenAt - (last - generation) * USUAL_LOG_INTERVAL_MS;
  return listGenerations(logs).map((generation) => {
    const isLocked = isOpen && generation === current;
    const origin = { kind: 'log', evs, group, signature, generation, isLocked } as const;
    return binaryFile(
      formatLogFileName(prefix, generation, current),
      LOG_FILE_MB,
      timeOf(generation),
      origin,
    );
  });
}

function looseFolder(world: World, evs: ExchangeVirtualServer, file: LooseFile): FolderContents {
  const { path, writtenAt } = file;
  if (file.kind === 'logs') {
    const group = findStorageGroupByName(evs, file.storageGroup);
    return { path, listFiles: () => (group === undefined ? [] : logFiles(world, evs, group, file)) };
  }
  const listFiles = () =>
    file.kind === 'database'
      ? databaseFiles({ evs, path, image: file.image }, file.image.file.currentAt)
      : [binaryFile(baseNameOf(path), file.sizeMb, writtenAt, { kind: 'other', evs, path })];
  return { path: parentOf(path), listFiles };
}
