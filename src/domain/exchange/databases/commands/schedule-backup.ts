import { z } from 'zod/mini';
import { checkNameValid, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { checkTimeOfDay } from '../../../core/time-of-day.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import { getEvsByName } from '../../commands/exchange-support.ts';
import { findBackupSchedule, setBackupSchedule } from '../backup-schedules.ts';
import { startLogHistory } from '../log-history.ts';
import type { BackupSchedule } from '../world.ts';
import { backupSchemaFields, checkBackupSelection } from './backup-support.ts';

export interface ScheduleBackup extends BackupSchedule {
  readonly type: 'scheduleBackup';
  readonly server: string;
}

const MAX_SCHEDULES = 10;

/** Schedules a recurring online backup. It replaces a schedule that has the same name. */
export const scheduleBackup: CommandSpec<ScheduleBackup> = {
  type: 'scheduleBackup',
  schema: () =>
    z.strictObject({
      ...backupSchemaFields(),
      name: z.string(),
      time: z.string(),
      days: z.optional(z.array(z.int().check(z.gte(0), z.lte(6))).check(z.minLength(1), z.maxLength(7))),
      followsServer: z.optional(z.boolean()),
    }),
  query: (world, command) =>
    runChecks([
      () => checkBackupSelection(world, command),
      () => checkNameValid(command.name, 64),
      () => checkTimeOfDay(world, command.time),
      () => {
        const evs = getEvsByName(world, command.server);
        const isFull = (evs.backupSchedules.length ?? 0) >= MAX_SCHEDULES;
        const isNew = findBackupSchedule(evs, command.name) === undefined;
        return rejectIf(isFull && isNew, 'storeBackup.tooManySchedules', { limit: MAX_SCHEDULES });
      },
    ]),
  execute(tx, { type: _type, server, ...schedule }) {
    const { id } = getEvsByName(tx.world, server);
    startLogHistory(tx, id);
    setBackupSchedule(tx, id, schedule.name, {
      ...schedule,
      node: getNodeByName(tx.world, schedule.node).name,
    });
  },
};
