import type { CommandOf, ComputerNode, World } from '#domain';
import { findCheckedDisk, type Process, type ProcessCategory, runningJobs } from '#domain/selectors';

/** The reason that a process cannot be ended, as a translation key. */
export type EndProcessDisabledReason = Exclude<ProcessCategory, 'self' | 'exchangeUpdate'>;

/** Returns the database tool that a process is running, if any. Generic Application resources do not count. */
function findDatabaseTool({ image, owner }: Process) {
  return (['eseutil', 'isinteg'] as const).find((name) => owner === 'windows' && image === `${name}.exe`);
}

const isChkdsk = ({ image, owner }: Process): boolean => owner === 'windows' && image === 'chkdsk.exe';

/** Returns the disk of a `chkdsk` process. A check that the cluster started runs as its service account. */
export function findDiskCheckedBy(world: World, node: ComputerNode, process: Process): number | undefined {
  const kind = process.user === 'cluster' ? 'checkVolume' : 'repairVolume';
  const job = runningJobs(world, node).findLast(({ jobKind }) => jobKind === kind);
  return job !== undefined && isChkdsk(process) ? findCheckedDisk(world, job) : undefined;
}

/** Returns the translation key of the warning that is shown before a process is ended. */
export function getEndProcessWarning(process: Process): 'endUpdate' | 'endChkdsk' | 'endTool' {
  if (process.owner === 'exchangeUpdate') return 'endUpdate';
  return isChkdsk(process) ? 'endChkdsk' : 'endTool';
}

/** Builds the command that ends `chkdsk`, `eseutil`, `isinteg` or Exchange service pack Setup, or returns null. */
export function buildEndProcessCommand(
  process: Process,
  node: string,
  disk?: number,
):
  | CommandOf<'stopDatabaseTool'>
  | CommandOf<'stopVolumeCheck'>
  | CommandOf<'cancelExchangeServicePack'>
  | null {
  if (process.owner === 'exchangeUpdate') return { type: 'cancelExchangeServicePack', node };
  if (isChkdsk(process)) return { type: 'stopVolumeCheck', node, ...(disk === undefined ? {} : { disk }) };
  const program = findDatabaseTool(process);
  return program === undefined ? null : { type: 'stopDatabaseTool', node, program };
}

/**
 * Returns why End Process is disabled, or null for `chkdsk`, the database tools, Exchange service pack Setup
 * and Task Manager itself. The engine cannot end other processes, so each message explains how to stop them.
 */
export function getEndProcessDisabledReason(process: Process): EndProcessDisabledReason | null {
  const { owner } = process;
  return owner === 'self' ||
    owner === 'exchangeUpdate' ||
    isChkdsk(process) ||
    findDatabaseTool(process) !== undefined
    ? null
    : owner;
}
