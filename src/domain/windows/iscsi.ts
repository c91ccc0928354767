import { sameSubnet } from '../core/addresses.ts';
import type { DeviceId, NodeId, PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { getPortSegmentId } from '../hardware/devices.ts';
import { nicsOf } from './computers.ts';
import type { IscsiInitiator, IscsiTarget } from './iscsi-world.ts';
import { isNicOperational } from './network.ts';
import { getNicSegmentId } from './nic-teams.ts';
import type { ComputerNode, Nic } from './world.ts';

/** An iSCSI port through which a storage array provides its disks over the LAN (T-18). */
export interface IscsiPortal {
  readonly port: PortId;
  readonly array: DeviceId;
  readonly address: string;
  readonly mask: string;
}

/** The third octet of the first port's factory default address. Each later port uses the next subnet. */
const FIRST_FACTORY_SUBNET = 130;

/** Returns a storage array's iSCSI ports in panel order, or an empty list for any other device. */
export function listStorageArrayPortals(world: World, array: DeviceId): readonly IscsiPortal[] {
  const device = world.entities.device[array];
  if (device?.deviceKind !== 'storageArray') return [];
  const ports = device.ports.flatMap((id) => {
    const port = world.entities.port[id];
    return port?.portKind === 'rj45' ? [port] : [];
  });
  return ports.map(({ id, portal }, index) => ({
    port: id,
    array,
    ...(portal ?? { address: `192.168.${FIRST_FACTORY_SUBNET + index}.101`, mask: '255.255.255.0' }),
  }));
}

/** Returns the iSCSI ports of all storage arrays. */
export function allPortals(world: World): readonly IscsiPortal[] {
  return rows(world, 'device').flatMap(({ id }) => listStorageArrayPortals(world, id));
}

/** Whether the portal responds. If two portals on a segment share an address, only the first one does. */
function isPortalResponding(world: World, portal: IscsiPortal): boolean {
  const segment = getPortSegmentId(world, portal.port);
  const first = allPortals(world).find(
    ({ port, address }) => address === portal.address && getPortSegmentId(world, port) === segment,
  );
  return segment !== null && first?.port === portal.port;
}

/** Returns the computer's working connections that are on the portal's segment and subnet. */
function nicsReachingPortal(world: World, node: ComputerNode, portal: IscsiPortal): readonly Nic[] {
  if (!isPortalResponding(world, portal)) return [];
  const segment = getPortSegmentId(world, portal.port);
  return nicsOf(world, node).filter(
    (nic) =>
      isNicOperational(world, nic) &&
      getNicSegmentId(world, nic) === segment &&
      nic.address !== portal.address &&
      sameSubnet(nic.address, portal.address, nic.mask) &&
      sameSubnet(nic.address, portal.address, portal.mask),
  );
}

/** Returns the portals of a storage array that the computer can reach. */
export function listReachableArrayPortals(
  world: World,
  node: NodeId,
  array: DeviceId,
): readonly IscsiPortal[] {
  const computer = world.entities.node[node];
  if (computer === undefined) return [];
  return listStorageArrayPortals(world, array).filter(
    (portal) => nicsReachingPortal(world, computer, portal).length > 0,
  );
}

/** Returns the computer's initiator configuration, which is empty by default. */
export const initiatorOf = ({ iscsi = { portals: [], targets: [] } }: ComputerNode): IscsiInitiator => iscsi;

/** Returns the initiator's entry for a storage array, if it is logged on or persistent. */
export function findIscsiTarget(node: ComputerNode, array: DeviceId): IscsiTarget | undefined {
  return initiatorOf(node).targets.find((target) => target.array === array);
}

/** Returns the storage arrays that the initiator has discovered. Any of an array's portals reveals it. */
export function listDiscoveredTargets(world: World, node: ComputerNode): readonly DeviceId[] {
  const { portals, targets } = initiatorOf(node);
  return rows(world, 'device').flatMap(({ id }) => {
    const isDiscovered = listStorageArrayPortals(world, id).some(({ address }) => portals.includes(address));
    return isDiscovered || targets.some(({ array }) => array === id) ? [id] : [];
  });
}

/**
 * Counts the paths from a logged-on initiator to a storage array. This is the smaller of the number of
 * reachable portals and the number of connections that reach them (T-18).
 */
export function iscsiPathCount(world: World, node: NodeId, array: DeviceId): number {
  const computer = world.entities.node[node];
  if (computer === undefined || findIscsiTarget(computer, array)?.loggedOn !== true) return 0;
  const nicsByPortal = listStorageArrayPortals(world, array).map((portal) =>
    nicsReachingPortal(world, computer, portal),
  );
  const nics = new Set(nicsByPortal.flat().map(({ id }) => id));
  return Math.min(nics.size, nicsByPortal.filter((portalNics) => portalNics.length > 0).length);
}

/** Returns a storage array's iSCSI qualified name (IQN), which is based on its device name. */
export const targetIqn = (array: string): string => `iqn.2003-01.com.example:${array.toLowerCase()}`;

/** Returns an initiator's iSCSI qualified name (IQN), which is based on the full computer name. */
export const initiatorIqn = ({ name, domain }: ComputerNode): string =>
  `iqn.1991-05.com.microsoft:${[name, ...(domain === null ? [] : [domain])].join('.').toLowerCase()}`;
