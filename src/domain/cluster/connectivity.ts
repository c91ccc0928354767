import { chartPath } from '../core/charts.ts';
import type { NetworkId, NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn } from '../hardware/devices.ts';
import {
  networkAddress,
  nicLinked,
  nicsReachEachOther,
  reachesUsers,
  windowsAlive,
} from '../windows/network.ts';
import type { Nic } from '../windows/world.ts';
import { members } from './members.ts';
import type { InterfaceVerdict } from './membership/interface-machine.ts';
import { type InterfaceState, interfaceChart, isActive, type NetworkState } from './states.ts';
import type { ClusterNetwork } from './world.ts';

/** Caches each connection's network address. This is safe because rows are immutable. */
const networkOf = new WeakMap<Nic, string>();

function networkAddressOf(nic: Nic): string {
  const known = networkOf.get(nic);
  if (known !== undefined) return known;
  const found = networkAddress(nic.address, nic.mask);
  networkOf.set(nic, found);
  return found;
}

/** Finds the node's connection to a cluster network, if it has an address in that subnet. */
export function nicOn(world: World, node: NodeId, network: ClusterNetwork): Nic | undefined {
  return rows(world, 'nic').find(
    (nic) =>
      nic.node === node &&
      nic.address !== '' &&
      nic.mask === network.mask &&
      networkAddressOf(nic) === network.subnet,
  );
}

/** Whether an injected partition separates the two nodes on this network, even if all links are up. */
export function isCut(
  world: World,
  a: NodeId,
  b: NodeId,
  { subnet }: Pick<ClusterNetwork, 'subnet'>,
): boolean {
  return world.surroundings.cuts.some((cut) => {
    if (cut.subnet !== subnet) return false;
    const sideA = cut.between.findIndex((side) => side.includes(a));
    const sideB = cut.between.findIndex((side) => side.includes(b));
    return sideA >= 0 && sideB >= 0 && sideA !== sideB;
  });
}

/** Whether two nodes can communicate over the given network. */
export function reachOn(world: World, a: NodeId, b: NodeId, network: ClusterNetwork): boolean {
  const nicA = nicOn(world, a, network);
  const nicB = nicOn(world, b, network);
  return (
    nicA !== undefined &&
    nicB !== undefined &&
    !isCut(world, a, b, network) &&
    nicsReachEachOther(world, nicA, nicB)
  );
}

/**
 * Whether two nodes can exchange heartbeats over any network enabled for internal communication (W-1, W-3,
 * A node sends heartbeats until its shutdown completes.
 */
export function canHear(world: World, a: NodeId, b: NodeId): boolean {
  return rows(world, 'network').some(
    (network) => (network.role === 'internal' || network.role === 'all') && reachOn(world, a, b, network),
  );
}

/** Returns the agreed membership list. Failed nodes remain in it until a regroup removes them. */
export function agreedMembers(world: World): readonly NodeId[] {
  return (world.charts.membership?.context.members ?? []) as readonly NodeId[];
}

/** Whether the node has power and is running both Windows and the Cluster service. */
export function isServing(world: World, node: NodeId): boolean {
  const row = world.entities.node[node];
  return (
    row !== undefined && isDeviceOn(world, row.device) && windowsAlive(world, node) && isActive(world, node)
  );
}

/** Returns the agreed members that are currently operational. */
export function servingMembers(world: World): readonly NodeId[] {
  return agreedMembers(world).filter((node) => isServing(world, node));
}

/** Returns the node and all operational members that it can reach, directly or indirectly. */
export function partitionOf(world: World, node: NodeId): readonly NodeId[] {
  const open = servingMembers(world).filter((other) => other !== node);
  const part: NodeId[] = [node];
  for (const from of part) {
    const heard = open.filter((other) => !part.includes(other) && canHear(world, from, other));
    part.push(...heard);
  }
  return part;
}

