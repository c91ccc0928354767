import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { Reason } from '../../../core/reasons.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  checkStoreExists,
  getEvsByName,
  getStoreByName,
  type StoreRefFields,
  storeRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { findDataFile, findStoreAt, isDataFileLocked, toStreamingLocation } from '../data-files.ts';
import { getShutdownState } from '../database-files.ts';
import { toStreamingPath } from '../database-sizes.ts';
import {
  beginDatabaseTool,
  type DatabaseTool,
  databaseTools,
  estimateToolMs,
  findToolDatabase,
  getToolProgram,
  isHardRecovery,
  type ToolRun,
} from '../database-tools.ts';
import { getPartialCopyMb, locateFile } from '../loose-files.ts';
import { canRecoverWithoutLoss } from '../recovery-status.ts';
import { getStoreServiceState } from '../store-host.ts';
import { checkDestination, checkPathReachable } from './file-support.ts';
import { checkDatabaseAccessible, checkToolsInstalled } from './tool-support.ts';

/** Runs `eseutil` or `isinteg` on a closed database, on a node that can reach its files (D-83). */
export interface RunDatabaseTool extends StoreRefFields {
  readonly type: 'runDatabaseTool';
  readonly tool: DatabaseTool;
  /** The path of the temporary database (`/t`). By default, it is next to the database. */
  readonly tempPath?: string;
  /** Lets a defragmentation keep the original and leave its result at `tempPath` (`/p`). */
  readonly keepOriginal?: boolean;
  /** The `.edb` file to work on, if it is a copy of the store's database or has been moved. */
  readonly path?: string;
  /** Lets a repair replace a missing streaming file with an empty one (`/createstm`, D-120). */
  readonly createStream?: boolean;
}

/** The free space that a tool needs for its temporary database, as a share of the database (D-77, D-78). */
const temporaryPercent: Readonly<Partial<Record<DatabaseTool, number>>> = { repair: 20, defragment: 110 };

/** Resolves a command's names. A path at which a store has its database stands for that store. */
function toToolRun(world: World, command: RunDatabaseTool): ToolRun {
  const { node, server, storageGroup, store, tool, tempPath, path } = command;
  const evs = getEvsByName(world, server);
  const keepsOriginal = tool === 'defragment' && command.keepOriginal === true;
  const run = {
    server: evs.name,
    tool,
    ...(tempPath === undefined ? {} : { tempPath }),
    ...(keepsOriginal ? { keepsOriginal } : {}),
  };
  const placed =
    path === undefined ? getStoreByName(world, server, storageGroup, store) : findStoreAt(evs, { path });
  return placed === undefined
    ? { ...run, storageGroup, store, copy: locateFile(getNodeByName(world, node).name, path ?? '') }
    : { ...run, storageGroup: placed.group.name, store: placed.store.name };
}

function checkAccess(
  world: World,
  node: string,
  { server, storageGroup, store, tool, copy }: ToolRun,
): CheckResult {
  const evs = getEvsByName(world, server);
  if (copy === undefined)
    return checkDatabaseAccessible(world, node, {
      evs,
      ...getStoreByName(world, server, storageGroup, store),
    });
  const { path } = copy;
  return (
    checkPathReachable(world, node, path) ??
    rejectIf(isHardRecovery(tool) || getToolProgram(tool) === 'isinteg', 'database.notInStore', { path }) ??
    rejectIf(isDataFileLocked(world, evs, copy), 'file.inUse', { path })
  );
}

