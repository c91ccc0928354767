import { serializeCanonical } from '#kernel';
import type { FaultKind, FaultTarget } from '../../core/faults.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { InjectedFault } from '../goal.ts';
import { FAULT_EFFECT_MS } from '../incident/incident-state.ts';
import { faultSpecs } from './fault-specs.ts';

export const listInjectedFaults = ({ goal }: World): readonly InjectedFault[] => goal.injectedFaults ?? [];

function updateInjectedFaults(tx: Tx, change: (fault: InjectedFault) => InjectedFault): void {
  const before = listInjectedFaults(tx.world);
  const injectedFaults = before.map(change);
  if (injectedFaults.some((fault, index) => fault !== before[index]))
    tx.setGoal({ ...tx.world.goal, injectedFaults });
}

/** Adds a fault that has just been injected. The faults in a level's setup steps are part of the level. */
export function recordInjectedFault(
  tx: Tx,
  fault: Pick<InjectedFault, 'id' | 'faultKind' | 'target' | 'hit'>,
) {
  const { world } = tx;
  if (world.now < 0) return;
  const added = { ...fault, at: world.now, hasTakenEffect: false, repairedAt: null, isWithdrawn: false };
  tx.setGoal({ ...world.goal, injectedFaults: [...listInjectedFaults(world), added] });
}

/** Returns the latest fault that was injected with this kind and target, unless it has been repaired or withdrawn. */
export function findOpenInjectedFault(world: World, kind: FaultKind, target: FaultTarget) {
  const key = serializeCanonical(target);
  return listInjectedFaults(world).findLast(
    (one) =>
      one.faultKind === kind &&
      one.repairedAt === null &&
      !one.isWithdrawn &&
      serializeCanonical(one.target) === key,
  );
}

export const markFaultWithdrawn = (tx: Tx, id: string): void =>
  updateInjectedFaults(tx, (fault) => (fault.id === id ? { ...fault, isWithdrawn: true } : fault));

/** Records when each injected fault takes effect, and when it is repaired. */
export function settleInjectedFaults(tx: Tx): void {
  const { world } = tx;
  if (world.goal.injectedFaults === undefined) return;
  updateInjectedFaults(tx, (fault) => {
    const { faultKind, hit, at, hasTakenEffect, repairedAt } = fault;
    // Any later damage to the target has a different cause.
    if (repairedAt !== null || (!hasTakenEffect && world.now > at + FAULT_EFFECT_MS)) return fault;
    if (faultSpecs[faultKind].healed(world, hit))
      return hasTakenEffect ? { ...fault, repairedAt: world.now } : fault;
    return hasTakenEffect ? fault : { ...fault, hasTakenEffect: true };
  });
}
