import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { faultSpecs, hitOf } from '../faults/fault-specs.ts';
import { isBroken, mend } from '../faults/flapping.ts';
import type { FaultKind, FaultTarget } from '../goal.ts';
import { faultFields } from './inject-fault.ts';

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
  schema: () => faultFields,
  by: ['instructor', 'script'],
  place: 'Instructor ▸ Repair',
  query: (world, { fault, target }) => {
    const spec = faultSpecs[fault];
    const hit = hitOf(world, fault, target);
    return judge([
      () => refuseIf(hit === null, 'fault.noTarget', { fault }),
      () => refuseIf(spec.heal === undefined, 'fault.mendedByHand', { fault }),
      () => refuseIf(hit !== null && !isBroken(world, fault, hit), 'fault.notThere', { fault }),
    ]);
  },
  execute(tx, { fault, target }) {
    const hit = must(hitOf(tx.world, fault, target) ?? undefined);
    tx.emit('fault.healed', hit, { fault, hit });
    mend(tx, fault, hit);
  },
};
