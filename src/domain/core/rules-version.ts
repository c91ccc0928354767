import type { World } from './world.ts';

/** Whether the run began under rules version 12 or earlier. Stricter rules must not lower its medal. */
export const beganBeforeHandover = ({ goal }: World): boolean => goal.handover === undefined;

/** Whether the run began under rules version 14 or earlier, which checked constraints only on events. */
export const beganBeforeVersion15 = ({ goal }: World): boolean => goal.beganUnder === undefined;

/** Whether the run began under rules version 14 or earlier, or uses a level that such a release stored. */
export const predatesVersion15 = (world: World): boolean =>
  beganBeforeVersion15(world) || world.goal.hasEarlierLevel === true;

/**
 * Whether the refusals and the holding of groups that rules version 15 took from [MS-CMRP] are waived. The steps
 * of a level that an earlier release stored can depend on that, and so can any level's setup steps.
 */
export const isExemptFromProtocol = (world: World): boolean => predatesVersion15(world);
