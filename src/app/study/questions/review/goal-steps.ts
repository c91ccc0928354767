const CHECKS = ['expect', 'within', 'always', 'never', 'refused'] as const;
const WAITS = ['wait', 'at', 'clock'] as const;

/** Whether a step checks the cluster's state. */
export const isCheck = (step: object): boolean => CHECKS.some((key) => key in step);

const isAction = (step: object): boolean => !isCheck(step) && !WAITS.some((key) => key in step);

/** Returns the index of the first action at or after `from`, or the number of steps if there is none. */
export function findNextAction(goal: readonly object[], from: number): number {
  const index = goal.findIndex((step, place) => place >= from && isAction(step));
  return index === -1 ? goal.length : index;
}

/**
 * Shortens a goal to the test that an incorrect answer failed, after `stepsRun` of the goal's steps. Later
 * tests would leave the correct answer with further failures that have no bearing on the comparison.
 */
export function trimGoal<Step extends object>(goal: readonly Step[], stepsRun: number): Step[] {
  const check = goal.findIndex((step, place) => place >= stepsRun - 1 && isCheck(step));
  return goal.slice(0, check === -1 ? goal.length : findNextAction(goal, check));
}
