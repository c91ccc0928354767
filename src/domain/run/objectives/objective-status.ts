import type { World } from '../../core/world.ts';
import type { Objective } from '../goal.ts';
import { listFixGaps } from '../incident/fix-conditions.ts';
import { listUnfixedCauses } from '../incident/incident-state.ts';
import { evaluatePredicate, listMissingParts } from '../predicates.ts';
import { isUndone } from '../standing-objectives.ts';
import { isTaskPart, isUnbuiltPart, type MissingParts } from './missing-part.ts';
import { listPlanDeviations } from './plan-deviations.ts';

/** Whether the trainee can work on the objective. A mere deviation from the plan does not hold up later ones. */
export function isObjectiveUnlocked(world: World, { after }: Objective): boolean {
  const isPassed = (earlier: Objective): boolean =>
    earlier.metAt !== null ||
    (earlier.plan !== undefined &&
      isObjectiveUnlocked(world, earlier) &&
      evaluatePredicate(world, earlier.predicate));
  return world.goal.objectives.every((one) => !after.includes(one.id) || isPassed(one));
}

export const isObjectiveFulfilled = (world: World, { predicate, plan }: Objective): boolean =>
  evaluatePredicate(world, predicate) && listPlanDeviations(world, plan).length === 0;

/**
 * Lists what the trainee may be told that an objective lacks. Deviations from the plan come first, and what has
 * not been built yet is left out while the condition says so already. A running case names only its tasks.
 */
export function listVisibleMissingParts(world: World, objective: Objective): MissingParts {
  const { predicate, plan, metAt, isStanding } = objective;
  const unmet = metAt === null || isStanding ? listMissingParts(world, predicate) : [];
  const deviations = listPlanDeviations(world, plan).filter(
    (part) => unmet.length === 0 || !isUnbuiltPart(part),
  );
  const all = [...deviations, ...unmet].filter(({ code }) => code !== 'awaited');
  // The condition and the plan can require the same thing.
  const parts = [...new Map(all.map((part) => [JSON.stringify(part), part])).values()];
  const { incident, outcome } = world.goal;
  return incident !== undefined && outcome === 'running' ? parts.filter(isTaskPart) : parts;
}

/** Lists everything that the current objectives and the level's plan lack, including what a case hides. */
export const listOpenMissingParts = (world: World): MissingParts => [
  ...world.goal.objectives
    .filter((one) => isUndone(one) || (one.metAt === null && isObjectiveUnlocked(world, one)))
    .flatMap(({ predicate, plan }) => [
      ...listPlanDeviations(world, plan),
      ...listMissingParts(world, predicate),
    ]),
  ...listUnfixedCauses(world).flatMap((cause) => listFixGaps(world, cause)),
  ...listPlanDeviations(world, world.goal.handover.plan),
];
