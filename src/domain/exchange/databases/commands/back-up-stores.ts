import { z } from 'zod/mini';
import { runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { rejectedResult } from '../../../core/reasons.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { getEvsByName } from '../../commands/exchange-support.ts';
import { beginBackup, estimateBackupMs, findBusyStorageGroup } from '../backups.ts';
import { type BackupFields, backupSchemaFields, checkBackupSelection } from './backup-support.ts';

export interface BackUpStores extends BackupFields {
  readonly type: 'backUpStores';
}

/** Starts an online backup. It addresses the virtual server, so it can run on any computer (D-10, D-11). */
export const backUpStores: CommandSpec<BackUpStores> = {
  type: 'backUpStores',
  schema: () => z.strictObject(backupSchemaFields()),
  query(world, command) {
    const result = runChecks([() => checkBackupSelection(world, command)]);
    if (!result.ok) return result;
    const evs = getEvsByName(world, command.server);
    const busy = findBusyStorageGroup(evs, command);
    if (busy !== undefined) return rejectedResult('storeBackup.active', { storageGroup: busy.name });
    return { ...result, simSeconds: Math.ceil(estimateBackupMs(world, evs, command) / 1000) };
  },
  execute(tx, command) {
    beginBackup(
      tx,
      getEvsByName(tx.world, command.server).id,
      getNodeByName(tx.world, command.node),
      command,
    );
  },
};