function checkDatabase(world: World, command: RunDatabaseTool, run: ToolRun): CheckResult {
  const { server, storageGroup, store, tool, tempPath } = run;
  const database = findToolDatabase(world, run);
  if (database === undefined) {
    const path = run.copy?.path ?? getStoreByName(world, server, storageGroup, store).store.database;
    return rejectIf(true, 'file.notFound', { path });
  }
  const { evs, path, image } = database;
  const { file } = image;
  const lacksStream =
    file.streamMb === null && tool !== 'checksum' && !(tool === 'repair' && command.createStream);
  const needsCleanFile = !isHardRecovery(tool) && tool !== 'repair' && tool !== 'checksum';
  const isServiceOffline =
    getToolProgram(tool) === 'isinteg' && getStoreServiceState(world, evs) !== 'running';
  // The partial file of an earlier defragmentation is overwritten.
  const reusedMb = tempPath === undefined ? getPartialCopyMb(evs, database) : 0;
  const neededMb = Math.ceil((file.sizeMb * (temporaryPercent[tool] ?? 0)) / 100) - reusedMb;
  return (
    rejectIf(isHardRecovery(tool) && file.pendingRestore === undefined, 'database.noRestorePending', {
      store,
    }) ??
    rejectIf(lacksStream, 'database.streamMissing', { store, path: toStreamingPath(path) }) ??
    rejectIf(isServiceOffline, 'storeRestore.serviceOffline', { server }) ?? // D-80
    rejectIf(needsCleanFile && getShutdownState(file) === 'dirty', 'database.dirty', { store }) ??
    rejectIf(needsCleanFile && file.damaged === true && tool !== 'integrity', 'store.damaged', { store }) ??
    checkDestination(world, command.node, tempPath ?? path, neededMb)
  );
}

/** A defragmented copy needs an `.edb` name that no other file has. */
function checkResultPath(world: World, node: string, { keepsOriginal, tempPath = '' }: ToolRun): CheckResult {
  if (keepsOriginal !== true) return null;
  const location = locateFile(getNodeByName(world, node).name, tempPath);
  const isTaken = [location, toStreamingLocation(location)].some(
    (one) => findDataFile(world, one) !== undefined,
  );
  return rejectIf(!/\.edb$/i.test(tempPath) || isTaken, 'database.resultPathUnusable', { path: tempPath });
}

export const runDatabaseTool: CommandSpec<RunDatabaseTool> = {
  type: 'runDatabaseTool',
  schema: () =>
    z.strictObject({
      ...storeRefSchemaFields,
      tool: z.enum(databaseTools),
      tempPath: z.optional(z.string()),
      keepOriginal: z.optional(z.boolean()),
      path: z.optional(z.string()),
      createStream: z.optional(z.boolean()),
    }),
  prompt: 'eseutil /p <database>',
  query(world, command) {
    const { node, server, storageGroup, store, tool, path } = command;
    const result = runChecks([
      () => checkToolsInstalled(world, command),
      () => (path === undefined ? checkStoreExists(world, server, storageGroup, store, 'anyGroup') : null),
      () => checkAccess(world, node, toToolRun(world, command)),
      () => checkDatabase(world, command, toToolRun(world, command)),
      () => checkResultPath(world, node, toToolRun(world, command)),
    ]);
    if (!result.ok) return result;
    const run = toToolRun(world, command);
    const warning: Reason =
      run.copy === undefined
        ? { reason: 'database.repairLosesMail', params: { store } }
        : { reason: 'database.repairChangesCopy', params: { path: run.copy.path } };
    const warnings = tool === 'repair' ? [warning] : [];
    return { ok: true, warnings, simSeconds: Math.ceil(estimateToolMs(world, run) / 1000) };
  },
  unsafe(world, command) {
    const { server, storageGroup, store, tool, copy } = toToolRun(world, command);
    if (tool !== 'repair' || copy !== undefined) return null;
    const evs = getEvsByName(world, server);
    const placed = getStoreByName(world, server, storageGroup, store);
    const canRestore = placed.group !== evs.recoveryGroup && canRecoverWithoutLoss(world, evs, placed);
    return canRestore ? { rule: 'needlessRepair', subject: store } : null;
  },
  execute: (tx, command) =>
    beginDatabaseTool(tx, getNodeByName(tx.world, command.node), toToolRun(tx.world, command)),
};
