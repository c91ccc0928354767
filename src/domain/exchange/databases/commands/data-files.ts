import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { rows } from '../../../core/tables.ts';
import type { Tx } from '../../../core/tx.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  getEvsByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { findOriginalStore } from '../../stores.ts';
import {
  changeDataFiles,
  type DataFile,
  findDataFile,
  findStoreAt,
  isDataFileLocked,
  listDataFiles,
  removeOtherServersFiles,
  toStreamingLocation,
  withoutFilesAt,
} from '../data-files.ts';
import { beginFileCopy, getCopyMs } from '../file-copies.ts';
import { type FileLocation, isAtLocation, isDatabaseOf, locateFile, looseFileMb } from '../loose-files.ts';
import { signalStore } from '../store-actions.ts';
import type { DataFileFields, MoveDataFile } from './file-fields.ts';
import { checkComputerAndServer, checkDestination, checkPathReachable } from './file-support.ts';

export interface DeleteDataFile extends DataFileFields {
  readonly type: 'deleteDataFile';
}

const dataFileSchemaFields = () => ({
  ...serverRefSchemaFields,
  path: z.string(),
  singleFile: z.optional(z.boolean()),
});

const locate = (world: World, { node }: ServerRefFields, path: string): FileLocation =>
  locateFile(getNodeByName(world, node).name, path);

/** Returns the named file, followed by its streaming file if the command includes it. */
function selectFiles(world: World, fields: DataFileFields): readonly DataFile[] {
  const files = listDataFiles(world, getEvsByName(world, fields.server));
  const file = files.find((one) => isAtLocation(one, locate(world, fields, fields.path)));
  if (file?.kind !== 'database' || fields.singleFile === true) return file === undefined ? [] : [file];
  return [file, ...files.filter((one) => isAtLocation(one, toStreamingLocation(file)))];
}

function checkSource(world: World, fields: DataFileFields): CheckResult {
  const { node, server, path } = fields;
  return (
    checkComputerAndServer(world, fields) ??
    checkPathReachable(world, node, path) ??
    rejectIf(selectFiles(world, fields).length === 0, 'file.notFound', { path }) ??
    rejectIf(
      isDataFileLocked(world, getEvsByName(world, server), locate(world, fields, path)),
      'file.inUse',
      { path },
    )
  );
}

/** Replaces the files at some locations. A command for a whole database also dismounts the affected stores. */
function replaceFiles(
  tx: Tx,
  fields: DataFileFields,
  removed: readonly FileLocation[],
  added: readonly DataFile[],
): void {
  const evs = getEvsByName(tx.world, fields.server);
  const replaced = [...removed, ...added];
  removeOtherServersFiles(tx, evs, added);
  changeDataFiles(tx, evs, (files) => [...withoutFilesAt(files, replaced), ...added]);
  if (fields.singleFile === true) return;
  for (const { store } of replaced.flatMap((one) => findStoreAt(evs, one) ?? []))
    signalStore(tx, store, { type: 'DISMOUNT' });
}

export const deleteDataFile: CommandSpec<DeleteDataFile> = {
  type: 'deleteDataFile',
  schema: () => z.strictObject(dataFileSchemaFields()),
  prompt: 'del <path>',
  query: (world, command) => runChecks([() => checkSource(world, command)]),
  execute(tx, command) {
    replaceFiles(tx, command, selectFiles(tx.world, command), []);
    tx.emit('file.deleted', getEvsByName(tx.world, command.server).id, { path: command.path }, 'warning');
  },
};

/** Returns the selected files as they will be at the destination. */
function listArrivingFiles(world: World, command: MoveDataFile): readonly DataFile[] {
  const target = locate(world, command, command.destination);
  return selectFiles(world, command).map(({ node: _node, ...file }, index) => ({
    ...file,
    ...(index === 0 ? target : toStreamingLocation(target)),
  }));
}

function checkArrival(world: World, command: MoveDataFile, file: DataFile): CheckResult {
  const evs = getEvsByName(world, command.server);
  const { path } = file;
  const isTaken = findDataFile(world, file) !== undefined && command.overwrite !== true;
  const isLocked = rows(world, 'evs').some((one) => isDataFileLocked(world, one, file));
  const placed = findStoreAt(evs, file);
  const belongsThere = placed === undefined || isDatabaseOf(file, findOriginalStore(evs, placed));
  return (
    rejectIf(isTaken, 'file.exists', { path }) ??
    rejectIf(isLocked, 'file.inUse', { path }) ??
    rejectIf(!belongsThere, 'database.otherStore', { path: command.path, store: placed?.store.name ?? '' })
  );
}

const sumMb = (files: readonly DataFile[]) => files.reduce((sum, file) => sum + looseFileMb(file), 0);

function checkTransfer(world: World, command: MoveDataFile): CheckResult {
  const { node, path, destination, copy, overwrite } = command;
  const arriving = listArrivingFiles(world, command);
  const neededMb = sumMb(arriving) - sumMb(arriving.flatMap((file) => findDataFile(world, file) ?? []));
  const isSameFile = isAtLocation(locate(world, command, path), locate(world, command, destination));
  return (
    rejectIf(isSameFile && overwrite === true, 'path.unchanged') ??
    checkDestination(world, node, destination, neededMb, copy === true ? undefined : path) ??
    arriving.reduce<CheckResult>((found, file) => found ?? checkArrival(world, command, file), null)
  );
}

const getDurationMs = (world: World, command: MoveDataFile): number =>
  getCopyMs(world, sumMb(selectFiles(world, command)), {
    from: command.path,
    to: command.destination,
    isCopy: command.copy === true,
  });

export function applyDataFileMove(tx: Tx, command: MoveDataFile): void {
  const { server, path, destination, copy } = command;
  const removed = copy === true ? [] : selectFiles(tx.world, command);
  replaceFiles(tx, command, removed, listArrivingFiles(tx.world, command));
  tx.emit(copy === true ? 'file.copied' : 'file.moved', getEvsByName(tx.world, server).id, {
    path,
    destination,
  });
}

/**
 * Moves, renames or copies a file. Moving a store's database away prepares dial-tone
 * recovery (D-60), and moving another one into its place swaps them (D-62).
 */
export const moveDataFile: CommandSpec<MoveDataFile> = {
  type: 'moveDataFile',
  schema: () =>
    z.strictObject({
      ...dataFileSchemaFields(),
      destination: z.string(),
      copy: z.optional(z.boolean()),
      overwrite: z.optional(z.boolean()),
    }),
  prompt: 'move <path> <path>',
  query(world, command) {
    const result = runChecks([() => checkSource(world, command), () => checkTransfer(world, command)]);
    const durationMs = result.ok ? getDurationMs(world, command) : 0;
    return durationMs === 0 ? result : { ...result, simSeconds: durationMs / 1000 };
  },
  execute(tx, command) {
    const durationMs = getDurationMs(tx.world, command);
    if (durationMs === 0) applyDataFileMove(tx, command);
    else beginFileCopy(tx, command, 1, durationMs);
  },
};
