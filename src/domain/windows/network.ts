import { isValidAddress, networkAddress, sameSubnet } from '../core/addresses.ts';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { portLink, segmentHasUplink } from '../hardware/devices.ts';
import { wiringGraph } from '../hardware/wiring-graph.ts';
import { computerState } from './computers.ts';
import { livePort, wireOf } from './teams.ts';
import type { Nic } from './world.ts';

export { isValidAddress, isValidMask, networkAddress } from '../core/addresses.ts';

/**
 * Whether Windows responds on the network, which it does while running or shutting down. A hung computer has
 * a link but does not respond.
 */
export function windowsAlive(world: World, node: NodeId): boolean {
  const state = computerState(world, node);
  return state === 'running' || state === 'shuttingDown';
}

/** Whether the connection is enabled and has a link. */
export function nicLinked(world: World, nic: Nic): boolean {
  return nic.disabled !== true && portLink(world, livePort(world, nic)) === 'up';
}

/**
 * Finds an earlier connection with the same IP address on the same segment. Windows disables the later
 * connection in a conflict (V-54).
 */
export function addressConflict(world: World, nic: Nic): Nic | null {
  if (nic.address === '') return null;
  for (const other of rows(world, 'nic')) {
    if (other.id === nic.id) return null;
    // Compare addresses first, because duplicates are rare and tracing cables costs more.
    if (other.address !== nic.address || other.disabled === true || !windowsAlive(world, other.node))
      continue;
    if (nicLinked(world, nic) && wireOf(world, other) === wireOf(world, nic)) return other;
  }
  return null;
}

/** Whether TCP/IP works, which requires a link, a responsive computer and a unique static address. */
export function nicWorks(world: World, nic: Nic): boolean {
  return (
    nicLinked(world, nic) &&
    windowsAlive(world, nic.node) &&
    isValidAddress(nic.address) &&
    addressConflict(world, nic) === null
  );
}

/** In unicast mode, NLB adapters share a MAC address and cannot communicate with each other (B-18, J-5). */
function shareHardwareAddress({ nlb }: World, a: Nic, b: Nic): boolean {
  if (nlb?.mode !== 'unicast' || a.id === b.id) return false;
  return [a, b].every(({ id }) => nlb.hosts.some(({ nic }) => nic === id));
}

/**
 * Whether two connections can communicate. Both must be operational and on the same segment, and each must be
 * in the other's subnet. There is no routing between them (W-26, W-40).
 */
export function nicsReachEachOther(world: World, a: Nic, b: Nic): boolean {
  return (
    nicWorks(world, a) &&
    nicWorks(world, b) &&
    wireOf(world, a) === wireOf(world, b) &&
    sameSubnet(a.address, b.address, a.mask) &&
    sameSubnet(a.address, b.address, b.mask) &&
    !shareHardwareAddress(world, a, b)
  );
}

/** Returns the segments connected to the domain controller, or an empty list if it is off. */
export function directorySegments(world: World): readonly string[] {
  const { on, segment } = wiringGraph(world);
  const controller = world.entities.device[world.directory.controller];
  if (controller === undefined || !on.has(controller.id)) return [];
  return controller.ports.map((port) => segment.get(port)).filter((name) => name !== undefined);
}

/** Whether the connection is operational and on the domain controller's segment and subnet. */
export function nicReachesDirectory(world: World, nic: Nic): boolean {
  const segment = wireOf(world, nic);
  return (
    segment !== null &&
    nicWorks(world, nic) &&
    directorySegments(world).includes(segment) &&
    sameSubnet(nic.address, world.directory.controllerAddress, nic.mask)
  );
}

/** Whether any of the computer's connections uses the domain controller as a DNS server (L-46). */
export function asksDirectoryDns(world: World, node: NodeId): boolean {
  const { controllerAddress } = world.directory;
  return rows(world, 'nic').some((nic) => nic.node === node && nic.dns.includes(controllerAddress));
}

/** Whether the computer can locate the domain controller through DNS and connect to it. */
export function reachesDirectory(world: World, node: NodeId): boolean {
  if (!asksDirectoryDns(world, node)) return false;
  return rows(world, 'nic').some((nic) => nic.node === node && nicReachesDirectory(world, nic));
}

/**
 * Whether mail users can reach this connection. It must be operational, on the public subnet and on a segment
 * with an uplink (L-63).
 */
export function reachesUsers(world: World, nic: Nic): boolean {
  const segment = wireOf(world, nic);
  return (
    segment !== null &&
    nicWorks(world, nic) &&
    !world.surroundings.silentSubnets.includes(networkAddress(nic.address, nic.mask)) &&
    segmentHasUplink(world, segment) &&
    sameSubnet(nic.address, world.directory.gateway, nic.mask)
  );
}
