export const SECOND_MS = 1000;
export const MINUTE_MS = 60 * SECOND_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = (24 * HOUR_MS) as SimTime;

declare const simTime: unique symbol;

/** Simulated time in whole milliseconds since the level started. The engine uses no other clock. */
export type SimTime = number & { readonly [simTime]: 'ms' };

/**
 * Converts milliseconds to SimTime. Fractions are truncated so that results do not depend on the step size.
 */
export function ms(value: number): SimTime {
  return Math.trunc(value) as SimTime;
}

/** Converts seconds to SimTime. */
export function seconds(value: number): SimTime {
  return ms(value * SECOND_MS);
}

/** Converts minutes to SimTime. */
export function minutes(value: number): SimTime {
  return ms(value * MINUTE_MS);
}

/** Converts hours to SimTime. */
export function hours(value: number): SimTime {
  return ms(value * HOUR_MS);
}

/** Returns the time `delay` milliseconds after `at`. */
export function addDelay(at: SimTime, delay: number): SimTime {
  return ms(at + delay);
}
