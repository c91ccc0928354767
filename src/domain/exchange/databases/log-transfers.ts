import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { updateGroup } from '../store-updates.ts';
import type { ExchangeVirtualServer, StorageGroup } from '../world.ts';
import { type FileLocation, findLooseLogs, replaceLooseFile, storeLooseLogs } from './loose-files.ts';
import { intersectRanges, subtractRanges } from './ranges.ts';
import { isStoreRunning } from './store-host.ts';
import {
  getCheckpointLog,
  getCurrentLog,
  listLogFiles,
  withLogs,
  withoutLogFiles,
} from './transaction-logs.ts';
import type { Range } from './world.ts';

/** Log generations: those older than the checkpoint, all of them, or a list of ranges. */
export type LogSelection = 'committed' | 'all' | readonly Range[];

/** Log files that belong to one sequence. */
export interface LogFiles {
  readonly signature: number;
  readonly logs: readonly Range[];
}

export const isLogFolder = (group: StorageGroup, { path, mask }: FileLocation): boolean =>
  mask === undefined && sameName(group.logPath, path);

/** Returns the selected logs in a folder. The current log is locked while any store is mounted. */
export function selectLogFiles(
  world: World,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  folder: FileLocation,
  selection: LogSelection,
): LogFiles {
  const last = selection === 'committed' ? getCheckpointLog(world, group) - 1 : Number.MAX_SAFE_INTEGER;
  const wanted = typeof selection === 'string' ? ([[1, last]] as const) : selection;
  if (!isLogFolder(group, folder)) {
    const { signature = 0, logs = [] } = findLooseLogs(evs, group, folder) ?? {};
    return { signature, logs: intersectRanges(logs, wanted) };
  }
  const current = getCurrentLog(world, group);
  const isOpen = group.stores.some((store) => isStoreRunning(world, evs, { group, store }));
  const unlocked = subtractRanges(listLogFiles(world, group), isOpen ? [[current, current]] : []);
  return { signature: group.logs.signature, logs: intersectRanges(unlocked, wanted) };
}

export function removeLogFiles(
  tx: Tx,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  folder: FileLocation,
  { logs }: LogFiles,
): void {
  const loose = findLooseLogs(tx.get('evs', evs.id), group, folder);
  if (isLogFolder(group, folder))
    updateGroup(tx, evs.id, group.name, (one) => withoutLogFiles(tx.world, one, logs));
  else if (loose !== undefined)
    replaceLooseFile(tx, evs, loose, { ...loose, logs: subtractRanges(loose.logs, logs) });
}

/** Adds logs to a folder. Logs for the log folder must belong to the group's present sequence. */
export function addLogFiles(
  tx: Tx,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  folder: FileLocation,
  files: LogFiles,
): void {
  if (!isLogFolder(group, folder)) storeLooseLogs(tx, evs, group, folder, files);
  else
    updateGroup(tx, evs.id, group.name, (one) =>
      withLogs(tx.world, one, ({ removed }) => ({ removed: subtractRanges(removed, files.logs) })),
    );
}

export function transferLogFiles(
  tx: Tx,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
  [from, to]: readonly [FileLocation, FileLocation],
  selection: LogSelection,
): void {
  const files = selectLogFiles(tx.world, evs, group, from, selection);
  removeLogFiles(tx, evs, group, from, files);
  addLogFiles(tx, evs, group, to, files);
}
