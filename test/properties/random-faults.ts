import { advanceWorldTo, type World } from '#domain';
import { ms } from '#kernel';
import { Tx } from '../../src/domain/core/tx.ts';
import { settleDerivedState } from '../../src/domain/engine/engine.ts';
import type { FaultOnTarget } from '../../src/domain/run/faults/possible-faults.ts';
import { triggerPlannedFault } from '../../src/domain/run/settle-goal.ts';

/** Injects a fault immediately, using the same code path as a scheduled fault. */
export function injectFaultNow(world: World, { fault: faultKind, target }: FaultOnTarget): World {
  const id = `fault:random-${world.seq}` as const;
  const tx = new Tx(world, { kind: 'fault', fault: id });
  const plan = { id, faultKind, target, when: null, delayMs: [0, 0] as const, hit: null };
  tx.put('fault', id, { ...plan, state: 'scheduled', strikesAt: world.now });
  triggerPlannedFault(tx, id);
  settleDerivedState(tx);
  return advanceWorldTo(tx.world, ms(world.now));
}
