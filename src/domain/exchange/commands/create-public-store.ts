import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { publicStoreOf } from '../server-roles.ts';
import { addStore } from '../store-building.ts';
import { newStoreRefusal } from './create-mailbox-store.ts';
import type { StoreFields } from './exchange-support.ts';
import { besideLogs, managedServer, storeFields, theServer, theStorageGroup } from './exchange-support.ts';

export interface CreatePublicStore extends StoreFields {
  readonly type: 'createPublicStore';
  readonly database: string;
}

/** Creates a public folder store, which starts dismounted. A server can have only one (E-68, L-7). */
export const createPublicStore: CommandSpec<CreatePublicStore> = {
  type: 'createPublicStore',
  schema: () => z.strictObject({ ...storeFields, database: z.string() }),
  place: 'Exchange System Manager ▸ storage group ▸ New ▸ Public Store',
  query(world, command) {
    const { node, server, storageGroup, database } = command;
    const verdict = judge([
      () => managedServer(world, node, server),
      () => {
        const store = publicStoreOf(theServer(world, server))?.store.name;
        return refuseIf(store !== undefined, 'store.publicExists', { server, store: store ?? '' });
      },
      () => newStoreRefusal(world, command),
    ]);
    if (!verdict.ok) return verdict;
    return { ...verdict, warnings: besideLogs(theStorageGroup(world, server, storageGroup), { database }) };
  },
  execute(tx, { server, storageGroup, store, database }) {
    addStore(tx, theServer(tx.world, server), storageGroup, {
      name: store.trim(),
      storeKind: 'public',
      database,
    });
  },
};
