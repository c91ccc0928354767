import { listClusterNodes } from '../../cluster/members.ts';
import type { World } from '../../core/world.ts';
import { faultSpecs } from './fault-specs.ts';
import { type FaultOnTarget, listInjectableFaults } from './possible-faults.ts';

/**
 * Lists every fault and target that can be reported to a technician, whether or not the fault is present. The
 * list is empty until a cluster exists.
 */
export function listTechnicianCallOptions(world: World): readonly FaultOnTarget[] {
  if (listClusterNodes(world).length === 0) return [];
  return listInjectableFaults(world).filter(({ fault, target }) => {
    const { visitMs, findByReport } = faultSpecs[fault];
    if (visitMs === undefined || findByReport !== undefined) return false;
    return (
      target.kind !== 'port' ||
      world.entities.port[target.port as `${string}/${string}`]?.portKind !== 'inlet'
    );
  });
}
