import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { beginMoveDatabase, databaseMoveMs, noUsersLoseMail } from '../database-moves.ts';
import { isBeingMoved } from '../stores.ts';
import type { StoreFields } from './exchange-support.ts';
import {
  besideLogs,
  databaseRefusal,
  knownStore,
  managedServer,
  notInMaintenance,
  storeFields,
  theServer,
  theStorageGroup,
  theStore,
} from './exchange-support.ts';

export interface SetStorePath extends StoreFields {
  readonly type: 'setStorePath';
  readonly database: string;
}

/** Moves a store's database files. The store is dismounted during the move (E-4, A-37). */
export const setStorePath: CommandSpec<SetStorePath> = {
  type: 'setStorePath',
  schema: () => z.strictObject({ ...storeFields, database: z.string() }),
  place: 'Exchange System Manager ▸ store ▸ Properties ▸ Database',
  query(world, { node, server, storageGroup, store, database }) {
    const verdict = judge([
      () => managedServer(world, node, server),
      () => knownStore(world, server, storageGroup, store),
      () => {
        const now = theStore(world, server, storageGroup, store).store;
        return refuseIf(now.database === database, 'path.unchanged');
      },
      () => notInMaintenance([theStore(world, server, storageGroup, store).store]),
      () => databaseRefusal(world, server, database, theStore(world, server, storageGroup, store).store),
      () => {
        const evs = theServer(world, server);
        const busy = isBeingMoved(world, evs, theStorageGroup(world, server, storageGroup));
        return refuseIf(busy, 'store.beingMoved', { store });
      },
    ]);
    if (!verdict.ok) return verdict;
    const { store: row, group } = theStore(world, server, storageGroup, store);
    return {
      ...verdict,
      warnings: [...noUsersLoseMail(store, [row]), ...besideLogs(group, { database })],
      simSeconds: databaseMoveMs(world, row) / 1000,
    };
  },
  execute(tx, { type: _type, ...fields }) {
    const { store } = theStore(tx.world, fields.server, fields.storageGroup, fields.store);
    beginMoveDatabase(tx, fields, databaseMoveMs(tx.world, store));
  },
};
