import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { beginMoveDatabase, noUsersLoseMail } from '../database-moves.ts';
import { isBeingMoved } from '../stores.ts';
import type { StorageGroupFields } from './exchange-support.ts';
import {
  besideLogs,
  dataPathRefusal,
  groupFields,
  knownStorageGroup,
  managedServer,
  notInMaintenance,
  theServer,
  theStorageGroup,
} from './exchange-support.ts';

export interface SetStorageGroupPaths extends StorageGroupFields {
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
  schema: () => z.strictObject({ ...groupFields, logPath: z.string(), systemPath: z.string() }),
  place: 'Exchange System Manager ▸ storage group ▸ Properties ▸ General',
  query(world, { node, server, storageGroup, logPath, systemPath }) {
    const verdict = judge([
      () => managedServer(world, node, server),
      () => knownStorageGroup(world, server, storageGroup),
      () => {
        const group = theStorageGroup(world, server, storageGroup);
        const isSame = group.logPath === logPath && group.systemPath === systemPath;
        return refuseIf(isSame, 'path.unchanged');
      },
      () => dataPathRefusal(world, server, logPath),
      () => dataPathRefusal(world, server, systemPath),
      () => notInMaintenance(theStorageGroup(world, server, storageGroup).stores),
      () => {
        const evs = theServer(world, server);
        const busy = isBeingMoved(world, evs, theStorageGroup(world, server, storageGroup));
        return refuseIf(busy, 'store.beingMoved', { store: storageGroup });
      },
    ]);
    if (!verdict.ok) return verdict;
    const group = theStorageGroup(world, server, storageGroup);
    const simSeconds = world.timing.moveLogsMs / 1000;
    const warnings = [...noUsersLoseMail(storageGroup, group.stores), ...besideLogs(group, { logPath })];
    return { ...verdict, warnings, simSeconds };
  },
  execute(tx, { type: _type, ...fields }) {
    beginMoveDatabase(tx, fields, tx.world.timing.moveLogsMs);
  },
};
