import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import {
  checkStorageGroupExists,
  getEvsByName,
  getStorageGroupByName,
  type StorageGroupRefFields,
  storageGroupRefSchemaFields,
} from '../../commands/exchange-support.ts';
import type { MessageStore } from '../../world.ts';
import { findFileProblem, softRecover } from '../mounting.ts';
import { updateGroup } from '../tracking.ts';
import { checkPathReachable } from './file-support.ts';
import { checkDatabaseAccessible, checkToolsInstalled } from './tool-support.ts';

export interface ReplayLogs extends StorageGroupRefFields {
  readonly type: 'replayLogs';
}

function checkStore(
  world: World,
  { node, server, storageGroup }: ReplayLogs,
  store: MessageStore,
): CheckResult {
  const located = {
    evs: getEvsByName(world, server),
    group: getStorageGroupByName(world, server, storageGroup),
    store,
  };
  const problem = findFileProblem(world, located.evs, located);
  return (
    checkDatabaseAccessible(world, node, located) ??
    rejectIf(problem?.reason === 'database.logMissing', 'database.logMissing', problem?.params)
  );
}

/** Runs soft recovery on a storage group whose stores are all dismounted (D-76). */
export const replayLogs: CommandSpec<ReplayLogs> = {
  type: 'replayLogs',
  schema: () => z.strictObject(storageGroupRefSchemaFields),
  place: 'Command Prompt',
  prompt: 'eseutil /r E00',
  query(world, command) {
    const known = runChecks([
      () => checkToolsInstalled(world, command),
      () => checkStorageGroupExists(world, command.server, command.storageGroup, 'anyGroup'),
    ]);
    if (!known.ok) return known;
    const { stores, logPath } = getStorageGroupByName(world, command.server, command.storageGroup);
    return runChecks([
      () => checkPathReachable(world, command.node, logPath),
      ...stores.map((store) => () => checkStore(world, command, store)),
    ]);
  },
  execute(tx, { server, storageGroup }) {
    const evs = getEvsByName(tx.world, server);
    const group = updateGroup(tx, evs.id, storageGroup);
    for (const store of group.stores) softRecover(tx, evs, { group, store });
  },
};
