import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { FaultKind, FaultTarget } from '../../core/faults.ts';
import { faultSpecs, findAffectedObjectName } from '../faults/fault-specs.ts';
import { faultTargetNeedsRepair, repairFault } from '../faults/flapping.ts';
import { faultOnTargetSchema } from './inject-fault.ts';

export interface HealFault {
  readonly type: 'healFault';
  readonly fault: FaultKind;
  readonly target: FaultTarget;
}

/**
 * Repairs a fault immediately. Does not apply to faults that the trainee must fix manually, such as an
 * unplugged cable.
 */
export const healFault: CommandSpec<HealFault> = {
  type: 'healFault',
  schema: () => faultOnTargetSchema,
  by: ['instructor', 'script'],
  place: 'Instructor ▸ Repair',
  query: (world, { fault, target }) => {
    const spec = faultSpecs[fault];
    const hit = findAffectedObjectName(world, fault, target);
    return runChecks([
      () => rejectIf(hit === null, 'fault.noTarget', { fault }),
      () => rejectIf(spec.heal === undefined, 'fault.mendedByHand', { fault }),
      () => rejectIf(hit !== null && !faultTargetNeedsRepair(world, fault, hit), 'fault.notThere', { fault }),
    ]);
  },
  execute(tx, { fault, target }) {
    const hit = assertDefined(findAffectedObjectName(tx.world, fault, target) ?? undefined);
    tx.emit('fault.healed', hit, { fault, hit });
    repairFault(tx, fault, hit);
  },
};
