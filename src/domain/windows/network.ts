import { isValidUnicastAddress, networkAddress, sameSubnet } from '../core/addresses.ts';
import type { NodeId } from '../core/ids.ts';
import { memoizeByIdentity, rows } from '../core/tables.ts';
import type { Entities, World } from '../core/world.ts';
import { portLinkState, segmentHasUplink } from '../hardware/devices.ts';
import { getDerivedWiringState } from '../hardware/wiring-graph.ts';
import { computerState } from './computers.ts';
import { isControllerRestarting, listDomainControllers } from './directory/controllers.ts';
import type { DomainController } from './directory/world.ts';
import { activeNicPort, getNicSegmentId } from './nic-teams.ts';
import type { Nic } from './world.ts';

export { isValidMask, isValidUnicastAddress, networkAddress } from '../core/addresses.ts';

/**
 * Whether Windows responds on the network, which it does while running or shutting down. A hung computer has
 * a link but does not respond.
 */
export function isWindowsResponsive(world: World, node: NodeId): boolean {
  const state = computerState(world, node);
  return state === 'running' || state === 'shuttingDown';
}

/** Whether the connection is enabled and has a link. */
export function nicHasLink(world: World, nic: Nic): boolean {
  return nic.disabled !== true && portLinkState(world, activeNicPort(world, nic)) === 'up';
}

const indexNicsByAddress = memoizeByIdentity((table: Entities['nic']) => {
  const index = new Map<string, readonly Nic[]>();
  for (const nic of Object.values(table)) index.set(nic.address, [...(index.get(nic.address) ?? []), nic]);
  return index;
});

/**
 * Finds an earlier connection with the same IP address on the same segment. Windows disables the later
 * connection in a conflict (V-54).
 */
export function findConflictingNic(world: World, nic: Nic): Nic | null {
  if (nic.address === '') return null;
  for (const other of indexNicsByAddress(world.entities.nic).get(nic.address) ?? []) {
    if (other.id === nic.id) return null;
    if (other.disabled === true || !isWindowsResponsive(world, other.node)) continue;
    if (nicHasLink(world, nic) && getNicSegmentId(world, other) === getNicSegmentId(world, nic)) return other;
  }
  return null;
}

/** Whether the connection has a link and a unique static address. */
const isNicUsable = (world: World, nic: Nic): boolean =>
  nicHasLink(world, nic) && isValidUnicastAddress(nic.address) && findConflictingNic(world, nic) === null;

/** Whether TCP/IP works, which requires a link, a responsive computer and a unique static address. */
export function isNicOperational(world: World, nic: Nic): boolean {
  return isWindowsResponsive(world, nic.node) && isNicUsable(world, nic);
}

/**
 * Whether both are NLB adapters in unicast mode, which share a MAC address and therefore cannot communicate
 * with each other (B-18, J-5).
 */
function shareMacAddress({ nlb }: World, a: Nic, b: Nic): boolean {
  if (nlb?.mode !== 'unicast' || a.id === b.id) return false;
  return [a, b].every(({ id }) => nlb.hosts.some(({ nic }) => nic === id));
}

/** Whether two connections can communicate now. */
export const nicsReachEachOther = (world: World, a: Nic, b: Nic): boolean =>
  isWindowsResponsive(world, a.node) && isWindowsResponsive(world, b.node) && areNicsConnected(world, a, b);

/** Whether two connections can communicate while Windows is running. */
export const areNicsConnected = (world: World, a: Nic, b: Nic): boolean =>
  isNicUsable(world, a) && isNicUsable(world, b) && areNicsNeighbors(world, a, b);

/**
 * Whether two operational connections can communicate. Both must be on the same segment, and each must be in the
 * other's subnet. There is no routing between them (W-26, W-40).
 */
export function areNicsNeighbors(world: World, a: Nic, b: Nic): boolean {
  return (
    getNicSegmentId(world, a) === getNicSegmentId(world, b) &&
    sameSubnet(a.address, b.address, a.mask) &&
    sameSubnet(a.address, b.address, b.mask) &&
    !shareMacAddress(world, a, b)
  );
}

/** Returns the segments connected to a domain controller, or an empty list if it is off or restarting. Defaults to the first. */
export function domainControllerSegments(
  world: World,
  device = world.directory.controller,
): readonly string[] {
  const { on, segment } = getDerivedWiringState(world);
  const controller = world.entities.device[device];
  if (controller === undefined || !on.has(device) || isControllerRestarting(world, device)) return [];
  return controller.ports.map((port) => segment.get(port)).filter((name) => name !== undefined);
}

/** Whether the connection is operational and on a domain controller's segment and subnet. Defaults to the first. */
export function nicReachesDomainController(world: World, nic: Nic, controller?: DomainController): boolean {
  const segment = getNicSegmentId(world, nic);
  return (
    segment !== null &&
    isNicOperational(world, nic) &&
    domainControllerSegments(world, controller?.device).includes(segment) &&
    sameSubnet(nic.address, controller?.address ?? world.directory.controllerAddress, nic.mask)
  );
}

const queriesDnsServer = (world: World, node: NodeId, { address }: DomainController): boolean =>
  rows(world, 'nic').some((nic) => nic.node === node && nic.dns.includes(address));

const connectsTo = (world: World, node: NodeId, controller: DomainController): boolean =>
  rows(world, 'nic').some((nic) => nic.node === node && nicReachesDomainController(world, nic, controller));

/** Whether any of the computer's connections uses a domain controller as a DNS server (L-46). */
export function usesDomainDns(world: World, node: NodeId): boolean {
  return listDomainControllers(world).some((one) => queriesDnsServer(world, node, one));
}

/** Whether the computer can locate a domain controller through DNS and connect to it. */
export function canReachDomainController(world: World, node: NodeId): boolean {
  return listDomainControllers(world).some(
    (one) => queriesDnsServer(world, node, one) && connectsTo(world, node, one),
  );
}

/** Lists the domain controllers that respond to the computer. Without DNS, it finds none of them. */
export function listReachableControllers(world: World, node: NodeId): readonly DomainController[] {
  const connected = listDomainControllers(world).filter((one) => connectsTo(world, node, one));
  return connected.some((one) => queriesDnsServer(world, node, one)) ? connected : [];
}

/**
 * Whether mail users can reach this connection. It must be operational, on the public subnet and on a segment
 * with an uplink (L-63).
 */
export function isNicReachableByUsers(world: World, nic: Nic): boolean {
  const segment = getNicSegmentId(world, nic);
  return (
    segment !== null &&
    isNicOperational(world, nic) &&
    !world.surroundings.silentSubnets.includes(networkAddress(nic.address, nic.mask)) &&
    segmentHasUplink(world, segment) &&
    sameSubnet(nic.address, world.directory.gateway, nic.mask)
  );
}
