import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  checkStoreExists,
  getEvsByName,
  getStoreByName,
  type StoreRefFields,
  storeRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { databaseMb } from '../../stores.ts';
import { getDatabaseFile, getShutdownState } from '../database-files.ts';
import {
  beginDatabaseTool,
  type DatabaseTool,
  databaseTools,
  estimateToolMs,
  getToolProgram,
} from '../database-tools.ts';
import type { LocatedStore } from '../operations.ts';
import { getStoreServiceState } from '../store-host.ts';
import { checkDestination } from './file-support.ts';
import { checkDatabaseAccessible, checkToolsInstalled } from './tool-support.ts';

/** Runs `eseutil` or `isinteg` on a dismounted store, on the node that owns its disk (D-83). */
export interface RunDatabaseTool extends StoreRefFields {
  readonly type: 'runDatabaseTool';
  readonly tool: DatabaseTool;
  /** The path of the temporary database (`/t`). By default, it is next to the database. */
  readonly tempPath?: string;
}

/** The free space that a tool needs for its temporary database, as a share of the database (D-77, D-78). */
const temporaryPercent: Readonly<Partial<Record<DatabaseTool, number>>> = { repair: 20, defragment: 110 };

const locate = (world: World, { server, storageGroup, store }: RunDatabaseTool): LocatedStore => ({
  evs: getEvsByName(world, server),
  ...getStoreByName(world, server, storageGroup, store),
});

function checkDatabaseState(world: World, located: LocatedStore, tool: DatabaseTool): CheckResult {
  const { evs, store } = located;
  const params = { store: store.name };
  const file = getDatabaseFile(world, evs, located);
  if (file === undefined) return rejectIf(true, 'file.notFound', { path: store.database });
  if (tool === 'hardRecovery' || tool === 'hardRecoveryToBackup')
    return rejectIf(file.pendingRestore === undefined, 'database.noRestorePending', params);
  if (tool === 'repair' || tool === 'checksum') return null;
  const isIsinteg = getToolProgram(tool) === 'isinteg';
  return (
    rejectIf(isIsinteg && getStoreServiceState(world, evs) !== 'running', 'storeRestore.serviceOffline', {
      server: evs.name,
    }) ?? // D-80
    rejectIf(getShutdownState(file) === 'dirty', 'database.dirty', params) ??
    rejectIf(store.damaged === true && tool !== 'integrity', 'store.damaged', params)
  );
}

function checkTemporarySpace(
  world: World,
  { store }: LocatedStore,
  { node, tool, tempPath }: RunDatabaseTool,
): CheckResult {
  // The partial file of an earlier defragmentation is overwritten.
  const reusedMb = tempPath === undefined ? (store.halfFileMb ?? 0) : 0;
  const neededMb = Math.ceil((databaseMb(store) * (temporaryPercent[tool] ?? 0)) / 100) - reusedMb;
  return checkDestination(world, node, tempPath ?? store.database, neededMb);
}

export const runDatabaseTool: CommandSpec<RunDatabaseTool> = {
  type: 'runDatabaseTool',
  schema: () =>
    z.strictObject({
      ...storeRefSchemaFields,
      tool: z.enum(databaseTools),
      tempPath: z.optional(z.string()),
    }),
  place: 'Command Prompt',
  prompt: 'eseutil /p <database>',
  query(world, command) {
    const { node, server, storageGroup, store, tool } = command;
    const verdict = runChecks([
      () => checkToolsInstalled(world, command),
      () => checkStoreExists(world, server, storageGroup, store, 'anyGroup'),
      () => checkDatabaseAccessible(world, node, locate(world, command)),
      () => checkDatabaseState(world, locate(world, command), tool),
      () => checkTemporarySpace(world, locate(world, command), command),
    ]);
    if (!verdict.ok) return verdict;
    const warnings =
      tool === 'repair' ? ([{ reason: 'database.repairLosesMail', params: { store } }] as const) : [];
    return {
      ok: true,
      warnings,
      simSeconds: Math.ceil(estimateToolMs(world, locate(world, command), tool) / 1000),
    };
  },
  execute(tx, command) {
    const { node, tool, tempPath } = command;
    const options = tempPath === undefined ? { tool } : { tool, tempPath };
    beginDatabaseTool(tx, getNodeByName(tx.world, node), locate(tx.world, command), options);
  },
};
