import { chartStatePath, interfaceChartId } from '../core/charts.ts';
import { getGenerationRules } from '../core/generation.ts';
import type { NetworkId, NodeId } from '../core/ids.ts';
import { areSeparated, blocksExternalPing, isBlockedByFirewall } from '../core/network-environment.ts';
import { memoizeByIdentity, rows } from '../core/tables.ts';
import type { Entities, World } from '../core/world.ts';
import { isDeviceOn } from '../hardware/devices.ts';
import {
  areNicsNeighbors,
  isNicOperational,
  isNicReachableByUsers,
  isWindowsResponsive,
  networkAddress,
  nicHasLink,
  nicsReachEachOther,
} from '../windows/network.ts';
import type { Nic } from '../windows/world.ts';
import { listClusterNodes } from './members.ts';
import type { InterfaceDiagnosis } from './membership/interface-machine.ts';
import { type InterfaceState, isRunningAsClusterMember, type NetworkState } from './states.ts';
import type { ClusterNetwork, Resource } from './world.ts';

/** Groups the connections that have an address by computer, and works out the subnet of each. */
const indexNicsByNode = memoizeByIdentity((table: Entities['nic']) => {
  const index = new Map<NodeId, { readonly nic: Nic; readonly subnet: string }[]>();
  for (const nic of Object.values(table).filter(({ address }) => address !== ''))
    index.set(nic.node, [
      ...(index.get(nic.node) ?? []),
      { nic, subnet: networkAddress(nic.address, nic.mask) },
    ]);
  return index;
});

/** Finds the node's connection to a cluster network, if it has an address in that subnet. */
export function findNicOnNetwork(world: World, node: NodeId, network: ClusterNetwork): Nic | undefined {
  return indexNicsByNode(world.entities.nic)
    .get(node)
    ?.find(({ nic, subnet }) => nic.mask === network.mask && subnet === network.subnet)?.nic;
}

/** Whether an injected partition separates the two nodes on this network, even if all links are up. */
export function isSplitByInjectedPartition(
  world: World,
  a: NodeId,
  b: NodeId,
  { subnet }: Pick<ClusterNetwork, 'subnet'>,
): boolean {
  return world.surroundings.cuts.some((cut) => cut.subnet === subnet && areSeparated(cut, a, b));
}

/**
 * Whether two nodes can exchange heartbeats over the given network.
 *
 * @param canCommunicate the test for their two connections
 */
export function canReachOverNetwork(
  world: World,
  a: NodeId,
  b: NodeId,
  network: ClusterNetwork,
  canCommunicate = nicsReachEachOther,
): boolean {
  const nicA = findNicOnNetwork(world, a, network);
  const nicB = findNicOnNetwork(world, b, network);
  return (
    nicA !== undefined &&
    nicB !== undefined &&
    !isSplitByInjectedPartition(world, a, b, network) &&
    !isBlockedByFirewall(world.surroundings, 'heartbeat', a, b) &&
    canCommunicate(world, nicA, nicB)
  );
}

/**
 * Whether two nodes can exchange heartbeats over any network enabled for internal communication (W-1, W-3,
 * A node sends heartbeats until its shutdown completes.
 */
export function canExchangeHeartbeats(world: World, a: NodeId, b: NodeId): boolean {
  return rows(world, 'network').some(
    (network) =>
      (network.role === 'internal' || network.role === 'all') && canReachOverNetwork(world, a, b, network),
  );
}

/** Returns the agreed membership list. Failed nodes remain in it until a regroup removes them. */
export function listAgreedMemberIds(world: World): readonly NodeId[] {
  return (world.charts.membership?.context.members ?? []) as readonly NodeId[];
}

/** Whether the node has power and is running both Windows and the Cluster service. */
export function isNodeOperational(world: World, node: NodeId): boolean {
  const row = world.entities.node[node];
  return (
    row !== undefined &&
    isDeviceOn(world, row.device) &&
    isWindowsResponsive(world, node) &&
    isRunningAsClusterMember(world, node)
  );
}

