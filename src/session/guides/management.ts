// What the management workstation of a current cluster can reach. It is a client, so the engine has no row for it.
import type { ComputerNode, Resource, World } from '#domain';
import {
  isNicReachableByUsers,
  isRunningAsClusterMember,
  isWindowsResponsive,
  listClusterNodes,
  nicsOf,
} from '#domain/selectors';

export const MANAGEMENT_WORKSTATION = 'PC-ADMIN';

export const canManageNode = (world: World, node: ComputerNode): boolean =>
  isWindowsResponsive(world, node.id) && nicsOf(world, node).some((nic) => isNicReachableByUsers(world, nic));

/** Returns the running member through which Failover Cluster Manager is connected to the cluster. */
export const findManagedNode = (world: World): ComputerNode | undefined =>
  listClusterNodes(world).find(
    (node) => isRunningAsClusterMember(world, node.id) && canManageNode(world, node),
  );

/** Failover Cluster Manager lists a network name and an IP address by their values. */
export function getResourceLabel(
  { name, parameters: { networkName, address } }: Resource,
  format: (key: 'name' | 'address', params: { readonly value: string }) => string,
): string {
  if (networkName) return format('name', { value: networkName });
  return address ? format('address', { value: address }) : name;
}
