import type { ComputerNode, DomainController, Nic, World } from '#domain';
import {
  allPortals,
  domainControllerSegments,
  findAddressOwner,
  getControllerName,
  isHostBalancing,
  isNicOperational,
  isNicReachableByUsers,
  isSplitByInjectedPartition,
  isWindowsResponsive,
  listDomainControllers,
  listReachableArrayPortals,
  networkAddress,
  nicAddresses,
  nicReachesDomainController,
  nicsOf,
  nicsReachEachOther,
  nlbMacAddress,
  resolvesClusterAddress,
  rows,
  segmentHasUplink,
} from '#domain/selectors';
import { hashOf } from '#kernel';
import { addressOnClientNetwork, clusterAddressesOn, isInSubnet } from './addresses.ts';

/** A device that answers at an IP address. Several can claim the same address. */
export interface NetworkHost {
  readonly kind: 'server' | 'nlb' | 'controller' | 'gateway' | 'storage' | 'foreign';
  readonly name: string;
  readonly address: string;
  readonly mac: string;
  /** The server that has the address. For an NLB address, this is one of the hosts. */
  readonly node?: ComputerNode;
  readonly nic?: Nic;
  /** Whether this foreign host is a retired mail server (I-39). */
  readonly isOldServer?: true;
  readonly isReachableFrom: (nic: Nic) => boolean;
  readonly isReachableByUsers: () => boolean;
}

/** Each kind of device has its own vendor prefix, so that `arp` shows when an address changes hands [SIM]. */
const vendorPrefixes = {
  server: '00-0b-cd',
  gateway: '00-00-0c',
  storage: '00-a0-b8',
  foreign: '00-0d-56',
} as const;

function createMacAddress(vendor: keyof typeof vendorPrefixes, id: string): string {
  return [vendorPrefixes[vendor], ...(hashOf(id).slice(0, 6).match(/../g) ?? [])].join('-');
}

/** Returns an adapter's MAC address. NLB replaces it in unicast mode (B-18). */
export function macAddressOf({ nlb }: World, { id }: Nic): string {
  const isReplaced = nlb?.mode === 'unicast' && nlb.hosts.some(({ nic }) => nic === id);
  return isReplaced ? nlbMacAddress(nlb) : createMacAddress('server', id);
}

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

/** Whether Windows is running on `other` and is reachable from `from`, which can be the same node. */
export function canReachServer(world: World, from: ComputerNode, other: ComputerNode): boolean {
  if (!isWindowsResponsive(world, other.id)) return false;
  if (from.id === other.id) return true;
  return nicsOf(world, from).some((mine) =>
    nicsOf(world, other).some((theirs) => canCommunicate(world, mine, theirs)),
  );
}

/** Whether a `gateway` fault has cut the users off from the client network (W-17, W-19). */
function isClientNetworkSilent(world: World): boolean {
  return rows(world, 'network').some(
    ({ subnet, mask }) =>
      world.surroundings.silentSubnets.includes(subnet) && isInSubnet(world.directory.gateway, subnet, mask),
  );
}

function serverHosts(world: World, node: ComputerNode): readonly NetworkHost[] {
  const { nlb } = world;
  const shared = clusterAddressesOn(world, node);
  return nicsOf(world, node).flatMap((nic) => {
    const host = {
      name: node.name,
      node,
      nic,
      isReachableFrom: (mine: Nic) => canCommunicate(world, mine, nic),
      isReachableByUsers: () => isNicReachableByUsers(world, nic),
    };
    const own = [...nicAddresses(nic), ...shared.filter((one) => one.nic === nic).map((one) => one.address)]
      .filter((address) => address !== '')
      .map((address): NetworkHost => ({ ...host, kind: 'server', address, mac: macAddressOf(world, nic) }));
    // A stopped or suspended host ignores traffic to the cluster addresses (B-23).
    const isBalancing = nlb?.hosts.some((one) => one.nic === nic.id && isHostBalancing(world, one));
    if (nlb === undefined || isBalancing !== true) return own;
    // Workstations keep the previous MAC address for a few minutes after a change of mode (J-10).
    const isReachableByUsers = () => host.isReachableByUsers() && resolvesClusterAddress(nlb, 'subnet');
    const balanced = [nlb, ...(nlb.moreAddresses ?? [])].map(
      ({ address }): NetworkHost => ({
        ...host,
        kind: 'nlb',
        address,
        mac: nlbMacAddress(nlb),
        isReachableByUsers,
      }),
    );
    return [...own, ...balanced];
  });
}

/** Creates a host on the client network, outside the rack room. */
function externalHost(world: World, kind: 'gateway' | 'foreign', name: string, address: string): NetworkHost {
  return {
    kind,
    name,
    address,
    mac: createMacAddress(kind, address),
    isReachableFrom: (nic) => isNicReachableByUsers(world, nic) && isInSubnet(address, nic.address, nic.mask),
    isReachableByUsers: () => !isClientNetworkSilent(world),
  };
}

/**
 * Returns the computers that have taken a resource's address or name (F-21, F-22). A retired server responds
 * only while nothing else uses its address (I-39, I-41).
 */
function foreignHosts(world: World): readonly NetworkHost[] {
  const { foreignAddresses, foreignNames, oldServers = [] } = world.surroundings;
  return [
    ...oldServers
      .filter(({ address }) => findAddressOwner(world, address, 'nic:') === null)
      .map(({ name, address }) => ({
        ...externalHost(world, 'foreign', name.toUpperCase(), address),
        isOldServer: true as const,
      })),
    ...foreignAddresses.map((address) =>
      externalHost(world, 'foreign', `TESTPC${address.split('.').at(-1)}`, address),
    ),
    ...foreignNames.map((name, index) =>
      externalHost(world, 'foreign', name.toUpperCase(), addressOnClientNetwork(world, 'foreign', index)),
    ),
  ];
}

function domainControllerHost(world: World, controller: DomainController): NetworkHost {
  const { device, address } = controller;
  return {
    kind: 'controller',
    name: getControllerName(world, controller),
    address,
    mac: createMacAddress('server', device),
    isReachableFrom: (nic) => nicReachesDomainController(world, nic, controller),
    isReachableByUsers: () =>
      !isClientNetworkSilent(world) &&
      domainControllerSegments(world, device).some((segment) => segmentHasUplink(world, segment)),
  };
}

function storageHosts(world: World): readonly NetworkHost[] {
  return allPortals(world).map(({ port, array, address }) => ({
    kind: 'storage',
    name: world.entities.device[array]?.name ?? '',
    address,
    mac: createMacAddress('storage', port),
    isReachableFrom: (nic) =>
      isNicOperational(world, nic) &&
      isInSubnet(address, nic.address, nic.mask) &&
      listReachableArrayPortals(world, nic.node, array).some((portal) => portal.port === port),
    isReachableByUsers: () => false,
  }));
}

/** Lists every host in the simulation. In an address conflict, the host that is listed first answers. */
export function listNetworkHosts(world: World): readonly NetworkHost[] {
  return [
    ...foreignHosts(world),
    externalHost(world, 'gateway', '', world.directory.gateway),
    ...listDomainControllers(world).map((controller) => domainControllerHost(world, controller)),
    ...rows(world, 'node').flatMap((node) => serverHosts(world, node)),
    ...storageHosts(world),
  ];
}
