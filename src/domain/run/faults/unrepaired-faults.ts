import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { PlannedFault } from '../goal.ts';
import { faultSpecs } from './fault-specs.ts';

/**
 * Lists the planned faults that are still in effect. A fault with a delayed effect, such as a server hang, is
 * marked `healed` as soon as it is injected. Its current state is therefore checked again unless a repair
 * event was logged.
 */
export function listUnrepairedFaults(world: World): readonly PlannedFault[] {
  const repaired = new Set<string>();
  for (const event of world.events)
    if (event.type === 'fault.healed' || event.type === 'fault.passed') repaired.add(event.data.fault);
  return rows(world, 'fault').filter(
    ({ id, state, hit, faultKind }) =>
      hit !== null &&
      (state === 'active' ||
        state === 'resting' ||
        (state === 'healed' && !repaired.has(id) && !faultSpecs[faultKind].healed(world, hit))),
  );
}
