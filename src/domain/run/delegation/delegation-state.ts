import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isFixConditionMet } from '../incident/fix-conditions.ts';
import { isObjectiveUnlocked } from '../objectives/objective-status.ts';
import { evaluatePredicate } from '../predicates.ts';
import type { ColleagueMistake, Delegation } from './delegation.ts';

export const findDelegation = ({ goal }: World, objective: string): Delegation | undefined =>
  goal.delegations?.find((one) => one.objective === objective);

/** Whether the trainee can now ask a colleague to do this work. */
export function isDelegationOffered(
  world: World,
  { objective: id, state, when, unless }: Delegation,
): boolean {
  const objective = world.goal.objectives.find((one) => one.id === id);
  return (
    state === 'unasked' &&
    objective?.metAt === null &&
    isObjectiveUnlocked(world, objective) &&
    (when === null || evaluatePredicate(world, when)) &&
    !unless.some((condition) => isFixConditionMet(world, condition, null))
  );
}

/** Whether a colleague's work keeps the objective from being met, because it is unfinished or has a mistake. */
export function isHeldUpByColleague(world: World, objective: string): boolean {
  const state = findDelegation(world, objective)?.state;
  return state === 'working' || state === 'flawed';
}

export const isMistakeCorrected = (world: World, { fixed }: ColleagueMistake): boolean =>
  fixed.every((condition) => isFixConditionMet(world, condition, null));

/** Lists the mistakes that colleagues have left in finished work. */
export const listColleagueMistakes = ({ goal }: World) =>
  (goal.delegations ?? []).flatMap(({ objective, state, script }) =>
    state === 'working' || !script?.mistake
      ? []
      : { objective, mistake: script.mistake.id, isCorrected: state === 'done' },
  );

export function updateDelegation(tx: Tx, objective: string, fields: Partial<Delegation>): void {
  const { goal } = tx.world;
  const delegations = (goal.delegations ?? []).map((one) =>
    one.objective === objective ? { ...one, ...fields } : one,
  );
  tx.setGoal({ ...goal, delegations });
}

/** Records each colleague's mistake that the trainee has just corrected. */
export function settleDelegations(tx: Tx): void {
  for (const { objective, state, script } of tx.world.goal.delegations ?? []) {
    const mistake = state === 'flawed' ? script?.mistake : null;
    if (!mistake || !isMistakeCorrected(tx.world, mistake)) continue;
    updateDelegation(tx, objective, { state: 'done' });
    tx.emit('colleague.corrected', objective, { objective, mistake: mistake.id });
  }
}
