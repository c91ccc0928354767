import type { World } from './world.ts';

/** Whether the run began under rules version 12 or earlier. Stricter rules must not lower its medal. */
export const beganBeforeHandover = ({ goal }: World): boolean => goal.handover === undefined;

/** Whether the run began under rules version 14 or earlier, which checked constraints only on events. */
export const beganBeforeVersion15 = ({ goal }: World): boolean => goal.beganUnder === undefined;
