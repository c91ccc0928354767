import { z } from 'zod/mini';
import { type CheckResult, checkNameValid, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { addStore } from '../new-stores.ts';
import { findStoreByName, MAX_STORES_PER_SERVER, MAX_STORES_PER_STORAGE_GROUP, storesOf } from '../stores.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkDatabasePath,
  checkServerManageable,
  checkStorageGroupExists,
  getEvsByName,
  getStorageGroupByName,
  logsOnDatabaseDiskWarnings,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface CreateMailboxStore extends StoreRefFields {
  readonly type: 'createMailboxStore';
  readonly database: string;
}

type NewStore = CommandPayload<CreateMailboxStore>;

function checkStoreLimits(world: World, { server, storageGroup }: NewStore) {
  const inGroup = getStorageGroupByName(world, server, storageGroup).stores.length;
  const onServer = storesOf(getEvsByName(world, server)).length;
  return (
    rejectIf(inGroup >= MAX_STORES_PER_STORAGE_GROUP, 'store.tooManyInGroup', {
      storageGroup,
      limit: MAX_STORES_PER_STORAGE_GROUP,
    }) ??
    rejectIf(onServer >= MAX_STORES_PER_SERVER, 'store.tooManyOnServer', {
      server,
      limit: MAX_STORES_PER_SERVER,
    })
  );
}

/**
 * Checks the storage group, store limits, name and database path for a new mailbox or public folder store.
 * The server must exist (L-7, E-4).
 */
export function checkNewStore(world: World, command: NewStore): CheckResult {
  const { server, storageGroup, store, database } = command;
  const isTaken = (): boolean =>
    findStoreByName(getEvsByName(world, server), storageGroup, store.trim()) !== undefined;
  return (
    checkStorageGroupExists(world, server, storageGroup) ??
    checkStoreLimits(world, command) ??
    checkNameValid(store, 64) ??
    rejectIf(isTaken(), 'name.taken', { name: store }) ??
    checkDatabasePath(world, server, database, null)
  );
}

/** Creates a mailbox store in a storage group. The store starts dismounted (L-7, E-4). */
export const createMailboxStore: CommandSpec<CreateMailboxStore> = {
  type: 'createMailboxStore',
  schema: () => z.strictObject({ ...storeRefSchemaFields, database: z.string() }),
  query(world, command) {
    const { node, server, storageGroup, database } = command;
    const result = runChecks([
      () => checkServerManageable(world, node, server),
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
      storeKind: 'mailbox',
      database,
    });
  },
};