/** Returns the agreed members that are currently operational. */
export function listOperationalMemberIds(world: World): readonly NodeId[] {
  return listAgreedMemberIds(world).filter((node) => isNodeOperational(world, node));
}

/**
 * Splits nodes into sets in which every node reaches every other, largest first. A tie favors the earlier nodes
 * [SIM].
 */
function splitIntoConnectedSets(world: World, nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
  let largest: readonly NodeId[] = [];
  for (const seed of nodes) {
    const set = [seed];
    for (const node of nodes)
      if (node !== seed && set.every((other) => canExchangeHeartbeats(world, node, other))) set.push(node);
    if (set.length === nodes.length) return [nodes];
    if (set.length > largest.length) largest = set;
  }
  const rest = nodes.filter((node) => !largest.includes(node));
  return largest.length === 0 ? [] : [largest, ...splitIntoConnectedSets(world, rest)];
}

/**
 * Returns the node and the candidates that can share a membership with it. In Windows Server 2003, an indirect
 * connection is enough. In a current cluster, every member must reach every other (WS-3).
 */
export function listNodeIdsInSamePartition(
  world: World,
  node: NodeId,
  candidates = listOperationalMemberIds(world),
): readonly NodeId[] {
  const part: NodeId[] = [node];
  for (const from of part) {
    const reachable = candidates.filter(
      (other) => !part.includes(other) && canExchangeHeartbeats(world, from, other),
    );
    part.push(...reachable);
  }
  if (part.length < 3 || !getGenerationRules(world).needsFullConnectivity) return part;
  const ordered = part.toSorted((a, b) => candidates.indexOf(a) - candidates.indexOf(b));
  const set = splitIntoConnectedSets(world, ordered).find((one) => one.includes(node));
  return part.filter((other) => set?.includes(other));
}

/** Groups the nodes into partitions that cannot communicate with each other. */
export function listClusterPartitions(
  world: World,
  nodes = listOperationalMemberIds(world),
): readonly (readonly NodeId[])[] {
  const parts: (readonly NodeId[])[] = [];
  for (const node of nodes)
    if (!parts.some((part) => part.includes(node)))
      parts.push(listNodeIdsInSamePartition(world, node, nodes));
  return parts;
}

/** Whether the cluster is partitioned or has a failed member that a regroup has not removed yet. */
export function hasUnreachableMembers(world: World): boolean {
  const agreed = listAgreedMemberIds(world);
  const serving = listOperationalMemberIds(world);
  return serving.length > 0 && (serving.length < agreed.length || listClusterPartitions(world).length > 1);
}

/** Returns the recorded owner of the quorum device. That node may have failed since. */
export function quorumOwner(world: World): NodeId | null {
  return (world.charts.quorum?.context.owner ?? null) as NodeId | null;
}

/** Whether the node gets a reply when it pings an external host (W-17, K-21). */
function passesEchoTest(world: World, nic: Nic): boolean {
  return !blocksExternalPing(world.surroundings, nic.node) && isNicReachableByUsers(world, nic);
}

/** Whether a failed member's interfaces keep their states until a regroup removes it. */
export const isDiagnosisDeferred = (world: World, node: NodeId): boolean =>
  !getGenerationRules(world).diagnosesFailedNodes &&
  listAgreedMemberIds(world).includes(node) &&
  !isNodeOperational(world, node);

/** Whether a connection that is known to be operational can communicate with a peer. */
const reachesPeer = (world: World, own: Nic, peer: Nic): boolean =>
  isNicOperational(world, peer) && areNicsNeighbors(world, own, peer);

