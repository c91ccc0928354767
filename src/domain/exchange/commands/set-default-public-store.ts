import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDefaultPublicStoreServer, publicStoreOf } from '../server-roles.ts';
import { updateStore } from '../store-updates.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  checkStoreExists,
  getEvsByName,
  getStoreByName,
  storeRefSchemaFields,
} from './exchange-support.ts';

/** The command to make the public folder store on `publicServer` the default for a mailbox store. */
export interface SetDefaultPublicStore extends StoreRefFields {
  readonly type: 'setDefaultPublicStore';
  readonly publicServer: string;
}

/** Sets the default public folder store for the users of a mailbox store (E-68). */
export const setDefaultPublicStore: CommandSpec<SetDefaultPublicStore> = {
  type: 'setDefaultPublicStore',
  schema: () => z.strictObject({ ...storeRefSchemaFields, publicServer: z.string() }),
  query: (world, { node, server, storageGroup, store, publicServer }) =>
    runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStoreExists(world, server, storageGroup, store),
      () => {
        const { storeKind } = getStoreByName(world, server, storageGroup, store).store;
        return rejectIf(storeKind !== 'mailbox', 'store.notMailbox', { store });
      },
      () => checkServerManageable(world, node, publicServer),
      () => {
        const target = getEvsByName(world, publicServer);
        const { store: row } = getStoreByName(world, server, storageGroup, store);
        const isSame =
          findDefaultPublicStoreServer(world, getEvsByName(world, server), row)?.id === target.id;
        return (
          rejectIf(publicStoreOf(target) === undefined, 'publicFolders.noStore', { server: publicServer }) ??
          rejectIf(isSame, 'publicFolders.alreadyDefault', { server: publicServer, store })
        );
      },
    ]),
  execute(tx, { server, storageGroup, store, publicServer }) {
    const evs = getEvsByName(tx.world, server);
    const target = getEvsByName(tx.world, publicServer);
    updateStore(
      tx,
      evs.id,
      getStoreByName(tx.world, server, storageGroup, store),
      ({ publicServer: _before, ...one }) =>
        target.id === evs.id ? one : { ...one, publicServer: target.id },
    );
    tx.emit('store.publicStoreChanged', evs.id, { server: evs.name, store, publicServer: target.name });
  },
};
