/** The number of user-milliseconds in one user-minute of downtime. */
export const USER_MS_PER_MINUTE = 60_000;
