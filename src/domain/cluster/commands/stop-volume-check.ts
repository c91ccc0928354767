import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { runningJobs } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import type { Job } from '../../windows/world.ts';
import { findCheckedDisk, interruptVolumeCheck } from '../resources/volume-checks.ts';

export interface StopVolumeCheck {
  readonly type: 'stopVolumeCheck';
  readonly node: string;
  /** The number of the disk that is being checked. Defaults to the newest check on the computer. */
  readonly disk?: number;
}

const findChkdsk = (world: World, { node, disk }: StopVolumeCheck): Job | undefined =>
  runningJobs(world, getNodeByName(world, node)).findLast((job) => {
    const checked = findCheckedDisk(world, job);
    return checked !== undefined && checked === (disk ?? checked);
  });

/** Ends `chkdsk.exe`. The volume stays dirty, and a disk resource that was waiting for the check fails (H-10). */
export const stopVolumeCheck: CommandSpec<StopVolumeCheck> = {
  type: 'stopVolumeCheck',
  schema: () => z.strictObject({ node: z.string(), disk: z.optional(z.int().check(z.nonnegative())) }),
  prompt: 'taskkill /f /im chkdsk.exe',
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () =>
        rejectIf(findChkdsk(world, command) === undefined, 'volume.noCheckRunning', { node: command.node }),
    ]),
  execute(tx, command) {
    const job = assertDefined(findChkdsk(tx.world, command));
    if (job.jobKind === 'checkVolume') interruptVolumeCheck(tx, job, 'checkAborted');
    else failJob(tx, job, 'cancelled');
  },
};
