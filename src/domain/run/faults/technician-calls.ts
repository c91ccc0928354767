import { listClusterNodes } from '../../cluster/members.ts';
import type { FaultKind } from '../../core/faults.ts';
import type { PortId } from '../../core/ids.ts';
import type { World } from '../../core/world.ts';
import { faultSpecs, findAffectedObjectName } from './fault-specs.ts';
import { type FaultOnTarget, listInjectableFaults } from './possible-faults.ts';

/** Whether the level leaves this repair to the trainee, although a technician could do it. */
export const isSelfServiceRepair = (world: World, fault: FaultKind, hit: string): boolean =>
  world.spares?.isSelfService === true && faultSpecs[fault].isInPart?.(world, hit) === true;

/**
 * Lists every fault and target that can be reported to a technician, whether or not the fault is present. The
 * list is empty until a cluster exists.
 */
export function listTechnicianCallOptions(world: World): readonly FaultOnTarget[] {
  if (listClusterNodes(world).length === 0) return [];
  return listInjectableFaults(world, ({ fault, target }) => {
    const { visitMs, findByReport } = faultSpecs[fault];
    if (visitMs === undefined || findByReport !== undefined) return false;
    if (isSelfServiceRepair(world, fault, findAffectedObjectName(world, fault, target) ?? '')) return false;
    return target.kind !== 'port' || world.entities.port[target.port as PortId]?.portKind !== 'inlet';
  });
}

/** Finds the option that reports a fault. It can name the same object in a different way. */
export function findTechnicianCallOption(
  world: World,
  { fault, target }: FaultOnTarget,
): FaultOnTarget | undefined {
  const hit = findAffectedObjectName(world, fault, target);
  return listTechnicianCallOptions(world).find(
    (option) => option.fault === fault && findAffectedObjectName(world, fault, option.target) === hit,
  );
}
