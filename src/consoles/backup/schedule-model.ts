import type { BackupSchedule, CommandOf, ExchangeVirtualServer } from '#domain';
import { weekdayIndexes } from './backup-formats.ts';
import { type BackupDraft, toBackupSelection } from './backup-selection.ts';

/** The fields on the Schedule tab of a scheduled backup. */
export interface ScheduleDraft {
  readonly name: string;
  readonly time: string;
  readonly days: readonly number[];
  readonly followsServer: boolean;
}

export const toScheduleDraft = (schedule?: BackupSchedule): ScheduleDraft => ({
  name: schedule?.name ?? '',
  time: schedule?.time ?? '23:00',
  days: schedule?.days ?? weekdayIndexes,
  followsServer: schedule?.followsServer ?? false,
});

/** Builds the command that saves a scheduled backup. It accepts a time without a leading zero. */
export function buildScheduleCommand(
  node: string,
  evs: ExchangeVirtualServer,
  draft: BackupDraft,
  { name, time, days, followsServer }: ScheduleDraft,
): CommandOf<'scheduleBackup'> {
  return {
    type: 'scheduleBackup',
    node,
    server: evs.name,
    ...toBackupSelection(evs, draft),
    name: name.trim(),
    time: time.trim().replace(/^\d:/, '0$&'),
    ...(days.length === weekdayIndexes.length
      ? {}
      : { days: weekdayIndexes.filter((day) => days.includes(day)) }),
    followsServer,
  };
}
