import { isFullSweep } from './sample.ts';

/** The limit for a test or hook, so that one that hangs releases its worker soon. */
export const TEST_TIMEOUT_MS = 3 * 60_000;

/** The limit in the soak run, whose largest sweeps take hours. */
export const SOAK_TIMEOUT_MS = 5 * 3_600_000;

const minutes = (count: number): number => (isFullSweep() ? SOAK_TIMEOUT_MS : count * 60_000);

/** The only exceptions to `TEST_TIMEOUT_MS`. Try to split a test before you add one. */
export const LONG_TIMEOUTS = {
  /** Builds the game or the program, or installs the package. */
  build: minutes(10),
  /** One journey that cannot be split: level 01 by keyboard, a team lab or a whole course. */
  playthrough: minutes(6),
};
