import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import type { World } from '../../../core/world.ts';
import {
  checkDatabasePath,
  checkServerManageable,
  checkStoreExists,
  getEvsByName,
  getStoreByName,
  type StoreRefFields,
  storeRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { addStore } from '../../new-stores.ts';
import { updateGroup } from '../../store-updates.ts';
import { findStoreByName, RECOVERY_GROUP_NAME } from '../../stores.ts';
import { changeDataFiles, isDataFileLocked } from '../data-files.ts';
import { isAtLocation, isDatabaseOf } from '../loose-files.ts';
import type { LooseFile } from '../world.ts';

/** Adds a store to the recovery storage group. `storageGroup` and `store` name the original. */
export interface AddToRecovery extends StoreRefFields {
  readonly type: 'addToRecovery';
  /** The path of the recovered `.edb` file. Defaults to the original name in the group's system folder. */
  readonly database?: string;
}

function getDatabasePath(world: World, { server, storageGroup, store, database }: AddToRecovery): string {
  const { systemPath } = assertDefined(getEvsByName(world, server).recoveryGroup);
  return (
    database ??
    getStoreByName(world, server, storageGroup, store).store.database.replace(/^.*(?=\\)/, () => systemPath)
  );
}

function findFileAtPath(world: World, command: AddToRecovery): LooseFile | undefined {
  const path = getDatabasePath(world, command);
  return getEvsByName(world, command.server).looseFiles?.find((file) => isAtLocation(file, { path }));
}

/** A database that is already at the path is used, provided that it belongs to the store and is not open. */
function checkExistingFile(world: World, command: AddToRecovery): CheckResult {
  const file = findFileAtPath(world, command);
  if (file === undefined) return null;
  const original = getStoreByName(world, command.server, command.storageGroup, command.store);
  return (
    rejectIf(!isDatabaseOf(file, original), 'database.otherStore', {
      path: file.path,
      store: command.store,
    }) ??
    rejectIf(isDataFileLocked(world, getEvsByName(world, command.server), file), 'file.inUse', {
      path: file.path,
    })
  );
}

/** The group takes mailbox stores from one storage group at a time (D-51). */
function checkStoreEligible(world: World, { server, storageGroup, store }: AddToRecovery): CheckResult {
  const evs = getEvsByName(world, server);
  const original = getStoreByName(world, server, storageGroup, store);
  const { stores = [], recovers = '' } = evs.recoveryGroup ?? {};
  return (
    rejectIf(evs.recoveryGroup === undefined, 'recoveryGroup.missing', { server }) ??
    rejectIf(original.store.storeKind === 'public', 'recoveryGroup.publicStore') ??
    rejectIf(stores.length > 0 && recovers !== original.group.name, 'recoveryGroup.otherGroup', {
      storageGroup: recovers,
    }) ??
    rejectIf(findStoreByName(evs, RECOVERY_GROUP_NAME, store) !== undefined, 'name.taken', { name: store })
  );
}

export const addToRecovery: CommandSpec<AddToRecovery> = {
  type: 'addToRecovery',
  schema: () => z.strictObject({ ...storeRefSchemaFields, database: z.optional(z.string()) }),
  query: (world, command) =>
    runChecks([
      () => checkServerManageable(world, command.node, command.server),
      () => checkStoreExists(world, command.server, command.storageGroup, command.store),
      () => checkStoreEligible(world, command),
      () => checkDatabasePath(world, command.server, getDatabasePath(world, command), null, 'allow'),
      () => checkExistingFile(world, command),
    ]),
  execute(tx, command) {
    const evs = getEvsByName(tx.world, command.server);
    const original = getStoreByName(tx.world, command.server, command.storageGroup, command.store);
    const database = getDatabasePath(tx.world, command);
    updateGroup(tx, evs.id, RECOVERY_GROUP_NAME, (group) => ({ ...group, recovers: original.group.name }));
    addStore(tx, evs, RECOVERY_GROUP_NAME, {
      name: original.store.name,
      storeKind: 'mailbox',
      database,
      file: null,
      databaseGuid: tx.nextNumber(),
      canBeOverwritten: true,
    });
    // The store uses a database that is already at its path.
    changeDataFiles(tx, evs, (files) => files);
  },
};
