import type { Process, ProcessOwner } from '#domain/selectors';

/** The reason that a process cannot be ended, as a translation key. */
export type Unendable = Exclude<ProcessOwner, 'self'>;

/**
 * Returns why End Process is disabled, or null for Task Manager's own process, which closes the window. The
 * engine cannot end other processes, so each reason's message explains how to stop them cleanly.
 */
export function unendable(process: Process): Unendable | null {
  return process.owner === 'self' ? null : process.owner;
}
