import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { replaceLooseFile, toLooseDatabase } from '../databases/loose-files.ts';
import {
  hasLastPublicStoreInAdminGroup,
  hasServerRole,
  listStoresUsingPublicStore,
} from '../server-roles.ts';
import { updateGroup } from '../store-updates.ts';
import { getDismountReason, isRecoveryGroup } from '../stores.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  checkStoreExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStoreByName,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface DeleteStore extends StoreRefFields {
  readonly type: 'deleteStore';
}

/**
 * Checks that a public folder store is empty, is not a default public store, and is not the last one in its
 * administrative group (E-68).
 */
function checkPublicStoreDeletable(world: World, { server, store }: DeleteStore): CheckResult {
  const evs = getEvsByName(world, server);
  const users = listStoresUsingPublicStore(world, evs);
  const { administrativeGroup } = evs;
  return (
    rejectIf(hasLastPublicStoreInAdminGroup(world, evs), 'store.lastPublic', {
      store,
      administrativeGroup,
    }) ??
    rejectIf(hasServerRole(world, evs, 'publicFolders'), 'store.holdsFolders', { store }) ??
    rejectIf(users.length > 0, 'store.isDefaultPublic', {
      store,
      stores: users.map(({ placed }) => placed.store.name).join(', '),
    })
  );
}

/**
 * Deletes an empty, dismounted store from Active Directory. Its files remain on disk. The order of the checks
 * is based on general knowledge [GK].
 */
export const deleteStore: CommandSpec<DeleteStore> = {
  type: 'deleteStore',
  schema: () => z.strictObject(storeRefSchemaFields),
  query(world, command) {
    const { node, server, storageGroup, store } = command;
    const known = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStoreExists(world, server, storageGroup, store, 'anyGroup'),
    ]);
    if (!known.ok) return known;
    const placed = getStoreByName(world, server, storageGroup, store);
    const problem = getDismountReason(world, getEvsByName(world, server), placed);
    const { mailboxes, storeKind, database, file } = placed.store;
    const result = runChecks([
      () => rejectIf(mailboxes > 0, 'store.hasMailboxes', { store, mailboxes }),
      () => (storeKind === 'public' ? checkPublicStoreDeletable(world, command) : null),
      () => rejectIf(problem === 'moving', 'store.beingMoved', { store }),
      () => checkStoresNotInMaintenance(world, [placed.store]),
      () => rejectIf(problem === null, 'store.stillMounted', { store }),
    ]);
    if (!result.ok || file === null) return result;
    return { ...result, warnings: [{ reason: 'store.filesStay', params: { path: database } }] };
  },
  execute(tx, { server, storageGroup, store }) {
    const evs = getEvsByName(tx.world, server);
    const { store: deleted, group } = getStoreByName(tx.world, server, storageGroup, store);
    tx.setChart(deleted.id, null);
    updateGroup(tx, evs.id, storageGroup, (one) => ({
      ...one,
      stores: one.stores.filter((row) => row !== deleted),
    }));
    // The files of a recovered database can still be swapped in, or added to the recovery storage group again.
    if (isRecoveryGroup(evs, group))
      replaceLooseFile(tx, evs, undefined, toLooseDatabase(tx.world, evs, { group, store: deleted }));
    const data = { server: evs.name, storageGroup: group.name, store: deleted.name, path: deleted.database };
    tx.emit('store.deleted', evs.id, data);
  },
};
