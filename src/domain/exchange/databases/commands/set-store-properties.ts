import { z } from 'zod/mini';
import { runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import {
  checkServerManageable,
  checkStoreExists,
  getEvsByName,
  getStoreByName,
  type StoreRefFields,
  storeRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { updateStore } from '../../store-updates.ts';

export interface SetStoreProperties extends StoreRefFields {
  readonly type: 'setStoreProperties';
  /** The "This database can be overwritten by a restore" check box (D-36). */
  readonly canBeOverwritten: boolean;
}

export const setStoreProperties: CommandSpec<SetStoreProperties> = {
  type: 'setStoreProperties',
  schema: () => z.strictObject({ ...storeRefSchemaFields, canBeOverwritten: z.boolean() }),
  query: (world, { node, server, storageGroup, store }) =>
    runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStoreExists(world, server, storageGroup, store, 'anyGroup'),
    ]),
  execute(tx, { server, storageGroup, store, canBeOverwritten }) {
    const placed = getStoreByName(tx.world, server, storageGroup, store);
    updateStore(tx, getEvsByName(tx.world, server).id, placed, (one) => ({ ...one, canBeOverwritten }));
  },
};
