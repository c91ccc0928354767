import { hours } from '#kernel';

/** The longest that a script runs [SIM]. It is also the only limit on a cmdlet that waits for completion. */
export const MAX_DURATION_MS = hours(24);
