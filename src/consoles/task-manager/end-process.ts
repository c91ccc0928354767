import type { Process, ProcessCategory } from '#domain/selectors';

/** The reason that a process cannot be ended, as a translation key. */
export type EndProcessDisabledReason = Exclude<ProcessCategory, 'self'>;

/**
 * Returns why End Process is disabled, or null for Task Manager's own process, which closes the window. The
 * engine cannot end other processes, so each reason's message explains how to stop them cleanly.
 */
export function getEndProcessDisabledReason(process: Process): EndProcessDisabledReason | null {
  return process.owner === 'self' ? null : process.owner;
}
