import { assertDefined, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { runningJobs } from '../../windows/computers.ts';
import { failJob } from '../../windows/failed-jobs.ts';
import { interruptVolumeCheck } from '../resources/volume-checks.ts';

export interface StopVolumeCheck {
  readonly type: 'stopVolumeCheck';
  readonly node: string;
}

const findChkdsk = (world: World, node: string) =>
  runningJobs(world, getNodeByName(world, node)).findLast(
    ({ jobKind }) => jobKind === 'checkVolume' || jobKind === 'repairVolume',
  );

/** Ends `chkdsk.exe`. The volume stays dirty, and a disk resource that was waiting for the check fails (H-10). */
export const stopVolumeCheck: CommandSpec<StopVolumeCheck> = {
  type: 'stopVolumeCheck',
  schema: () => singleNameCommandSchema('node'),
  place: 'Task Manager ▸ chkdsk.exe ▸ End Process',
  prompt: 'taskkill /f /im chkdsk.exe',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(findChkdsk(world, node) === undefined, 'volume.noCheckRunning', { node }),
    ]),
  execute(tx, { node }) {
    const job = assertDefined(findChkdsk(tx.world, node));
    if (job.jobKind === 'checkVolume') interruptVolumeCheck(tx, job, 'checkAborted');
    else failJob(tx, job, 'cancelled');
  },
};
