import type { Command, Device, Port, PortId, World } from '#domain';
import {
  findCableAtPort,
  findSiteOfRack,
  isPowerSource,
  isSwitchOrHub,
  listDevicePorts,
  rows,
} from '#domain/selectors';
import { listDevicesByRole, listFreeSlots } from './purchases.ts';

/** A device to which a port can be connected, and the port that the cable would use there. */
export interface CableTarget {
  readonly device: Device;
  readonly port: PortId;
  readonly isSiteLink: boolean;
}

export interface PortCabling {
  readonly port: Port;
  /** The port at the other end of the cable, if any. */
  readonly peer: Port | undefined;
  /** Includes the device that is connected now. */
  readonly targets: readonly CableTarget[];
}

/** A device that can be connected to a switch or a power source. */
export interface Consumer {
  readonly device: Device;
  /** The device's ports that are connected to it now. */
  readonly connected: readonly PortId[];
}

export interface DeviceCabling {
  readonly device: Device;
  readonly ports: readonly PortCabling[];
  /** The free outlets of a power source, or the free data ports of a switch. Null for other devices. */
  readonly freePorts: number | null;
  /** Empty unless the device is a switch or a power source. */
  readonly consumers: readonly Consumer[];
  /** A similar device whose cabling can be copied to this one. */
  readonly template: Device | undefined;
  /** A similar device whose cabling cannot be copied, because it is at another site. */
  readonly remoteTwin: Device | undefined;
}

const listedPortKinds: readonly Port['portKind'][] = ['rj45', 'fc', 'scsi', 'inlet'];

type Peers = ReadonlyMap<PortId, Port | undefined>;

/** Whether the device exists to connect others, as a switch or a power source does. */
const isDistributor = (device: Device): boolean => isSwitchOrHub(device) || isPowerSource(device);

const localName = ({ id }: Port): string => id.slice(id.indexOf('/'));

/** The letter in the label of an array's port identifies its controller (L-64). */
const getController = ({ label }: Port): string => label.slice(0, 1);

/** A switch lists only its links to other switches. Two computers can share only a crossover cable. */
function isUsefulPair(device: Device, { portKind }: Port, other: Device): boolean {
  if (portKind === 'inlet' || isSwitchOrHub(other)) return true;
  if (isSwitchOrHub(device)) return false;
  if (device.deviceKind === 'storageArray' || other.deviceKind === 'storageArray') return true;
  return portKind === 'rj45' && device.deviceKind === 'server' && other.deviceKind === 'server';
}

function listTargets(
  world: World,
  devices: readonly Device[],
  peers: Peers,
  [device, port]: readonly [Device, Port],
): readonly CableTarget[] {
  const kind = port.portKind === 'inlet' ? 'outlet' : port.portKind;
  const peer = peers.get(port.id);
  return devices.flatMap((other) => {
    const isSiteLink = findSiteOfRack(world, other.rack) !== findSiteOfRack(world, device.rack);
    if (peer?.device === other.id) return { device: other, port: peer.id, isSiteLink };
    if (other === device || !isUsefulPair(device, port, other) || (isSiteLink && kind === 'outlet'))
      return [];
    const free = listDevicePorts(world, other).filter((one) => one.portKind === kind && !peers.has(one.id));
    const counterpart = isSwitchOrHub(other)
      ? undefined
      : free.find((one) => localName(one) === localName(port));
    const controllers = device.ports.flatMap((id) => {
      const end = peers.get(id);
      return id !== port.id && end?.device === other.id ? getController(end) : [];
    });
    const redundant =
      other.deviceKind === 'storageArray'
        ? free.find((one) => !controllers.includes(getController(one)))
        : undefined;
    const chosen = counterpart ?? redundant ?? free[0];
    return chosen === undefined ? [] : { device: other, port: chosen.id, isSiteLink };
  });
}

