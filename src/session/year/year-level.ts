import type { World } from '#domain';
import type { CompiledLevel } from '#levels';

export const toYearLevelId = (challengeId: string): string => `${challengeId}.year`;

export const isYear = ({ setup }: Pick<CompiledLevel, 'setup'>): boolean => setup.year !== undefined;

/** Whether the run is a year in which the clock runs during an outage, and nothing can be undone. */
export const isStrictYear = ({ year }: World): boolean => year?.isRelaxed === false;
