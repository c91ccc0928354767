import type { Command, World } from '#domain';

/** Whether the run is a year in which the clock runs during an outage, and nothing can be undone. */
export const isStrictYear = ({ year }: World): boolean => year?.isRelaxed === false;

/** Undoing such a command would remove a note from a year's result, after the trainee has seen what comes. */
export const isPermanentCommand = ({ type }: Command): boolean => type === 'relaxYear' || type === 'markYear';
