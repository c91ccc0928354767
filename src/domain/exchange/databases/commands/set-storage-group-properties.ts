import { z } from 'zod/mini';
import { runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import {
  checkServerManageable,
  checkStorageGroupExists,
  getEvsByName,
  type StorageGroupRefFields,
  storageGroupRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { updateGroup } from '../../store-updates.ts';
import { withLogs } from '../transaction-logs.ts';

export interface SetStorageGroupProperties extends StorageGroupRefFields {
  readonly type: 'setStorageGroupProperties';
  readonly circularLogging: boolean;
}

/** Turns circular logging on or off (D-5). The setting takes effect without a restart [SIM]. */
export const setStorageGroupProperties: CommandSpec<SetStorageGroupProperties> = {
  type: 'setStorageGroupProperties',
  schema: () => z.strictObject({ ...storageGroupRefSchemaFields, circularLogging: z.boolean() }),
  query(world, { node, server, storageGroup, circularLogging }) {
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () => checkStorageGroupExists(world, server, storageGroup),
    ]);
    if (!result.ok || !circularLogging) return result;
    return { ...result, warnings: [{ reason: 'logs.circularLogging', params: { storageGroup } }] };
  },
  execute(tx, { server, storageGroup, circularLogging }) {
    updateGroup(tx, getEvsByName(tx.world, server).id, storageGroup, (old) => {
      // Logs that circular logging has dropped must stay gone when it is turned off.
      const { circularLogging: _old, ...group } = withLogs(tx.world, old);
      return circularLogging ? { ...group, circularLogging } : group;
    });
  },
};
