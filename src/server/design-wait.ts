import { setTimeout as sleep } from 'node:timers/promises';

/** How long a request waits for designs or years to be verified. The queue of a large class can take minutes. */
export const DESIGN_WAIT_MS = 3000;

/** Returns null if the work takes longer than `DESIGN_WAIT_MS`. The work then continues in the background. */
export const waitForDesigns = <T>(work: Promise<T>): Promise<T | null> =>
  Promise.race([work, sleep(DESIGN_WAIT_MS, null, { ref: false })]);
