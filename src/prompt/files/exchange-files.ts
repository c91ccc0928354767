import type { ComputerNode, ExchangeVirtualServer, LooseFile, Range, StorageGroup, World } from '#domain';
import {
  baseNameOf,
  countInRanges,
  type DataFile,
  type FileLocation,
  findOriginalStore,
  findStorageGroupByName,
  formatLogFileName,
  getCurrentLog,
  getLogPrefix,
  isDataFileLocked,
  isStoreRunning,
  LOG_FILE_MB,
  listAllStorageGroups,
  listAllStores,
  listDataFiles,
  listLogFiles,
  looseFileMb,
  mergeRanges,
  QUARANTINE_FOLDER,
  rows,
  type StoreWithStorageGroup,
} from '#domain/selectors';
import { createLogClock, USUAL_LOG_INTERVAL_MS } from './log-times.ts';
import { applyMask, parentOf } from './paths.ts';
import { binaryFile, type FolderContents, INSTALLED_AT, type SimulatedFile } from './simulated-file.ts';

const CHECKPOINT_MB = 1 / 128;

/** Returns the folders that hold Exchange data: on all shared disks, on the archive share and on a node's drive C. */
export function listExchangeFolders(world: World, node: ComputerNode): readonly FolderContents[] {
  const isVisible = (file: FileLocation) => (file.node ?? node.name) === node.name;
  const folders = rows(world, 'evs').flatMap((evs) => [
    ...listAllStores(evs).flatMap((placed) => [
      { path: parentOf(placed.store.database) },
      ...restoreFolders(world, evs, placed),
    ]),
    ...listDataFiles(world, evs)
      .filter(isVisible)
      .map((file) => dataFolder(world, evs, file)),
    ...listAllStorageGroups(evs).flatMap((group) => groupFolders(world, evs, group)),
    ...['address', `${evs.name}.log`].map((name) => ({ path: `${evs.dataDirectory}\\${name}` })),
    ...evs.looseFiles
      .filter(isVisible)
      .flatMap((file) => (file.kind === 'logs' ? looseLogFolder(world, evs, file) : [])),
  ]);
  const hasQuarantine = world.events.some(
    ({ type, data }) => type === 'logs.quarantined' && data.node === node.name,
  );
  return hasQuarantine ? [...folders, { path: QUARANTINE_FOLDER }] : folders;
}

function dataFolder(world: World, evs: ExchangeVirtualServer, file: DataFile): FolderContents {
  const listFiles = () => {
    const origin = { kind: 'data', evs, file, isLocked: isDataFileLocked(world, evs, file) } as const;
    const sizeMb = file.kind === 'checkpoint' ? CHECKPOINT_MB : looseFileMb(file);
    return [binaryFile(baseNameOf(file.path), sizeMb, file.writtenAt, origin)];
  };
  return { path: parentOf(file.path), listFiles };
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
    const { signature } = group.logs;
    const isOpen = group.stores.some((store) => isStoreRunning(world, evs, { group, store }));
    // The reserve logs are used up when the drive fills (D-3).
    const reserve = group.halted === true ? [] : ['res1.log', 'res2.log'];
    return [
      ...logFiles(world, evs, group, { signature, logs: listLogFiles(world, group), isOpen }),
      ...reserve.map((name) => binaryFile(name, LOG_FILE_MB, INSTALLED_AT)),
    ];
  };
  return [{ path: group.logPath, listFiles: listLogs }, { path: group.systemPath }];
}

interface LogSet {
  readonly signature: number;
  readonly logs: readonly Range[];
  /** Whether the Information Store has the current log open. */
  readonly isOpen?: boolean;
  /** When the logs were put into their folder. None is later, and it dates an earlier sequence. */
  readonly writtenAt?: number;
  readonly mask?: string;
}

function logFiles(
  world: World,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  { signature, logs, isOpen = false, writtenAt = world.now, mask }: LogSet,
): readonly SimulatedFile[] {
  const prefix = getLogPrefix(evs, group);
  const isPresentSequence = signature === group.logs.signature;
  const current = isPresentSequence ? getCurrentLog(world, group) : 0;
  const last = logs.at(-1)?.[1] ?? 0;
  const timeOf = isPresentSequence
    ? createLogClock(world, evs, group)
    : (generation: number) => writtenAt - (last - generation) * USUAL_LOG_INTERVAL_MS;
  return listGenerations(logs).map((generation) => {
    const isLocked = isOpen && generation === current;
    const originalName = formatLogFileName(prefix, generation, current);
    const origin = { kind: 'log', evs, group, signature, generation, originalName, mask, isLocked } as const;
    const name = mask === undefined ? originalName : applyMask(originalName, mask);
    return binaryFile(name, LOG_FILE_MB, Math.min(timeOf(generation), writtenAt), origin);
  });
}

function looseLogFolder(
  world: World,
  evs: ExchangeVirtualServer,
  file: Extract<LooseFile, { kind: 'logs' }>,
): FolderContents {
  const group = findStorageGroupByName(evs, file.storageGroup);
  return { path: file.path, listFiles: () => (group === undefined ? [] : logFiles(world, evs, group, file)) };
}
