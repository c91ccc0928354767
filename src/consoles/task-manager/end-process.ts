import type { CommandOf } from '#domain';
import type { Process, ProcessCategory } from '#domain/selectors';

/** The reason that a process cannot be ended, as a translation key. */
export type EndProcessDisabledReason = Exclude<ProcessCategory, 'self'>;

/** Returns the database tool that a process is running, if any. Generic Application resources do not count. */
function findDatabaseTool({ image, owner }: Process) {
  return (['eseutil', 'isinteg'] as const).find((name) => owner === 'windows' && image === `${name}.exe`);
}

/** Builds the command that ends `eseutil` or `isinteg`. Returns null for any other process. */
export function buildEndProcessCommand(process: Process, node: string): CommandOf<'stopDatabaseTool'> | null {
  const program = findDatabaseTool(process);
  return program === undefined ? null : { type: 'stopDatabaseTool', node, program };
}

/**
 * Returns why End Process is disabled, or null for the database tools and for Task Manager's own process. The
 * engine cannot end other processes, so each reason's message explains how to stop them cleanly.
 */
export function getEndProcessDisabledReason(process: Process): EndProcessDisabledReason | null {
  return process.owner === 'self' || findDatabaseTool(process) !== undefined ? null : process.owner;
}
