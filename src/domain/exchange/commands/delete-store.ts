import { z } from 'zod/mini';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { hasRole, isLastPublicStore, usersOfPublicStore } from '../server-roles.ts';
import { patchStorageGroup } from '../store-building.ts';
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

export interface DeleteStore extends StoreFields {
  readonly type: 'deleteStore';
}

/**
 * A public folder store can be deleted only if it is empty, is not a default public store, and is not the
 * last one in its administrative group (E-68).
 */
function publicRefusal(world: World, { server, store }: DeleteStore): Refusal {
  const evs = theServer(world, server);
  const users = usersOfPublicStore(world, evs);
  const { administrativeGroup } = evs;
  return (
    refuseIf(isLastPublicStore(world, evs), 'store.lastPublic', { store, administrativeGroup }) ??
    refuseIf(hasRole(world, evs, 'publicFolders'), 'store.holdsFolders', { store }) ??
    refuseIf(users.length > 0, 'store.isDefaultPublic', {
      store,
      stores: users.map(({ placed }) => placed.store.name).join(', '),
    })
  );
}

/**
 * Deletes a store from Active Directory. Its files remain on disk. The order of the checks is based on
 * general knowledge [GK].
 */
export const deleteStore: CommandSpec<DeleteStore> = {
  type: 'deleteStore',
  schema: () => z.strictObject(storeFields),
  place: 'Exchange System Manager ▸ store ▸ Delete',
  query(world, command) {
    const { node, server, storageGroup, store } = command;
    const known = judge([
      () => managedServer(world, node, server),
      () => knownStore(world, server, storageGroup, store),
    ]);
    if (!known.ok) return known;
    const placed = theStore(world, server, storageGroup, store);
    const problem = storeProblem(world, theServer(world, server), placed);
    const { mailboxes, storeKind, database, filesMissing } = placed.store;
    const verdict = judge([
      () => refuseIf(mailboxes > 0, 'store.hasMailboxes', { store, mailboxes }),
      () => (storeKind === 'public' ? publicRefusal(world, command) : null),
      () => refuseIf(problem === 'moving', 'store.beingMoved', { store }),
      () => notInMaintenance([placed.store]),
      () => refuseIf(problem === null, 'store.stillMounted', { store }),
    ]);
    if (!verdict.ok || filesMissing === true) return verdict;
    return { ...verdict, warnings: [{ reason: 'store.filesStay', params: { path: database } }] };
  },
  execute(tx, { server, storageGroup, store }) {
    const evs = theServer(tx.world, server);
    const { store: gone, group } = theStore(tx.world, server, storageGroup, store);
    patchStorageGroup(tx, evs, storageGroup, (one) => ({
      ...one,
      stores: one.stores.filter((row) => row !== gone),
    }));
    const data = { server: evs.name, storageGroup: group.name, store: gone.name, path: gone.database };
    tx.emit('store.deleted', evs.id, data);
  },
};
