import {
  type ComputerNode,
  canReachDomainController,
  findNicOnNetwork,
  findNodeByName,
  getActiveNetworkName,
  isNicOperational,
  isNicReachableByUsers,
  isSplitByInjectedPartition,
  isWindowsResponsive,
  type Nic,
  networkAddress,
  nicAddresses,
  nicReachesDomainController,
  nicsInBindingOrder,
  nicsOf,
  nicsReachEachOther,
  type Resource,
  resourceState,
  rows,
  type World,
} from '#domain';

/** An online IP Address resource and the adapter that it is bound to. */
export interface ClusterAddress {
  readonly resource: Resource;
  readonly address: string;
  readonly mask: string;
  readonly nic: Nic;
  /** The online network name that depends on this address, if any. */
  readonly name: string | null;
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
    return [{ resource, address, mask, nic, name: nameOn(world, resource) }];
  });
}

function nameOn(world: World, address: Resource): string | null {
  const nameResource = rows(world, 'resource').find(
    (resource) =>
      resource.dependsOn.includes(address.id) &&
      resource.parameters.networkName !== undefined &&
      resourceState(world, resource.id) === 'Online',
  );
  return nameResource === undefined ? null : (getActiveNetworkName(nameResource) ?? null);
}

export const isDottedQuad = (text: string): boolean =>
  /^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split('.').every((part) => Number(part) <= 255);

/** Resolves a host name to an IP address, as the given node would. Returns null if resolution fails. */
export function resolveTypedHostName(world: World, from: ComputerNode, typed: string): string | null {
  const host = typed.toLowerCase();
  if (isDottedQuad(host)) return host;
  if (host === 'localhost') return '127.0.0.1';
  const { directory } = world;
  const [short = ''] = host.split('.');
  if (host !== short && host !== `${short}.${directory.domain.toLowerCase()}`) return null;
  if (short === from.name.toLowerCase()) return firstBound(world, from) ?? '127.0.0.1';
  if (!canReachDomainController(world, from.id)) return null;
  if (short === world.entities.device[directory.controller]?.name.toLowerCase())
    return directory.controllerAddress;
  const node = findNodeByName(world, short);
  if (node !== undefined) return firstAddress(world, node);
  const nameResource = rows(world, 'resource').find(
    (resource) => getActiveNetworkName(resource)?.toLowerCase() === short,
  );
  const addresses = nameResource?.dependsOn.map((id) => world.entities.resource[id]?.parameters.address);
  return addresses?.find((address) => address !== undefined) ?? null;
}

/** Returns the first address in a computer's binding order, which its own name resolves to (W-37). */
function firstBound(world: World, node: ComputerNode): string | null {
  return nicsInBindingOrder(world, node).find((nic) => nic.address !== '')?.address ?? null;
}

function firstAddress(world: World, node: ComputerNode): string | null {
  const nics = nicsOf(world, node).filter((nic) => nic.address !== '');
  return (nics.find((nic) => nic.registerInDns) ?? nics[0])?.address ?? null;
}

export type IcmpEchoResult = 'replies' | 'timedOut' | 'unreachable';

/** Simulates an ICMP echo request. */
export function sendEchoRequest(world: World, from: ComputerNode, address: string): IcmpEchoResult {
  if (address === '127.0.0.1') return 'replies';
  const localNics = nicsOf(world, from);
  const mine = [
    ...localNics.flatMap(nicAddresses),
    ...clusterAddressesOn(world, from).map((one) => one.address),
  ];
  if (mine.includes(address)) return 'replies';
  const { controllerAddress, gateway } = world.directory;
  if (address === controllerAddress)
    return localNics.some((nic) => nicReachesDomainController(world, nic))
      ? 'replies'
      : noReplyResult(world, localNics);
  if (address === gateway)
    return localNics.some((nic) => isNicReachableByUsers(world, nic))
      ? 'replies'
      : noReplyResult(world, localNics);
  if (
    world.surroundings.foreignAddresses.includes(address) &&
    localNics.some((nic) => reachesOutside(world, nic, address))
  )
    return 'replies';
  const theirs = rows(world, 'node').flatMap((node) => [
    ...nicsOf(world, node).filter((nic) => nicAddresses(nic).includes(address)),
    ...clusterAddressesOn(world, node)
      .filter((one) => one.address === address)
      .map((one) => one.nic),
  ]);
  const isReachable = theirs.some((nic) => localNics.some((mineNic) => canCommunicate(world, mineNic, nic)));
  return isReachable ? 'replies' : noReplyResult(world, localNics);
}

/**
 * Whether the adapter can reach an external host with this address. Such hosts are on the client network
 * (F-21).
 */
const reachesOutside = (world: World, nic: Nic, address: string): boolean =>
  isNicReachableByUsers(world, nic) &&
  networkAddress(nic.address, nic.mask) === networkAddress(address, nic.mask);

/**
 * Whether two adapters can communicate, given their cabling, their addresses and any network partition (W-9).
 */
function canCommunicate(world: World, mine: Nic, theirs: Nic): boolean {
  const subnet = networkAddress(mine.address, mine.mask);
  return (
    nicsReachEachOther(world, mine, theirs) &&
    !isSplitByInjectedPartition(world, mine.node, theirs.node, { subnet })
  );
}

/**
 * Returns the result of an unanswered ping: a timeout if the sender has a working adapter, otherwise
 * "destination unreachable".
 */
function noReplyResult(world: World, localNics: readonly Nic[]): IcmpEchoResult {
  return localNics.some((nic) => isNicOperational(world, nic)) ? 'timedOut' : 'unreachable';
}

/** Whether Windows is running on `other` and is reachable from `from`, which can be the same node. */
export function canReachServer(world: World, from: ComputerNode, other: ComputerNode): boolean {
  if (!isWindowsResponsive(world, other.id)) return false;
  if (from.id === other.id) return true;
  return nicsOf(world, from).some((mine) =>
    nicsOf(world, other).some((theirs) => canCommunicate(world, mine, theirs)),
  );
}