/** Outlets and most switch ports are cabled from the other end, so they are not listed. */
function listEditablePorts(world: World, device: Device, peers: Peers): readonly Port[] {
  const ports = listedPortKinds.flatMap((kind) =>
    listDevicePorts(world, device).filter(({ portKind }) => portKind === kind),
  );
  if (!isSwitchOrHub(device)) return ports;
  const firstFree = ports.find(({ id, portKind }) => portKind !== 'inlet' && !peers.has(id));
  return ports.filter((port) => {
    const peer = peers.get(port.id);
    const other = peer === undefined ? undefined : world.entities.device[peer.device];
    return port.portKind === 'inlet' || port === firstFree || (other !== undefined && isSwitchOrHub(other));
  });
}

/** Returns the ports of a switch or power source that serve other devices, and the matching ones of a consumer. */
function listMatchingPorts(world: World, source: Device, consumer: Device) {
  const offered = listDevicePorts(world, source).filter(({ portKind }) => portKind !== 'inlet');
  const kind = isPowerSource(source) ? 'inlet' : offered[0]?.portKind;
  return { offered, matching: listDevicePorts(world, consumer).filter(({ portKind }) => portKind === kind) };
}

/** Omits site links and cables between two switches or two power sources, which are chosen port by port. */
function listConsumers(
  world: World,
  devices: readonly Device[],
  source: Device,
  peers: Peers,
): readonly Consumer[] {
  if (!isDistributor(source)) return [];
  const hasSameRole = isPowerSource(source) ? isPowerSource : isSwitchOrHub;
  const site = findSiteOfRack(world, source.rack);
  return devices.flatMap((device) => {
    const { matching } = listMatchingPorts(world, source, device);
    if (hasSameRole(device) || matching.length === 0 || findSiteOfRack(world, device.rack) !== site)
      return [];
    return {
      device,
      connected: matching.flatMap(({ id }) => (peers.get(id)?.device === source.id ? id : [])),
    };
  });
}

/** Pairs the consumer's first free port with that of the switch or power source. Null if either has none. */
export function planConsumerCable(
  world: World,
  source: Device,
  consumer: Device,
): readonly [PortId, PortId] | null {
  const { offered, matching } = listMatchingPorts(world, source, consumer);
  const [from, to] = [matching, offered].map((ports) =>
    ports.find(({ id }) => findCableAtPort(world, id) === undefined),
  );
  return from === undefined || to === undefined ? null : [from.id, to.id];
}

/** Prefers the nearest earlier device of the same model, so that each server follows its predecessor. */
function findTemplate(world: World, devices: readonly Device[], device: Device, peers: Peers) {
  const countCables = ({ ports }: Device) => ports.filter((port) => peers.has(port)).length;
  const similar = devices
    .slice(0, isDistributor(device) ? 0 : devices.indexOf(device))
    .filter((other) => other.model === device.model && countCables(other) > countCables(device));
  const site = findSiteOfRack(world, device.rack);
  const template = similar.findLast((other) => findSiteOfRack(world, other.rack) === site);
  return { template, remoteTwin: template === undefined ? similar.at(-1) : undefined };
}

/** Describes each device's cables, and the devices to which each of its ports can be connected. */
export function listDeviceCabling(world: World): readonly DeviceCabling[] {
  const devices = listDevicesByRole(world);
  const peers: Peers = new Map(
    rows(world, 'cable').flatMap(({ from, to }) => [
      [from, world.entities.port[to]],
      [to, world.entities.port[from]],
    ]),
  );
  return devices.map((device) => {
    const free = listDevicePorts(world, device).filter(
      (one) => one.portKind !== 'inlet' && !peers.has(one.id),
    );
    const ports = listEditablePorts(world, device, peers).map((port) => ({
      port,
      peer: peers.get(port.id),
      targets: listTargets(world, devices, peers, [device, port]),
    }));
    return {
      device,
      ports: ports.filter(
        ({ port, targets }) => !isSwitchOrHub(device) || port.portKind === 'inlet' || targets.length > 0,
      ),
      freePorts: isDistributor(device) ? free.length : null,
      consumers: listConsumers(world, devices, device, peers),
      ...findTemplate(world, devices, device, peers),
    };
  });
}

/** Buys the template's cards for the slots that are still empty in the device. */
export const listMissingCards = (template: Device, device: Device): readonly Command[] =>
  (template.cards ?? [])
    .filter(({ slot }) => listFreeSlots(device).includes(slot))
    .map(({ slot, card }) => ({ type: 'fitCard', device: device.name, slot, card }));
