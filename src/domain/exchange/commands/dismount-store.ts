import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { patchStore } from '../store-building.ts';
import { storeProblem } from '../stores.ts';
import type { StoreFields } from './exchange-support.ts';
import {
  knownStore,
  managedServer,
  notInMaintenance,
  storeFields,
  theServer,
  theStore,
} from './exchange-support.ts';

export interface DismountStore extends StoreFields {
  readonly type: 'dismountStore';
}

/**
 * Dismounts a store. It stays dismounted, even after a restart or failover, until an administrator mounts it.
 */
export const dismountStore: CommandSpec<DismountStore> = {
  type: 'dismountStore',
  schema: () => z.strictObject(storeFields),
  place: 'Exchange System Manager ▸ store ▸ Dismount Store',
  query(world, { node, server, storageGroup, store }) {
    const known = judge([
      () => managedServer(world, node, server),
      () => knownStore(world, server, storageGroup, store),
    ]);
    if (!known.ok) return known;
    const placed = theStore(world, server, storageGroup, store);
    const problem = storeProblem(world, theServer(world, server), placed);
    const verdict = judge([
      () => refuseIf(problem === 'serverDown', 'store.serverDown', { server }),
      () => refuseIf(problem === 'moving', 'store.beingMoved', { store }),
      () => notInMaintenance([placed.store]),
      () => refuseIf(problem !== null, 'store.alreadyDismounted', { store }),
    ]);
    const users = placed.store.mailboxes;
    if (!verdict.ok || users === 0) return verdict;
    return { ...verdict, warnings: [{ reason: 'store.usersLoseMail', params: { store, users } }] };
  },
  execute(tx, { server, storageGroup, store }) {
    const evs = theServer(tx.world, server);
    patchStore(tx, evs, storageGroup, store, (one) => ({ ...one, dismounted: true }));
    tx.emit('store.dismounted', evs.id, { server: evs.name, storageGroup, store });
  },
};
