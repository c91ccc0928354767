import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { sameName } from '../../../core/tables.ts';
import {
  checkDataPath,
  checkServerManageable,
  getEvsByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { createEmptyStorageGroup } from '../../new-stores.ts';
import { findStorageGroupByName, RECOVERY_GROUP_NAME } from '../../stores.ts';

export interface CreateRecoveryStorageGroup extends ServerRefFields {
  readonly type: 'createRecoveryStorageGroup';
  readonly logPath: string;
  readonly systemPath: string;
}

/** Creates the server's one recovery storage group, which does not count toward the limit (D-50, D-55). */
export const createRecoveryStorageGroup: CommandSpec<CreateRecoveryStorageGroup> = {
  type: 'createRecoveryStorageGroup',
  schema: () => z.strictObject({ ...serverRefSchemaFields, logPath: z.string(), systemPath: z.string() }),
  query: (world, { node, server, logPath, systemPath }) =>
    runChecks([
      () => checkServerManageable(world, node, server),
      () =>
        rejectIf(
          findStorageGroupByName(getEvsByName(world, server), RECOVERY_GROUP_NAME) !== undefined,
          'recoveryGroup.exists',
          { server },
        ),
      () => checkDataPath(world, server, logPath),
      () => checkDataPath(world, server, systemPath),
      () =>
        rejectIf(
          getEvsByName(world, server).storageGroups.some((one) => sameName(one.logPath, logPath)),
          'storeRestore.folderNotEmpty',
          { folder: logPath },
        ),
    ]),
  execute(tx, { server, logPath, systemPath }) {
    const evs = getEvsByName(tx.world, server);
    const group = createEmptyStorageGroup({ name: RECOVERY_GROUP_NAME, logPath, systemPath }, tx.world.now);
    const logs = { ...group.logs, signature: tx.nextNumber(), writtenKb: 0 };
    tx.patch('evs', evs.id, { recoveryGroup: { ...group, logs } });
    tx.emit('storageGroup.created', evs.id, { server: evs.name, storageGroup: RECOVERY_GROUP_NAME });
  },
};
