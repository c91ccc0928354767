import type { ComputerNode, Nic, Resource, World } from '#domain';
import {
  findNicOnNetwork,
  getActiveNetworkName,
  listDomainControllers,
  networkAddress,
  nicAddresses,
  resourceState,
  rows,
} from '#domain/selectors';

export const LOOPBACK_ADDRESS = '127.0.0.1';
export const ANY_ADDRESS = '0.0.0.0';

export const isDottedQuad = (text: string): boolean =>
  /^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split('.').every((part) => Number(part) <= 255);

/** Whether `address` is in the subnet that `member` and `mask` define. */
export const isInSubnet = (address: string, member: string, mask: string): boolean =>
  member !== '' && networkAddress(address, mask) === networkAddress(member, mask);

/** Sorts addresses numerically. */
export const compareAddresses = (one: string, other: string): number => toNumber(one) - toNumber(other);

const toNumber = (address: string): number =>
  address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

/** The last octets that DHCP assigns on the client network [SIM]. */
const dhcpRanges = { workstation: { first: 101, size: 120 }, foreign: { first: 231, size: 20 } } as const;

/** Returns the address of a computer outside the rack room. It skips the addresses that servers use. */
export function addressOnClientNetwork(world: World, range: keyof typeof dhcpRanges, index: number): string {
  const { gateway } = world.directory;
  const taken = new Set([
    gateway,
    ...listDomainControllers(world).map(({ address }) => address),
    world.nlb?.address,
    ...rows(world, 'nic').flatMap(nicAddresses),
    ...rows(world, 'resource').map(({ parameters }) => parameters.address),
  ]);
  const { first, size } = dhcpRanges[range];
  const free = Array.from({ length: size }, (_, at) => gateway.replace(/\d+$/, String(first + at))).filter(
    (address) => !taken.has(address),
  );
  return free[index % free.length] ?? ANY_ADDRESS;
}

/** An online IP Address resource and the adapter that it is bound to. */
export interface ClusterAddress {
  readonly resource: Resource;
  readonly address: string;
  readonly mask: string;
  readonly nic: Nic;
  /** The online network names that depend on this address. */
  readonly names: readonly string[];
}

/** Returns the cluster IP addresses that a node currently hosts. */
export function clusterAddressesOn(world: World, node: ComputerNode): readonly ClusterAddress[] {
  return rows(world, 'resource').flatMap((resource) => {
    const { address, mask = '', network } = resource.parameters;
    const owner = world.entities.group[resource.group]?.owner;
    const row = network === undefined ? undefined : world.entities.network[network];
    if (address === undefined || row === undefined || owner !== node.id) return [];
    const nic = findNicOnNetwork(world, node.id, row);
    if (nic === undefined || resourceState(world, resource.id) !== 'Online') return [];
    return [{ resource, address, mask, nic, names: onlineNamesOf(world, resource) }];
  });
}

function onlineNamesOf(world: World, address: Resource): readonly string[] {
  return rows(world, 'resource')
    .filter(({ id, dependsOn }) => dependsOn.includes(address.id) && resourceState(world, id) === 'Online')
    .flatMap((resource) => getActiveNetworkName(resource) ?? []);
}
