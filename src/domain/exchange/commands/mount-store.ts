import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult, ReasonCode } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { createEmptyDatabase, findFileProblem, logMountFailure } from '../databases/mounting.ts';
import { signalStore } from '../databases/store-actions.ts';
import { canMountAnotherStorageGroup, isMemoryFragmented } from '../storage-groups.ts';
import { findUnresolvedStorePath } from '../store-paths.ts';
import { updateGroup } from '../store-updates.ts';
import { getDismountReason, MAX_STORAGE_GROUPS } from '../stores.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  checkStoreExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStoreByName,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface MountStore extends StoreRefFields {
  readonly type: 'mountStore';
}

/** The rejections that come from the Information Store, which logs them (V-76 to V-78). */
const loggedReasons: readonly ReasonCode[] = [
  'store.logDriveFull',
  'store.outOfMemory',
  'store.beingMoved',
  'store.inMaintenance',
  'store.damaged',
  'store.pathLost',
  'storageGroup.nodeFull',
];

/** Every problem with a store's files is logged as well. */
const isLogged = (reason: ReasonCode): boolean =>
  reason.startsWith('database.') || loggedReasons.includes(reason);

const locate = (world: World, { server, storageGroup, store }: MountStore) => ({
  evs: getEvsByName(world, server),
  ...getStoreByName(world, server, storageGroup, store),
});

function query(world: World, command: MountStore): CommandResult {
  const { node, server, storageGroup, store } = command;
  const known = runChecks([
    () => checkServerManageable(world, node, server),
    () => checkStoreExists(world, server, storageGroup, store, 'anyGroup'),
  ]);
  if (!known.ok) return known;
  const evs = getEvsByName(world, server);
  const placed = getStoreByName(world, server, storageGroup, store);
  const problem = getDismountReason(world, evs, placed);
  const path = findUnresolvedStorePath(world, placed.group, placed.store);
  const fileProblem = findFileProblem(world, evs, placed);
  const isFull = problem === 'nodeFull' && !canMountAnotherStorageGroup(world, evs);
  const result = runChecks([
    () => rejectIf(problem === null, 'store.alreadyMounted', { store }),
    () => rejectIf(problem === 'serverDown', 'store.serverDown', { server }),
    () => rejectIf(problem === 'logDriveFull', 'store.logDriveFull', { storageGroup }),
    () => rejectIf(problem === 'nodeFull' && isMemoryFragmented(world, evs), 'store.outOfMemory', { store }),
    () => rejectIf(problem === 'moving', 'store.beingMoved', { store }),
    () => checkStoresNotInMaintenance(world, [placed.store]),
    () => rejectIf(problem === 'damaged', 'store.damaged', { store }),
    () => (fileProblem === null ? null : rejectIf(true, fileProblem.reason, fileProblem.params)),
    () => rejectIf(path !== null, 'store.pathLost', { store, path: path ?? '' }),
    () => rejectIf(isFull, 'storageGroup.nodeFull', { storageGroup, limit: MAX_STORAGE_GROUPS }), // L-6
  ]);
  const isEmpty = placed.store.file === null;
  if (!result.ok || !isEmpty) return result;
  return { ...result, warnings: [{ reason: 'store.filesMissing', params: { store } }] };
}

/**
 * Mounts a store. If the node's limit kept the storage group from starting, this also starts the group,
 * provided that the node now has capacity (L-5).
 */
export const mountStore: CommandSpec<MountStore> = {
  type: 'mountStore',
  schema: () => z.strictObject(storeRefSchemaFields),
  query,
  execute(tx, command) {
    const { storageGroup, store } = command;
    const located = locate(tx.world, command);
    const { evs } = located;
    if (located.store.file === null) createEmptyDatabase(tx, located);
    updateGroup(tx, evs.id, storageGroup, ({ surplus: _surplus, ...group }) => group);
    signalStore(tx, located.store, { type: 'MOUNT' });
    tx.emit('store.mounted', evs.id, { server: evs.name, storageGroup, store });
  },
  logRejection(tx, command, reason) {
    if (isLogged(reason)) logMountFailure(tx, locate(tx.world, command), reason);
  },
};
