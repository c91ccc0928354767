import type { ComputerNode, Nic, World } from '#domain';
import {
  type FirewallTraffic,
  findNodeByName,
  isNicOperational,
  nicsInBindingOrder,
  rows,
} from '#domain/selectors';
import type { ShellState } from '../prompt-types.ts';
import { addressOnClientNetwork, isInSubnet, LOOPBACK_ADDRESS } from './addresses.ts';
import { isFiltered } from './firewall.ts';
import { listNetworkHosts, type NetworkHost } from './hosts.ts';

/** The computer that sends a packet: a server, or a user's workstation on the client network. */
export type Sender =
  | { readonly kind: 'server'; readonly name: string; readonly node: ComputerNode }
  | { readonly kind: 'workstation'; readonly name: string; readonly user: number };

export const serverSender = (node: ComputerNode): Sender => ({ kind: 'server', name: node.name, node });

/** Returns the computer that a command prompt runs on. Workstations are known only by their names. */
export function findSender(world: World, { node: name }: ShellState): Sender | undefined {
  const node = findNodeByName(world, name);
  if (node !== undefined) return serverSender(node);
  const user = Number(/\d+$/.exec(name)?.[0]);
  return name === workstationName(user) ? { kind: 'workstation', name, user } : undefined;
}

export const workstationName = (user: number): string => `PC-USER${user}`;

/** Consecutive multiples of this number, modulo 1, are spread evenly between 0 and 1. */
const GOLDEN_RATIO = 0.618_033_988_75;

/** Returns a client's fixed position from 0 to 1, which decides whether it is in a share of the clients. */
export const getClientPosition = (client: number): number => ((client - 1) * GOLDEN_RATIO) % 1;

/** Returns the IP address of the workstation of a user, counting users from 1. */
export const workstationAddress = (world: World, user: number): string =>
  addressOnClientNetwork(world, 'workstation', user - 1);

/** Returns the first address in a computer's binding order, which its own name resolves to (W-37). */
export function primaryAddress(world: World, from: Sender): string {
  if (from.kind === 'workstation') return workstationAddress(world, from.user);
  return nicsInBindingOrder(world, from.node).find((nic) => nic.address !== '')?.address ?? LOOPBACK_ADDRESS;
}

export function listWorkingNics(world: World, node: ComputerNode): readonly Nic[] {
  return nicsInBindingOrder(world, node).filter((nic) => isNicOperational(world, nic));
}

/** Whether packets from the sender arrive at the host. A server always reaches its own addresses. */
export function canReachHost(world: World, from: Sender, host: NetworkHost): boolean {
  if (from.kind === 'workstation') return host.isReachableByUsers();
  return host.node?.id === from.node.id || listWorkingNics(world, from.node).some(host.isReachableFrom);
}

/** Whether traffic of a kind passes the firewall. Traffic of no particular kind always does. */
export const passesFirewall = (
  world: World,
  from: Sender,
  host: NetworkHost,
  traffic?: FirewallTraffic,
): boolean =>
  traffic === undefined || from.kind === 'workstation' || !isFiltered(world, from.node, host, traffic);

/** Returns the host that answers when the sender contacts an address, or undefined if none does. */
export function findRespondingHost(
  world: World,
  from: Sender,
  address: string,
  traffic?: FirewallTraffic,
): NetworkHost | undefined {
  const wanted = address === LOOPBACK_ADDRESS ? primaryAddress(world, from) : address;
  const hosts = listNetworkHosts(world).filter((host) => host.address === wanted);
  const own = from.kind === 'server' ? hosts.find(({ node }) => node?.id === from.node.id) : undefined;
  return (
    own ?? hosts.find((host) => canReachHost(world, from, host) && passesFirewall(world, from, host, traffic))
  );
}

/** The first hop to an address: the address itself, the default gateway, or null if there is no route. */
export function findNextHop(world: World, from: Sender, address: string): string | null {
  if (from.kind === 'workstation') {
    const { gateway } = world.directory;
    const isLocal = listClientNetworkMasks(world).some((mask) => isInSubnet(address, gateway, mask));
    return isLocal ? address : gateway;
  }
  const nics = listWorkingNics(world, from.node);
  if (nics.some((nic) => isInSubnet(address, nic.address, nic.mask))) return address;
  return nics.find(({ gateway }) => gateway !== '')?.gateway ?? null;
}

/** Returns the masks of the server adapters on the client network, which the workstations share. */
function listClientNetworkMasks(world: World): readonly string[] {
  return rows(world, 'nic')
    .filter(({ address, mask }) => isInSubnet(world.directory.gateway, address, mask))
    .map(({ mask }) => mask);
}

export type IcmpEchoResult = 'replies' | 'timedOut' | 'unreachable';

/** Simulates an ICMP echo request. `unreachable` means that the sender has no route to the address. */
export function sendEchoRequest(world: World, from: Sender, address: string): IcmpEchoResult {
  const isLocal = address === LOOPBACK_ADDRESS || address === primaryAddress(world, from);
  if (isLocal || findRespondingHost(world, from, address, 'ping') !== undefined) return 'replies';
  return findNextHop(world, from, address) === null ? 'unreachable' : 'timedOut';
}
