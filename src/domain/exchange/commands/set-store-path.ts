import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { beginMoveDatabase, databaseMoveMs, databaseMoveWarnings } from '../database-moves.ts';
import { isStorageGroupBeingMoved } from '../stores.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkDatabasePath,
  checkServerManageable,
  checkStoreExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStorageGroupByName,
  getStoreByName,
  logsOnDatabaseDiskWarnings,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface SetStorePath extends StoreRefFields {
  readonly type: 'setStorePath';
  readonly database: string;
}

/** Moves a store's database files. The store is dismounted during the move (E-4, A-37). */
export const setStorePath: CommandSpec<SetStorePath> = {
  type: 'setStorePath',
  schema: () => z.strictObject({ ...storeRefSchemaFields, database: z.string() }),
  query(world, { node, server, storageGroup, store, database }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStoreExists(world, server, storageGroup, store),
      () => {
        const current = getStoreByName(world, server, storageGroup, store).store;
        return rejectIf(current.database === database, 'path.unchanged');
      },
      () => checkStoresNotInMaintenance(world, [getStoreByName(world, server, storageGroup, store).store]),
      () =>
        checkDatabasePath(world, server, database, getStoreByName(world, server, storageGroup, store).store),
      () => {
        const evs = getEvsByName(world, server);
        const busy = isStorageGroupBeingMoved(world, evs, getStorageGroupByName(world, server, storageGroup));
        return rejectIf(busy, 'store.beingMoved', { store });
      },
    ]);
    if (!result.ok) return result;
    const { store: row, group } = getStoreByName(world, server, storageGroup, store);
    return {
      ...result,
      warnings: [...databaseMoveWarnings(store, [row]), ...logsOnDatabaseDiskWarnings(group, { database })],
      simSeconds: databaseMoveMs(world, row) / 1000,
    };
  },
  execute(tx, { type: _type, ...fields }) {
    const { store } = getStoreByName(tx.world, fields.server, fields.storageGroup, fields.store);
    beginMoveDatabase(tx, fields, databaseMoveMs(tx.world, store));
  },
};