/** Groups the operational members into partitions that cannot communicate with each other. */
export function partitions(world: World): readonly (readonly NodeId[])[] {
  const parts: (readonly NodeId[])[] = [];
  for (const node of servingMembers(world))
    if (!parts.some((part) => part.includes(node))) parts.push(partitionOf(world, node));
  return parts;
}

/** Whether the cluster is running but is partitioned or has a failed member. */
export function isSplit(world: World): boolean {
  const agreed = agreedMembers(world);
  const serving = servingMembers(world);
  return serving.length > 0 && (serving.length < agreed.length || partitions(world).length > 1);
}

/** Returns the recorded owner of the quorum device. That node may have failed since. */
export function quorumOwner(world: World): NodeId | null {
  return (world.charts.quorum?.context.owner ?? null) as NodeId | null;
}

/** Computes the state that the cluster's checks would assign to an interface now (W-12 to W-19). */
export function interfaceVerdict(
  world: World,
  node: NodeId,
  network: ClusterNetwork,
): { verdict: InterfaceVerdict; mediaLost: boolean } {
  const agreed = agreedMembers(world);
  if (!agreed.includes(node) || network.role === 'disabled')
    return { verdict: 'unavailable', mediaLost: false }; // W-4
  const nic = nicOn(world, node, network);
  if (nic === undefined) return { verdict: 'unavailable', mediaLost: false }; // I-5: it has no interface there
  const serving = isServing(world, node);
  const linked = serving && nicLinked(world, nic);
  const mediaLost = serving && !linked;
  const peers = agreed.filter((other) => other !== node && nicOn(world, other, network) !== undefined);
  const reached = peers.filter(
    (other) => serving && isServing(world, other) && reachOn(world, node, other, network),
  );
  if (peers.length === 0) return { verdict: linked ? 'up' : 'failed', mediaLost };
  if (reached.length === peers.length) return { verdict: 'up', mediaLost };
  const alive = reached.length > 0 || (linked && reachesUsers(world, nic)); // W-17: the echo test
  const goodOnes = peers.filter(
    (other) => !reached.includes(other) && worksFor(world, other, peers, network),
  );
  if (alive) return { verdict: goodOnes.length > 0 ? 'unreachable' : 'up', mediaLost }; // W-14, W-15, W-18
  return { verdict: goodOnes.length > 0 ? 'failed' : 'unreachable', mediaLost }; // W-13, W-18, W-19
}

/** Whether a member's interface can reach an external host or another member. */
function worksFor(world: World, node: NodeId, others: readonly NodeId[], network: ClusterNetwork): boolean {
  const nic = nicOn(world, node, network);
  if (nic === undefined || !isServing(world, node)) return false;
  return (
    reachesUsers(world, nic) || others.some((third) => third !== node && reachOn(world, node, third, network))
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
  return interfaceStates[chartPath(world, interfaceChart(node, network))] ?? 'Unavailable';
}

/**
 * Whether the cluster has detected that the interface has no connectivity. IP Address resources cannot come
 * online on it (W-18, W-19).
 */
export function isCutOff(world: World, node: NodeId, network: ClusterNetwork): boolean {
  const state = interfaceState(world, node, network.id);
  if (state === 'Up' || state === 'Unavailable') return false;
  return state === 'Failed' || !worksFor(world, node, servingMembers(world), network);
}

/** Derives a network's state from its interface states (W-7 to W-10). */
export function networkState(world: World, network: NetworkId): NetworkState {
  const states = members(world)
    .map((node) => interfaceState(world, node.id, network))
    .filter((state) => state !== 'Unavailable');
  if (states.length === 0) return 'Unavailable';
  if (!states.includes('Unreachable')) return states.includes('Up') ? 'Up' : 'Down';
  return states.includes('Up') || worksForSome(world, network) ? 'Partitioned' : 'Down'; // W-8, W-9
}

/** Whether any member still has connectivity on the network, even if no interface is reported as up. */
function worksForSome(world: World, network: NetworkId): boolean {
  const row = world.entities.network[network];
  const serving = servingMembers(world);
  return row !== undefined && serving.some((node) => worksFor(world, node, serving, row));
}
