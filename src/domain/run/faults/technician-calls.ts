import { members } from '../../cluster/members.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { faultSpecs } from './fault-specs.ts';
import { type FaultOnTarget, possibleFaults } from './possible-faults.ts';

/** What a technician can be called for here, whether it is broken or not. Nobody comes before there is a cluster. */
export function technicianCalls(world: World): readonly FaultOnTarget[] {
  if (members(world).length === 0) return [];
  const types = new Map<string, string>(rows(world, 'resource').map((row) => [row.name, row.resourceType]));
  return possibleFaults(world).filter(({ fault, target }) => {
    if (faultSpecs[fault].visitMs === undefined) return false;
    if (target.kind === 'resource') return types.get(target.resource) === faultSpecs[fault].resourceType;
    return (
      target.kind !== 'port' ||
      world.entities.port[target.port as `${string}/${string}`]?.portKind !== 'inlet'
    );
  });
}
