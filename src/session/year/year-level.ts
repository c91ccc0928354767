import type { World } from '#domain';

/** Whether the run is a year in which the clock runs during an outage, and nothing can be undone. */
export const isStrictYear = ({ year }: World): boolean => year?.isRelaxed === false;
