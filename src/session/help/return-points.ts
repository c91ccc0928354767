import { minutes, ms } from '#kernel';
import { listOwnCommands } from '../counterfactual/suspect-actions.ts';
import type { Session } from '../session-types.ts';
import { findOccurrenceTime, listOccurrences } from './milestones.ts';
import type { ReturnPoint } from './plan-types.ts';

/** How long before a fault a return puts the trainee, and the shortest idle time that is worth a return. */
export const LEAD_MS = minutes(5);
/** The latest points are tried one by one, because most mistakes are recent. */
const RECENT_POINTS = 4;

/** Lists the points to which a run can return, the latest first: before each action, fault and idle time. */
export function listReturnPoints(session: Session): readonly ReturnPoint[] {
  const { world } = session.frame();
  const start = session.base?.world.now ?? 0;
  const actions = listOwnCommands(session);
  const faultTimes = listOccurrences(world).map((id) => findOccurrenceTime(world, id) ?? 0);
  const points: ReturnPoint[] = [];
  for (let kept = actions.length; kept >= 0; kept--) {
    const undone = actions.slice(kept);
    const [from, to] = [actions[kept - 1]?.at ?? start, undone[0]?.at ?? world.now];
    const beforeFaults = faultTimes
      .filter((at) => from < at && at <= to)
      .map((at) => Math.max(from, at - LEAD_MS));
    const times = new Set([...beforeFaults.toReversed(), ...(to - from >= LEAD_MS ? [from] : [])]);
    if (undone.length > 0) points.push({ at: to, undone, isBeforeAction: true });
    for (const at of times) points.push({ at, undone, isBeforeAction: false });
  }
  return points;
}

/** Returns a session to an earlier point. It counts as one undo operation. */
export function returnTo(session: Session, { at, undone: [first], isBeforeAction }: ReturnPoint): void {
  if (isBeforeAction && first !== undefined) session.takeBack(first.seq);
  else session.rewindTo(ms(at));
}

export function forkAt(session: Session, point: ReturnPoint): Session {
  const fork = session.fork(session.frame().world.now);
  returnTo(fork, point);
  return fork;
}

/**
 * Finds the first point that `matches`. Beyond the first few, it doubles its stride and then bisects, because a
 * mistake spoils every later point.
 */
export function findFirstMatch<Point>(
  points: readonly Point[],
  matches: (point: Point) => boolean,
): Point | undefined {
  const test = (index: number) => points[index] !== undefined && matches(points[index]);
  let [failed, found] = [-1, 0];
  while (!test(found)) {
    if (found >= points.length - 1) return undefined;
    [failed, found] = [found, Math.min(points.length - 1, found < RECENT_POINTS ? found + 1 : found * 2)];
  }
  while (found - failed > 1) {
    const middle = Math.floor((failed + found) / 2);
    if (test(middle)) found = middle;
    else failed = middle;
  }
  return points[found];
}
