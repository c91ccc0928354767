import { faultSpecs, type World } from '#domain';
import type { Problem } from '../repairs/problems.ts';
import type { Procedure } from '../repairs/procedure.ts';

/** Whether a run has nothing to finish, and its user also injects and repairs the faults. */
export const isSandbox = ({ goal, year }: World): boolean =>
  goal.objectives.length === 0 && year === undefined;

/** A sandbox has no technician, and no fault in it ends by itself. Its Repair button does that work. */
export function* withRepairButton(world: World, problem: Problem, repair: Procedure): Procedure {
  let latest = world;
  let step = repair.next();
  for (; step.done !== true && step.value.type !== 'callTechnician'; step = repair.next(latest))
    latest = yield step.value;
  if (problem.kind !== 'fault' || latest !== world || faultSpecs[problem.faultKind].heal === undefined)
    return latest;
  return yield { type: 'healFault', fault: problem.faultKind, target: problem.target };
}
