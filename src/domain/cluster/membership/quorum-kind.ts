import type { World } from '../../core/world.ts';
import { quorumResource } from '../members.ts';
import type { Resource } from '../world.ts';

/** The quorum model: shared disk, local quorum or majority node set. */
export type QuorumKind = 'disk' | 'local' | 'mns';

const kinds: Readonly<Record<string, QuorumKind>> = {
  'Physical Disk': 'disk',
  'Local Quorum': 'local',
  'Majority Node Set': 'mns',
};

/** Returns the quorum model that a resource provides, or null if it is not quorum-capable. */
export function resourceQuorumKind(resource: Resource): QuorumKind | null {
  return kinds[resource.resourceType] ?? null;
}

/** Returns the cluster's quorum model. Defaults to `disk` if there is no quorum resource. */
export function quorumKind(world: World): QuorumKind {
  const resource = quorumResource(world);
  return resource === undefined ? 'disk' : (resourceQuorumKind(resource) ?? 'disk');
}

/**
 * Returns the resource type for a quorum choice that needs no disk, or null for any other choice.
 */
export function parseDisklessQuorumType(choice: string): 'Local Quorum' | 'Majority Node Set' | null {
  return choice === 'Local Quorum' || choice === 'Majority Node Set' ? choice : null;
}
