import type { FaultId, FaultKind, World } from '#domain';
import { isObjectiveUnlocked, listRedundancyWeaknesses } from '#domain/selectors';
import { ms } from '#kernel';
import type { Session } from '../session-types.ts';
import { findOccurrenceTime } from './milestones.ts';
import type { ReturnPoint } from './plan-types.ts';
import { listReturnPoints } from './return-points.ts';

/** A lab's test that has come before the trainee had met the objectives that prepare for it. */
export interface EarlyTest {
  readonly id: FaultId;
  readonly at: number;
  readonly faultKind: FaultKind;
  /** The name of the affected object. */
  readonly hit: string;
}

/** Returns the latest test whose preparation is still incomplete. In a case, a fault is the task and not a test. */
export function findEarlyTest(world: World): EarlyTest | null {
  const { objectives, incident } = world.goal;
  const faultsOf = (list: typeof objectives) =>
    list.flatMap(({ predicate }) => ('fault' in predicate ? (`fault:${predicate.fault}` as const) : []));
  const expected = faultsOf(objectives.filter((one) => isObjectiveUnlocked(world, one)));
  const tests = faultsOf(incident === undefined ? objectives : []).flatMap((id) => {
    const [fault, at] = [world.entities.fault[id], findOccurrenceTime(world, id)];
    return fault === undefined || at === null || expected.includes(id)
      ? []
      : { id, at, faultKind: fault.faultKind, hit: fault.hit ?? '' };
  });
  return tests.toSorted((a, b) => a.at - b.at).at(-1) ?? null;
}

/** Returns the point shortly before a test, which keeps everything that the trainee had done by then. */
export const findPointBefore = (session: Session, { at }: EarlyTest): ReturnPoint | undefined =>
  listReturnPoints(session).find((point) => point.at < at && !point.isBeforeAction);

/** Returns the weaknesses that a test found, and the most users that it has left without service. */
export function reviewEarlyTest(session: Session, { id, at }: EarlyTest) {
  const { entries, open } = session.frame().world.ledger;
  const outages = [...entries, ...Object.values(open)].filter(
    ({ cause }) => cause.kind === 'fault' && cause.fault === id,
  );
  return {
    weaknesses: listRedundancyWeaknesses(session.worldAt(ms(at - 1))),
    users: Math.max(0, ...outages.map(({ users }) => users)),
  };
}
