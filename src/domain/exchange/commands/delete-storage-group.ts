import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { putStorageGroups } from '../store-updates.ts';
import type { StorageGroupRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  checkStorageGroupExists,
  getEvsByName,
  getStorageGroupByName,
  storageGroupRefSchemaFields,
} from './exchange-support.ts';

export interface DeleteStorageGroup extends StorageGroupRefFields {
  readonly type: 'deleteStorageGroup';
}

/** Deletes an empty storage group. Its log files remain on disk [GK]. */
export const deleteStorageGroup: CommandSpec<DeleteStorageGroup> = {
  type: 'deleteStorageGroup',
  schema: () => z.strictObject(storageGroupRefSchemaFields),
  query(world, { node, server, storageGroup }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStorageGroupExists(world, server, storageGroup, 'anyGroup'),
      () => {
        const stores = getStorageGroupByName(world, server, storageGroup).stores.length;
        return rejectIf(stores > 0, 'storageGroup.notEmpty', { storageGroup, stores });
      },
    ]);
    if (!result.ok) return result;
    const path = getStorageGroupByName(world, server, storageGroup).logPath;
    return { ...result, warnings: [{ reason: 'storageGroup.filesStay', params: { path } }] };
  },
  execute(tx, { server, storageGroup }) {
    const evs = getEvsByName(tx.world, server);
    const deleted = getStorageGroupByName(tx.world, server, storageGroup);
    const { recoveryGroup, ...withoutRecoveryGroup } = evs;
    if (deleted === recoveryGroup) tx.put('evs', evs.id, withoutRecoveryGroup);
    else
      putStorageGroups(
        tx,
        evs,
        evs.storageGroups.filter((group) => group !== deleted),
      );
    tx.emit('storageGroup.deleted', evs.id, {
      server: evs.name,
      storageGroup: deleted.name,
      path: deleted.logPath,
    });
  },
};
