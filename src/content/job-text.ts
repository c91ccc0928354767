import type { Job } from '#domain';
import type { Translate } from '#i18n';
import { localizeEnumValue } from './values.ts';

/** Returns a job's localized name. Format jobs include the disk, because several can run concurrently. */
export function formatJobName(job: Job, translate: Translate): string {
  if (job.jobKind === 'databaseTool') return localizeEnumValue('databaseTool', job.payload.tool, translate);
  if (job.jobKind !== 'formatVolume') return localizeEnumValue('jobKind', job.jobKind, translate);
  const { disk, letter, mountPath } = job.payload;
  return translate('values:jobOnDisk.formatVolume', {
    disk,
    volume: mountPath ?? `${letter}:`,
  });
}
