import type { World } from './world.ts';

/** Whether the run began under rules version 12 or earlier. Stricter rules must not lower its medal. */
export const beganBeforeHandover = ({ goal }: World): boolean => goal.handover === undefined;
