import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import {
  checkServerManageable,
  getEvsByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { findBackupSchedule, setBackupSchedule } from '../backup-schedules.ts';

export interface DeleteBackupSchedule extends ServerRefFields {
  readonly type: 'deleteBackupSchedule';
  readonly name: string;
}

export const deleteBackupSchedule: CommandSpec<DeleteBackupSchedule> = {
  type: 'deleteBackupSchedule',
  schema: () => z.strictObject({ ...serverRefSchemaFields, name: z.string() }),
  query: (world, { node, server, name }) =>
    runChecks([
      () => checkServerManageable(world, node, server),
      () =>
        rejectIf(
          findBackupSchedule(getEvsByName(world, server), name) === undefined,
          'storeBackup.noSchedule',
          { name },
        ),
    ]),
  execute: (tx, { server, name }) =>
    setBackupSchedule(tx, getEvsByName(tx.world, server).id, name, undefined),
};
