import type { ComputerNode, World } from '#domain';
import { blocksExternalPing, type FirewallTraffic, isBlockedByFirewall } from '#domain/selectors';
import type { NetworkHost } from './hosts.ts';

/** Whether Windows Firewall is turned on for a server (K-23). */
export const isBehindFirewall = ({ surroundings }: World, { id }: ComputerNode): boolean =>
  surroundings.firewall?.between.flat().includes(id) === true;

/**
 * Whether the firewall drops traffic from a server to a host. Its rules apply between nodes, and also to
 * echo requests from a node to an external host (K-18 to K-21).
 */
export function isFiltered(
  world: World,
  from: ComputerNode,
  host: NetworkHost,
  traffic: FirewallTraffic,
): boolean {
  if (host.node !== undefined) return isBlockedByFirewall(world.surroundings, traffic, from.id, host.node.id);
  return traffic === 'ping' && blocksExternalPing(world.surroundings, from.id);
}

/** Returns the kind of traffic that a TCP port carries, if the firewall has a rule for it (K-19, K-20). */
export function findTrafficOnPort(port: number): FirewallTraffic | undefined {
  if (port === 139 || port === 445) return 'names';
  return port === 135 || port >= 1024 ? 'rpc' : undefined;
}
