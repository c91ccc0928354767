import { z } from 'zod/mini';
import { goodName, judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { addStore } from '../store-building.ts';
import { storeNamed, storesOf, storesPerGroupLimit, storesPerServerLimit } from '../stores.ts';
import type { StoreFields } from './exchange-support.ts';
import {
  besideLogs,
  databaseRefusal,
  knownStorageGroup,
  managedServer,
  storeFields,
  theServer,
  theStorageGroup,
} from './exchange-support.ts';

export interface CreateMailboxStore extends StoreFields {
  readonly type: 'createMailboxStore';
  readonly database: string;
}

type NewStore = FieldsOf<CreateMailboxStore>;

function limitRefusal(world: World, { server, storageGroup }: NewStore) {
  const inGroup = theStorageGroup(world, server, storageGroup).stores.length;
  const onServer = storesOf(theServer(world, server)).length;
  return (
    refuseIf(inGroup >= storesPerGroupLimit, 'store.tooManyInGroup', {
      storageGroup,
      limit: storesPerGroupLimit,
    }) ??
    refuseIf(onServer >= storesPerServerLimit, 'store.tooManyOnServer', {
      server,
      limit: storesPerServerLimit,
    })
  );
}

/**
 * Checks the storage group, store limits, name and database path for a new mailbox or public folder store.
 * The server must exist (L-7, E-4).
 */
export function newStoreRefusal(world: World, command: NewStore): Refusal {
  const { server, storageGroup, store, database } = command;
  const isTaken = (): boolean => storeNamed(theServer(world, server), storageGroup, store) !== undefined;
  return (
    knownStorageGroup(world, server, storageGroup) ??
    limitRefusal(world, command) ??
    goodName(store, 64) ??
    refuseIf(isTaken(), 'name.taken', { name: store }) ??
    databaseRefusal(world, server, database, null)
  );
}

/** Creates a mailbox store in a storage group. The store starts dismounted (L-7, E-4). */
export const createMailboxStore: CommandSpec<CreateMailboxStore> = {
  type: 'createMailboxStore',
  schema: () => z.strictObject({ ...storeFields, database: z.string() }),
  place: 'Exchange System Manager ▸ storage group ▸ New ▸ Mailbox Store',
  query(world, command) {
    const { node, server, storageGroup, database } = command;
    const verdict = judge([() => managedServer(world, node, server), () => newStoreRefusal(world, command)]);
    if (!verdict.ok) return verdict;
    return { ...verdict, warnings: besideLogs(theStorageGroup(world, server, storageGroup), { database }) };
  },
  execute(tx, { server, storageGroup, store, database }) {
    addStore(tx, theServer(tx.world, server), storageGroup, {
      name: store.trim(),
      storeKind: 'mailbox',
      database,
    });
  },
};
