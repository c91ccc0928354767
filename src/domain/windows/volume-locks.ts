import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { failJob } from './failed-jobs.ts';
import type { Job } from './world.ts';

declare module './world.ts' {
  interface JobPayloads {
    repairVolume: { readonly disk: number };
  }
}

/** Finds the running format or `chkdsk /f` job that has exclusive access to the disk's volume (H-11). */
export function findVolumeLock(world: World, disk: DiskId | undefined): Job | undefined {
  const number = disk === undefined ? undefined : world.entities.disk[disk]?.number;
  if (number === undefined) return undefined;
  return rows(world, 'job').find(
    ({ jobKind, state, payload }) =>
      state === 'running' &&
      (jobKind === 'formatVolume' || jobKind === 'repairVolume') &&
      payload.disk === number,
  );
}

/** Aborts the job that has locked a cluster disk, because the disk has gone offline on that node (H-11). */
export function breakVolumeLock(tx: Tx, disk: DiskId | undefined): void {
  const job = findVolumeLock(tx.world, disk);
  if (job !== undefined) failJob(tx, job, 'diskNotFound');
}
