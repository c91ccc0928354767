import { sameSubnet } from '../core/addresses.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listGroupResources } from './resources/resources.ts';
import type { ClusterNetwork, Group } from './world.ts';

/** Whether the group has both an IP Address and a Network Name resource (G-23). */
export function isVirtualServer(world: World, group: Group): boolean {
  const types = listGroupResources(world, group).map((resource) => resource.resourceType);
  return types.includes('IP Address') && types.includes('Network Name');
}

/** Returns the groups that are virtual servers, in creation order. */
export function listVirtualServerGroups(world: World): readonly Group[] {
  return rows(world, 'group').filter((group) => isVirtualServer(world, group));
}

/** Finds the client-enabled network whose subnet contains the address (W-2, W-3). */
export function findClientNetworkForAddress(world: World, address: string): ClusterNetwork | undefined {
  return rows(world, 'network').find(
    ({ role, subnet, mask }) => (role === 'client' || role === 'all') && sameSubnet(address, subnet, mask),
  );
}
