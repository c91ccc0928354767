import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Verdict } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import { lostPath } from '../mail-paths.ts';
import { hasRoomForGroup } from '../storage-groups.ts';
import { patchStorageGroup } from '../store-building.ts';
import { storageGroupLimit, storeProblem } from '../stores.ts';
import type { StoreFields } from './exchange-support.ts';
import {
  knownStore,
  managedServer,
  notInMaintenance,
  storeFields,
  theServer,
  theStore,
} from './exchange-support.ts';

export interface MountStore extends StoreFields {
  readonly type: 'mountStore';
}

function query(world: World, command: MountStore): Verdict {
  const { node, server, storageGroup, store } = command;
  const known = judge([
    () => managedServer(world, node, server),
    () => knownStore(world, server, storageGroup, store),
  ]);
  if (!known.ok) return known;
  const evs = theServer(world, server);
  const placed = theStore(world, server, storageGroup, store);
  const problem = storeProblem(world, evs, placed);
  const path = lostPath(world, placed.group, placed.store);
  const isFull = problem === 'nodeFull' && !hasRoomForGroup(world, evs);
  const verdict = judge([
    () => refuseIf(problem === null, 'store.alreadyMounted', { store }),
    () => refuseIf(problem === 'serverDown', 'store.serverDown', { server }),
    () => refuseIf(problem === 'logDriveFull', 'store.logDriveFull', { storageGroup }),
    () => refuseIf(problem === 'moving', 'store.beingMoved', { store }),
    () => notInMaintenance([placed.store]),
    () => refuseIf(problem === 'damaged', 'store.damaged', { store }),
    () => refuseIf(path !== null, 'store.pathLost', { store, path: path ?? '' }),
    () => refuseIf(isFull, 'storageGroup.nodeFull', { storageGroup, limit: storageGroupLimit }), // L-6
  ]);
  const isEmpty = placed.store.filesMissing === true;
  if (!verdict.ok || !isEmpty) return verdict;
  return { ...verdict, warnings: [{ reason: 'store.filesMissing', params: { store } }] };
}

/**
 * Mounts a store. If the node's limit kept the storage group from starting, this also starts the group,
 * provided that the node now has capacity (L-5).
 */
export const mountStore: CommandSpec<MountStore> = {
  type: 'mountStore',
  schema: () => z.strictObject(storeFields),
  place: 'Exchange System Manager ▸ store ▸ Mount Store',
  query,
  execute(tx, { server, storageGroup, store }) {
    const evs = theServer(tx.world, server);
    const meant = theStore(tx.world, server, storageGroup, store).store;
    patchStorageGroup(tx, evs, storageGroup, ({ surplus: _surplus, ...group }) => ({
      ...group,
      stores: group.stores.map((one) => {
        if (one !== meant) return one;
        const { dismounted: _dismounted, filesMissing: _missing, ...mounted } = one;
        return mounted;
      }),
    }));
    tx.emit('store.mounted', evs.id, { server: evs.name, storageGroup, store });
  },
};
