import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { Tx } from '../../../core/tx.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  checkStorageGroupExists,
  getEvsByName,
  getStorageGroupByName,
  storageGroupRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { isStorageGroupBeingMoved } from '../../stores.ts';
import type { StorageGroup } from '../../world.ts';
import { isDatabaseOpen } from '../database-files.ts';
import { beginFileCopy, getCopyMs } from '../file-copies.ts';
import { addLogFiles, isLogFolder, removeLogFiles, selectLogFiles } from '../log-transfers.ts';
import { type FileLocation, isAtLocation, locateFile } from '../loose-files.ts';
import { countInRanges, intersectRanges } from '../ranges.ts';
import { getCheckpointLog, getCurrentLog, LOG_FILE_MB } from '../transaction-logs.ts';
import type { Range } from '../world.ts';
import type { LogFileFields, MoveLogFiles } from './file-fields.ts';
import { checkComputerAndServer, checkDestination, checkPathReachable } from './file-support.ts';

export interface DeleteLogFiles extends LogFileFields {
  readonly type: 'deleteLogFiles';
}

const maskSchema = () => z.optional(z.string().check(z.regex(/^[^\\/:"<>|]{1,100}$/)));

function logFileSchemaFields() {
  const generation = z.int().check(z.positive());
  const ranges = z.array(z.tuple([generation, generation])).check(z.maxLength(1000));
  return {
    ...storageGroupRefSchemaFields,
    folder: z.optional(z.string()),
    logs: z.union([z.enum(['committed', 'all']), ranges]),
    mask: maskSchema(),
  };
}

function resolve(world: World, { node, server, storageGroup, folder, logs, mask }: LogFileFields) {
  const [evs, group] = [getEvsByName(world, server), getStorageGroupByName(world, server, storageGroup)];
  const locate = (path: string, names: string | undefined): FileLocation => ({
    ...locateFile(getNodeByName(world, node).name, path),
    ...(names === undefined ? {} : { mask: names }),
  });
  const source = locate(folder ?? group.logPath, mask);
  const files = selectLogFiles(world, evs, group, source, logs);
  const data = { server: evs.name, storageGroup: group.name, logs: countInRanges(files.logs) };
  return { evs, group, locate, source, files, data };
}

function checkSource(world: World, fields: LogFileFields): CheckResult {
  const unknown =
    checkComputerAndServer(world, fields) ??
    checkStorageGroupExists(world, fields.server, fields.storageGroup, 'anyGroup');
  if (unknown !== null) return unknown;
  const { evs, group, source, files } = resolve(world, fields);
  return (
    checkPathReachable(world, fields.node, source.path) ??
    rejectIf(isStorageGroupBeingMoved(world, evs, group), 'store.beingMoved', { store: group.name }) ??
    rejectIf(files.logs.length === 0, 'logs.noneSelected', { folder: source.path })
  );
}

/** Lists the logs that an open or dirty database would need for soft recovery. */
function listUncommittedLogs(world: World, group: StorageGroup): readonly Range[] {
  const required = group.stores.flatMap(({ file }) =>
    file?.requiredLogs === undefined ? [] : [file.requiredLogs.logs],
  );
  const isOpen = group.stores.some(isDatabaseOpen);
  return isOpen ? [...required, [getCheckpointLog(world, group), getCurrentLog(world, group)]] : required;
}

const describeRemoval = (group: StorageGroup, source: FileLocation) =>
  isLogFolder(group, source) ? ({ leftLogFolder: true } as const) : {};

/** Deletes transaction logs. As in Windows, nothing checks whether a database still needs them (D-69). */
export const deleteLogFiles: CommandSpec<DeleteLogFiles> = {
  type: 'deleteLogFiles',
  schema: () => z.strictObject(logFileSchemaFields()),
  prompt: 'del <folder>\\E00*.log',
  query: (world, command) => runChecks([() => checkSource(world, command)]),
  unsafe(world, command) {
    const { evs, group, source, files } = resolve(world, command);
    const isUncommitted =
      isLogFolder(group, source) &&
      listUncommittedLogs(world, group).some((range) => intersectRanges(files.logs, [range]).length > 0);
    return { rule: isUncommitted ? 'uncommittedLogs' : 'logsWithoutBackup', subject: evs.name };
  },
  execute(tx, command) {
    const { evs, group, source, files, data } = resolve(tx.world, command);
    removeLogFiles(tx, evs, group, source, files);
    tx.emit(
      'logs.deleted',
      evs.id,
      { ...data, path: source.path, ...describeRemoval(group, source) },
      'warning',
    );
  },
};

function getDurationMs(world: World, command: MoveLogFiles): number {
  const { source, data } = resolve(world, command);
  const route = { from: source.path, to: command.destination, isCopy: command.copy === true };
  return getCopyMs(world, data.logs * LOG_FILE_MB, route);
}

/** Transfers the selected logs immediately, and returns their number. */
export function applyLogMove(tx: Tx, command: MoveLogFiles, severity?: 'debug'): number {
  const { evs, group, locate, source, files, data } = resolve(tx.world, command);
  if (command.copy !== true) removeLogFiles(tx, evs, group, source, files);
  addLogFiles(tx, evs, group, locate(command.destination, command.newMask), files);
  const removal = command.copy === true ? {} : describeRemoval(group, source);
  tx.emit('logs.transferred', evs.id, { ...data, path: command.destination, ...removal }, severity);
  return data.logs;
}

/** Moves, renames or copies transaction logs, into or out of the log folder (D-67, K-7). */
export const moveLogFiles: CommandSpec<MoveLogFiles> = {
  type: 'moveLogFiles',
  schema: () =>
    z.strictObject({
      ...logFileSchemaFields(),
      destination: z.string(),
      copy: z.optional(z.boolean()),
      newMask: maskSchema(),
    }),
  prompt: 'move <folder>\\E00*.log <folder>',
  query(world, command) {
    const known = runChecks([() => checkSource(world, command)]);
    if (!known.ok) return known;
    const { node, destination, copy, newMask } = command;
    const { group, locate, source, files, data } = resolve(world, command);
    const isOtherSequence = files.signature !== group.logs.signature;
    const result = runChecks([
      () => rejectIf(isAtLocation(source, locate(destination, newMask)), 'path.unchanged'),
      () =>
        checkDestination(
          world,
          node,
          destination,
          data.logs * LOG_FILE_MB,
          copy === true ? undefined : source.path,
        ),
      () =>
        rejectIf(isOtherSequence && isLogFolder(group, locate(destination, newMask)), 'logs.otherSequence'),
    ]);
    const durationMs = result.ok ? getDurationMs(world, command) : 0;
    return durationMs === 0 ? result : { ...result, simSeconds: durationMs / 1000 };
  },
  execute(tx, command) {
    const { source, files, data } = resolve(tx.world, command);
    const durationMs = getDurationMs(tx.world, command);
    if (durationMs === 0) applyLogMove(tx, command);
    else beginFileCopy(tx, { ...command, folder: source.path, logs: files.logs }, data.logs, durationMs);
  },
};
