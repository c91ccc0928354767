import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { addStore } from '../new-stores.ts';
import { publicStoreOf } from '../server-roles.ts';
import { checkNewStore } from './create-mailbox-store.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  getEvsByName,
  getStorageGroupByName,
  logsOnDatabaseDiskWarnings,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface CreatePublicStore extends StoreRefFields {
  readonly type: 'createPublicStore';
  readonly database: string;
}

/** Creates a public folder store, which starts dismounted. A server can have only one (E-68, L-7). */
export const createPublicStore: CommandSpec<CreatePublicStore> = {
  type: 'createPublicStore',
  schema: () => z.strictObject({ ...storeRefSchemaFields, database: z.string() }),
  query(world, command) {
    const { node, server, storageGroup, database } = command;
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () => {
        const store = publicStoreOf(getEvsByName(world, server))?.store.name;
        return rejectIf(store !== undefined, 'store.publicExists', { server, store: store ?? '' });
      },
      () => checkNewStore(world, command),
    ]);
    if (!result.ok) return result;
    return {
      ...result,
      warnings: logsOnDatabaseDiskWarnings(getStorageGroupByName(world, server, storageGroup), { database }),
    };
  },
  execute(tx, { server, storageGroup, store, database }) {
    addStore(tx, getEvsByName(tx.world, server), storageGroup, {
      name: store.trim(),
      storeKind: 'public',
      database,
    });
  },
};
