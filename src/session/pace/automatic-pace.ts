import { findMaintenanceWindow, isTraineeCause, type World } from '#domain';
import {
  getConditionProgress,
  isObjectiveUnlocked,
  isShift,
  isUndone,
  listNeglectedServices,
  listWork,
  rows,
  SHORT_WAIT_MS,
  type Work,
  WRAP_UP_MS,
} from '#domain/selectors';
import { minutes } from '#kernel';

/** The speed that a run needs while the trainee has not chosen one. 0 means that nothing is waiting for time. */
export type AutomaticSpeed = 0 | 1 | 10 | 60;

/** Nothing hurries the trainee through this last part of a time limit. */
export const TIME_LIMIT_MARGIN_MS = minutes(5);

/** A wrap-up has its own time limit, which can be later than the level's deadline. */
export const getTimeLimit = ({ goal: { wrapUpFrom, deadlineMs } }: World): number =>
  wrapUpFrom === null ? deadlineMs : wrapUpFrom + WRAP_UP_MS;

export const hasOutage = ({ ledger }: World): boolean => Object.keys(ledger.open).length > 0;

export const isShortWork = ({ now }: World, { endsAt }: Work): boolean => endsAt - now <= SHORT_WAIT_MS;

/** Whether the current objective is waiting for a future event, such as a planned fault. */
export function needsOnlyTime(world: World): boolean {
  const { objectives, closesBy } = world.goal;
  if (closesBy !== null) return true;
  const current = objectives.find((one) => one.metAt === null && isObjectiveUnlocked(world, one));
  return (
    current !== undefined &&
    !objectives.some(isUndone) &&
    getConditionProgress(world, current.predicate, () => world).isAwaited
  );
}

export const isAutomaticRecovery = ({ ledger }: World): boolean =>
  Object.values(ledger.open).some(({ kind }) => kind === 'detection' || kind === 'failover');

/** A shift's incidents arrive while the trainee is busy with its routine task. */
const isOnShift = ({ goal, now }: World): boolean => isShift(goal) && now < goal.deadlineMs;

/** Whether only the trainee's own work affects users, inside a year's maintenance window. */
const isPlannedOutage = ({ year, now, ledger }: World): boolean =>
  year !== undefined &&
  findMaintenanceWindow(now).from <= now &&
  Object.values(ledger.open).every(({ cause }) => isTraineeCause(cause));

const isOnBattery = (world: World): boolean =>
  rows(world, 'device').some(({ battery }) => battery?.state === 'onBattery');

/**
 * Returns the speed for what is in progress (ADR 0032). Only the trainee's own short work is accelerated, so a
 * change of speed never reveals a hidden event. It stays in real time while every second counts.
 */
export function getAutomaticSpeed(world: World, isScriptWaiting = false): AutomaticSpeed {
  if (world.goal.outcome !== 'running') return 0;
  const work = listWork(world);
  const own = work.filter(({ isOwn }) => isOwn);
  if (hasOutage(world)) {
    if (own.length > 0 && isPlannedOutage(world)) return 10;
    const isRecovering = listNeglectedServices(world).length < Object.keys(world.ledger.open).length;
    const { closesBy, onYourOwn } = world.goal;
    return own.length > 0 || isScriptWaiting || isRecovering || closesBy !== null || onYourOwn ? 1 : 0;
  }
  const lastMs = getTimeLimit(world) - TIME_LIMIT_MARGIN_MS;
  const short = own.filter((one) => isShortWork(world, one) && one.endsAt <= lastMs);
  // In a shift, the trainee has other things to do while the technician works.
  const awaited = isOnShift(world) ? short.filter(({ kind }) => kind !== 'visit') : short;
  if (awaited.length > 0 && !isOnBattery(world))
    return awaited.some(({ kind }) => kind === 'online' || kind === 'offline') ? 10 : 60;
  if (isScriptWaiting) return world.now < lastMs && !isOnBattery(world) ? 10 : 1;
  return work.length > 0 || needsOnlyTime(world) || isOnShift(world) ? 1 : 0;
}
