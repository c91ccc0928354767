import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Resource } from './world.ts';

/**
 * Returns a Network Name resource's active name. After a rename, the old name stays in use until the resource
 * restarts.
 */
export function getActiveNetworkName(resource: Resource): string | undefined {
  return resource.nameOnNetwork ?? resource.parameters.networkName;
}

/** Finds the cluster's Network Name resource, even if the resource has been renamed (G-10). */
export function clusterNameResource(world: World): Resource | undefined {
  const name = world.cluster?.name;
  if (name === undefined) return undefined;
  return rows(world, 'resource').find(
    ({ resourceType, parameters }) =>
      resourceType === 'Network Name' && sameName(parameters.networkName ?? '', name),
  );
}

/** Returns the cluster's active network name, or null if there is no cluster. */
export function activeClusterName(world: World): string | null {
  if (world.cluster === null) return null;
  const resource = clusterNameResource(world);
  return (resource === undefined ? undefined : getActiveNetworkName(resource)) ?? world.cluster.name;
}
