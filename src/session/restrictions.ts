import type { World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { isStrictYear } from './year/year-level.ts';

/** Whether the run is played without pause and undo. */
export const isRealTime = ({ goal }: World): boolean => goal.incident?.isRealTime === true;

/** Whether the clock cannot be paused now: in real-time mode, or during an outage in a year that is not relaxed. */
export const isClockForced = (world: World): boolean =>
  world.goal.outcome === 'running' &&
  (isRealTime(world) || (isStrictYear(world) && countAllAffectedUsers(world) > 0));

export const allowsUndo = (world: World): boolean =>
  world.goal.outcome === 'running' &&
  !isRealTime(world) &&
  !isStrictYear(world) &&
  !world.goal.onYourOwn?.isGraded;
