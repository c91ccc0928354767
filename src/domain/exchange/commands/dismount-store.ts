import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { signalStore } from '../databases/store-actions.ts';
import { getDismountReason } from '../stores.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  checkStoreExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStoreByName,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface DismountStore extends StoreRefFields {
  readonly type: 'dismountStore';
}

/**
 * Dismounts a store. It stays dismounted, even after a restart or failover, until an administrator mounts it.
 */
export const dismountStore: CommandSpec<DismountStore> = {
  type: 'dismountStore',
  schema: () => z.strictObject(storeRefSchemaFields),
  query(world, { node, server, storageGroup, store }) {
    const known = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStoreExists(world, server, storageGroup, store, 'anyGroup'),
    ]);
    if (!known.ok) return known;
    const placed = getStoreByName(world, server, storageGroup, store);
    const problem = getDismountReason(world, getEvsByName(world, server), placed);
    const result = runChecks([
      () => rejectIf(problem === 'serverDown', 'store.serverDown', { server }),
      () => rejectIf(problem === 'moving', 'store.beingMoved', { store }),
      () => checkStoresNotInMaintenance(world, [placed.store]),
      () => rejectIf(problem !== null, 'store.alreadyDismounted', { store }),
    ]);
    const users = placed.store.mailboxes;
    if (!result.ok || users === 0) return result;
    return { ...result, warnings: [{ reason: 'store.usersLoseMail', params: { store, users } }] };
  },
  execute(tx, { server, storageGroup, store }) {
    const evs = getEvsByName(tx.world, server);
    signalStore(tx, getStoreByName(tx.world, server, storageGroup, store).store, { type: 'DISMOUNT' });
    tx.emit('store.dismounted', evs.id, { server: evs.name, storageGroup, store });
  },
};
