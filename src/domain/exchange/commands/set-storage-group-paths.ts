import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { beginMoveDatabase, databaseMoveWarnings, logMoveMs } from '../database-moves.ts';
import { isStorageGroupBeingMoved } from '../stores.ts';
import type { StorageGroupRefFields } from './exchange-support.ts';
import {
  checkDataPath,
  checkServerManageable,
  checkStorageGroupExists,
  checkStoresNotInMaintenance,
  getEvsByName,
  getStorageGroupByName,
  logsOnDatabaseDiskWarnings,
  storageGroupRefSchemaFields,
} from './exchange-support.ts';

export interface SetStorageGroupPaths extends StorageGroupRefFields {
  readonly type: 'setStorageGroupPaths';
  readonly logPath: string;
  readonly systemPath: string;
}

/**
 * Moves a storage group's transaction logs and system files. All its stores are dismounted during the move
 * (E-4, A-37).
 */
export const setStorageGroupPaths: CommandSpec<SetStorageGroupPaths> = {
  type: 'setStorageGroupPaths',
  schema: () =>
    z.strictObject({ ...storageGroupRefSchemaFields, logPath: z.string(), systemPath: z.string() }),
  query(world, { node, server, storageGroup, logPath, systemPath }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStorageGroupExists(world, server, storageGroup),
      () => {
        const group = getStorageGroupByName(world, server, storageGroup);
        const isSame = group.logPath === logPath && group.systemPath === systemPath;
        return rejectIf(isSame, 'path.unchanged');
      },
      () => checkDataPath(world, server, logPath),
      () => checkDataPath(world, server, systemPath),
      () => checkStoresNotInMaintenance(world, getStorageGroupByName(world, server, storageGroup).stores),
      () => {
        const evs = getEvsByName(world, server);
        const busy = isStorageGroupBeingMoved(world, evs, getStorageGroupByName(world, server, storageGroup));
        return rejectIf(busy, 'store.beingMoved', { store: storageGroup });
      },
    ]);
    if (!result.ok) return result;
    const group = getStorageGroupByName(world, server, storageGroup);
    const simSeconds = logMoveMs(world, group, logPath) / 1000;
    const warnings = [
      ...databaseMoveWarnings(storageGroup, group.stores),
      ...logsOnDatabaseDiskWarnings(group, { logPath }),
    ];
    return { ...result, warnings, simSeconds };
  },
  execute(tx, { type: _type, ...fields }) {
    const group = getStorageGroupByName(tx.world, fields.server, fields.storageGroup);
    beginMoveDatabase(tx, fields, logMoveMs(tx.world, group, fields.logPath));
  },
};
