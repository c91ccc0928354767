import type { Cause } from '../core/domain-event.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import type { Predicate, PredicateKind } from './predicate.ts';
import { evaluatePredicate } from './predicates.ts';

/** The conditions that describe an event. They need to be true only once. */
const milestoneKinds: readonly PredicateKind[] = [
  'faultSurvived',
  'faultMended',
  'shiftOver',
  'restoreMounted',
  'storesMaintained',
  'runsOnOnePath',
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

/** Returns what ended a result that was once achieved. It stays responsible until the result holds again. */
export const getLapse = ({ cause }: Tx, holds: boolean, before: Cause | null): Cause | null =>
  holds ? null : (before ?? cause);

/** Whether the trainee has ended an objective or a fix that once held. */
export const isUndone = ({ lapse }: { readonly lapse: Cause | null }): boolean =>
  lapse !== null && isTraineeCause(lapse);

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
  goal.objectives.filter(isUndone).map(({ id }) => id);