/** Computes the state that the cluster's checks would assign to an interface now (W-12 to W-19). */
export function diagnoseInterface(
  world: World,
  node: NodeId,
  network: ClusterNetwork,
): { verdict: InterfaceDiagnosis; mediaLost: boolean } {
  if (!listAgreedMemberIds(world).includes(node) || network.role === 'disabled')
    return { verdict: 'unavailable', mediaLost: false }; // W-4
  const nic = findNicOnNetwork(world, node, network);
  if (nic === undefined) return { verdict: 'unavailable', mediaLost: false }; // I-5: no adapter there
  const serving = isNodeOperational(world, node);
  const linked = serving && nicHasLink(world, nic);
  const mediaLost = serving && !linked;
  const peers = listAgreedMemberIds(world).filter(
    (other) =>
      other !== node &&
      !isDiagnosisDeferred(world, other) &&
      findNicOnNetwork(world, other, network) !== undefined,
  );
  const isUp = serving && isNicOperational(world, nic);
  const reached = peers.filter(
    (other) =>
      isUp &&
      isNodeOperational(world, other) &&
      canReachOverNetwork(world, node, other, network, reachesPeer),
  );
  if (peers.length === 0) return { verdict: linked ? 'up' : 'failed', mediaLost };
  if (reached.length === peers.length) return { verdict: 'up', mediaLost };
  const alive = reached.length > 0 || (linked && passesEchoTest(world, nic)); // W-17: the echo test
  const missesHealthyPeer = peers.some(
    (other) => !reached.includes(other) && hasConnectivity(world, other, peers, network),
  );
  if (alive) return { verdict: missesHealthyPeer ? 'unreachable' : 'up', mediaLost }; // W-14, W-15, W-18
  return { verdict: missesHealthyPeer ? 'failed' : 'unreachable', mediaLost }; // W-13, W-18, W-19
}

/** Whether a member's interface can reach an external host or another member. */
function hasConnectivity(
  world: World,
  node: NodeId,
  others: readonly NodeId[],
  network: ClusterNetwork,
): boolean {
  const nic = findNicOnNetwork(world, node, network);
  if (nic === undefined || !isNodeOperational(world, node)) return false;
  return (
    passesEchoTest(world, nic) ||
    others.some((third) => third !== node && canReachOverNetwork(world, node, third, network))
  );
}

const interfaceStates: Readonly<Record<string, InterfaceState>> = {
  up: 'Up',
  checking: 'Up',
  failed: 'Failed',
  unreachable: 'Unreachable',
  unavailable: 'Unavailable',
};

/** Returns the interface state that the cluster currently reports. */
export function interfaceState(world: World, node: NodeId, network: NetworkId): InterfaceState {
  return interfaceStates[chartStatePath(world, interfaceChartId(node, network))] ?? 'Unavailable';
}

/**
 * Whether the cluster has detected that the interface has no connectivity. IP Address resources cannot come
 * online on it (W-18, W-19).
 */
export function isInterfaceIsolated(world: World, node: NodeId, network: ClusterNetwork): boolean {
  const state = interfaceState(world, node, network.id);
  if (state === 'Up' || state === 'Unavailable') return false;
  return state === 'Failed' || !hasConnectivity(world, node, listOperationalMemberIds(world), network);
}

/** Derives a network's state from its interface states (W-7 to W-10). */
export function networkState(world: World, network: NetworkId): NetworkState {
  const states = listClusterNodes(world)
    .map((node) => interfaceState(world, node.id, network))
    .filter((state) => state !== 'Unavailable');
  if (states.length === 0) return 'Unavailable';
  if (!states.includes('Unreachable')) return states.includes('Up') ? 'Up' : 'Down';
  return states.includes('Up') || anyMemberHasConnectivity(world, network) ? 'Partitioned' : 'Down'; // W-8, W-9
}

/** Whether any member still has connectivity on the network, even if no interface is reported as up. */
function anyMemberHasConnectivity(world: World, network: NetworkId): boolean {
  const row = world.entities.network[network];
  const serving = listOperationalMemberIds(world);
  return row !== undefined && serving.some((node) => hasConnectivity(world, node, serving, row));
}

/** Whether the resource is an IP address that users can reach while this node hosts it. */
export function isAddressReachableByUsers(world: World, { parameters }: Resource, node: NodeId): boolean {
  const network = parameters.network === undefined ? undefined : world.entities.network[parameters.network];
  const nic = network === undefined ? undefined : findNicOnNetwork(world, node, network);
  return nic !== undefined && isNicReachableByUsers(world, nic);
}
