import type { ClassSpeed, InstructorCommand } from './messages.ts';

/** The current speed and simulated time of a class. */
export interface ClassClockState {
  readonly pace: ClassSpeed;
  /** Simulated time in ms. Applies only to a class with a shared clock. */
  readonly at: number;
}

/**
 * Computes the class's speed and simulated time from the instructor's speed changes alone, so that trainees
 * who were offline get the same result.
 *
 * @param serverNow the server's wall-clock time in ms
 */
export function computeClassClockState(
  orders: readonly InstructorCommand[],
  serverNow: number,
): ClassClockState {
  let at = 0;
  let pace: ClassSpeed = 'own';
  let since = 0;
  const elapsed = (until: number) => (typeof pace === 'number' ? Math.max(0, until - since) * pace : 0);
  for (const order of orders) {
    if (order.pace === undefined) continue;
    at += elapsed(order.given);
    pace = order.pace;
    since = order.given;
  }
  return { pace, at: at + elapsed(serverNow) };
}
