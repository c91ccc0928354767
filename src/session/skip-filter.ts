import type { DomainEvent, JobId, World } from '#domain';

const routineBackupEvents: readonly string[] = [
  'storeBackup.started',
  'storeBackup.completed',
  'logs.truncated',
];

/**
 * Returns a test for the events that end a skip which begins in `world`. Any visible event does, except those
 * of a successful backup that starts during the skip. A backup that is already running ends the skip when
 * its job finishes.
 */
export function createSkipFilter({ entities }: World): (event: DomainEvent) => boolean {
  return (event) => {
    if (event.severity === 'debug' || routineBackupEvents.includes(event.type)) return false;
    if (event.type !== 'job.started' && event.type !== 'job.finished') return true;
    return event.data.jobKind !== 'backUpStores' || entities.job[event.data.job as JobId] !== undefined;
  };
}

export const interruptsTimeLapse = ({ type }: DomainEvent): boolean =>
  type === 'users.lost' || type === 'volume.nearlyFull';
