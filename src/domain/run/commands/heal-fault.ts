import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { FaultKind, FaultTarget } from '../../core/faults.ts';
import type { World } from '../../core/world.ts';
import { faultSpecs, findAffectedObjectName } from '../faults/fault-specs.ts';
import { faultTargetNeedsRepair, repairFault } from '../faults/flapping.ts';
import { findOpenInjectedFault, markFaultWithdrawn } from '../faults/injected-faults.ts';
import { faultOnTargetSchema } from './inject-fault.ts';

export interface HealFault {
  readonly type: 'healFault';
  readonly fault: FaultKind;
  readonly target: FaultTarget;
  /** Repairs only a fault that was injected with this kind and target, and marks it as withdrawn. */
  readonly withdraws?: true;
}

/** A target such as the owner of a group may have changed since the fault that is withdrawn was injected. */
const findHit = (world: World, { fault, target, withdraws }: HealFault): string | null =>
  withdraws
    ? (findOpenInjectedFault(world, fault, target)?.hit ?? null)
    : findAffectedObjectName(world, fault, target);

/**
 * Repairs a fault immediately. Does not apply to faults that the trainee must fix manually, such as an
 * unplugged cable.
 */
export const healFault: CommandSpec<HealFault> = {
  type: 'healFault',
  schema: () => z.extend(faultOnTargetSchema, { withdraws: z.optional(z.literal(true)) }),
  by: ['instructor', 'script'],
  query: (world, command) => {
    const { fault } = command;
    const spec = faultSpecs[fault];
    const hit = findHit(world, command);
    return runChecks([
      () => rejectIf(hit === null, 'fault.noTarget', { fault }),
      () => rejectIf(spec.heal === undefined, 'fault.mendedByHand', { fault }),
      () => rejectIf(hit !== null && !faultTargetNeedsRepair(world, fault, hit), 'fault.notThere', { fault }),
    ]);
  },
  execute(tx, command) {
    const { fault, target, withdraws } = command;
    const hit = assertDefined(findHit(tx.world, command) ?? undefined);
    if (withdraws) {
      markFaultWithdrawn(tx, assertDefined(findOpenInjectedFault(tx.world, fault, target)).id);
      faultSpecs[fault].withdraw?.(tx, hit);
    }
    tx.emit('fault.healed', hit, { fault, hit });
    repairFault(tx, fault, hit);
  },
};
