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
  return ms(value * 1_000);
}

/** Converts minutes to SimTime. */
export function minutes(value: number): SimTime {
  return ms(value * 60_000);
}

/** Converts hours to SimTime. */
export function hours(value: number): SimTime {
  return ms(value * 3_600_000);
}

/** Returns the time `delay` milliseconds after `at`. */
export function addDelay(at: SimTime, delay: number): SimTime {
  return ms(at + delay);
}
