import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { sameName } from '../../../core/tables.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  checkStorageGroupExists,
  getEvsByName,
  getStorageGroupByName,
  type StorageGroupRefFields,
  storageGroupRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { baseNameOf, folderOfPath } from '../../stores.ts';
import { findStoreAt, isDataFileLocked, listDatabases } from '../data-files.ts';
import { toStreamingPath } from '../database-sizes.ts';
import { isLogFolder, selectLogFiles } from '../log-transfers.ts';
import { isAtLocation, type LooseDatabase, locateFile, updateDatabaseAt } from '../loose-files.ts';
import { countInRanges, subtractRanges } from '../ranges.ts';
import { getHostName } from '../store-host.ts';
import { formatLogFileName, getCurrentLog, getLogPrefix } from '../transaction-logs.ts';
import { checkPathReachable } from './file-support.ts';
import { checkDatabaseAccessible, checkToolsInstalled } from './tool-support.ts';

export interface ReplayLogs extends StorageGroupRefFields {
  readonly type: 'replayLogs';
  /** The folder that contains the logs (`/l`). Defaults to the storage group's log folder. */
  readonly logFolder?: string;
  /** The folder that contains the databases (`/d`). By default, they are where their stores expect them. */
  readonly databaseFolder?: string;
}

function resolve(world: World, { node, server, storageGroup, logFolder, databaseFolder }: ReplayLogs) {
  const [evs, group] = [getEvsByName(world, server), getStorageGroupByName(world, server, storageGroup)];
  const locate = (path: string) => locateFile(getNodeByName(world, node).name, path);
  const isSelected = (one: LooseDatabase): boolean => {
    const isInStore = findStoreAt(evs, one)?.group === group;
    if (databaseFolder === undefined) return isInStore;
    const isInFolder = isAtLocation({ ...one, path: folderOfPath(one.path) }, locate(databaseFolder));
    // The logs refer to each database by its file name, so a renamed copy is not recovered.
    const isNamedInLogs = group.stores.some(
      ({ name, database }) =>
        name === one.image.store && sameName(baseNameOf(database), baseNameOf(one.path)),
    );
    return isInFolder && (isInStore || (one.storageGroup === group.name && isNamedInLogs));
  };
  return {
    evs,
    group,
    source: locate(logFolder ?? group.logPath),
    databases: listDatabases(world, evs).filter(isSelected),
  };
}

function checkDatabase(world: World, command: ReplayLogs, database: LooseDatabase): CheckResult {
  const { evs, group, source } = resolve(world, command);
  const { path, image } = database;
  const { store, file } = image;
  const available = selectLogFiles(world, evs, group, source, 'all');
  const isSameSequence = file.requiredLogs?.signature === available.signature;
  const required = file.requiredLogs === undefined ? [] : [file.requiredLogs.logs];
  const [missing] = subtractRanges(required, isSameSequence ? available.logs : []);
  const name = formatLogFileName(getLogPrefix(evs, group), missing?.[0] ?? 0, getCurrentLog(world, group));
  return (
    checkPathReachable(world, command.node, path) ??
    rejectIf(isDataFileLocked(world, evs, database), 'file.inUse', { path }) ??
    rejectIf(missing !== undefined, 'database.logMissing', { store, file: name }) ??
    rejectIf(required.length > 0 && file.streamMb === null, 'database.streamMissing', {
      store,
      path: toStreamingPath(path),
    })
  );
}

/** Runs soft recovery (D-76). To use a storage group's own log folder, all of its stores must be dismounted. */
export const replayLogs: CommandSpec<ReplayLogs> = {
  type: 'replayLogs',
  schema: () =>
    z.strictObject({
      ...storageGroupRefSchemaFields,
      logFolder: z.optional(z.string()),
      databaseFolder: z.optional(z.string()),
    }),
  prompt: 'eseutil /r E00',
  query(world, command) {
    const { node, server, storageGroup, databaseFolder } = command;
    const known = runChecks([
      () => checkToolsInstalled(world, command),
      () => checkStorageGroupExists(world, server, storageGroup, 'anyGroup'),
    ]);
    if (!known.ok) return known;
    const { evs, group, source, databases } = resolve(world, command);
    const closed = isLogFolder(group, source) ? group.stores : [];
    return runChecks([
      () => checkPathReachable(world, node, source.path),
      ...closed.map((store) => () => checkDatabaseAccessible(world, node, { evs, group, store })),
      () =>
        rejectIf(databaseFolder !== undefined && databases.length === 0, 'database.noneInFolder', {
          storageGroup: group.name,
          folder: databaseFolder ?? '',
        }),
      ...databases.map((database) => () => checkDatabase(world, command, database)),
    ]);
  },
  execute(tx, command) {
    const { evs, group, databases } = resolve(tx.world, command);
    const names = { server: evs.name, node: getHostName(tx.world, evs), storageGroup: group.name };
    for (const database of databases) {
      const { store, file } = database.image;
      const { requiredLogs, ...recovered } = file;
      if (requiredLogs === undefined) continue;
      updateDatabaseAt(tx, evs, database, () => recovered);
      tx.emit('logs.replayed', evs.id, { ...names, store, logs: countInRanges([requiredLogs.logs]) });
    }
  },
};
