import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import type { Lapse, Predicate, PredicateKind } from './predicate.ts';
import { evaluatePredicate } from './predicates.ts';

/** The conditions that describe an event. They need to be true only once. */
const milestoneKinds: readonly PredicateKind[] = [
  'faultSurvived',
  'faultMended',
  'shiftOver',
  'restoreMounted',
  'storesMaintained',
];

/** Whether an objective must still hold at closing, unless its level says otherwise. */
export function isStandingByDefault(predicate: Predicate): boolean {
  switch (predicate.kind) {
    case 'storesBackedUp':
      return predicate.fresh !== true && predicate.beforePack === undefined;
    // A placement is a milestone, because a later test or failover changes it.
    case 'groupOnline':
      return predicate.on === undefined && predicate.moved !== true;
    case 'groupsOnline':
      return predicate.atMost === undefined;
    default:
      return !milestoneKinds.includes(predicate.kind);
  }
}

/** Returns the state of a result that was once achieved. Whoever ended it stays responsible until it holds again. */
export function getLapse({ cause }: Tx, holds: boolean, before: Lapse | null): Lapse | null {
  if (holds) return null;
  return before ?? (isTraineeCause(cause) ? 'undone' : 'overtaken');
}

/** Checks again each standing objective that has been met. */
export function settleStandingObjectives(tx: Tx): void {
  const { world } = tx;
  const { goal } = world;
  const objectives = goal.objectives.map((objective) => {
    if (!objective.isStanding || objective.metAt === null) return objective;
    const lapse = getLapse(tx, evaluatePredicate(world, objective.predicate), objective.lapse);
    return lapse === objective.lapse ? objective : { ...objective, lapse };
  });
  if (objectives.some((one, index) => one !== goal.objectives[index])) tx.setGoal({ ...goal, objectives });
}

/** Lists the IDs of the standing objectives that the trainee's own actions have undone. */
export const listUndoneObjectiveIds = ({ goal }: World): readonly string[] =>
  goal.objectives.flatMap(({ id, lapse }) => (lapse === 'undone' ? id : []));
