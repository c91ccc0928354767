import type { Cable, CableKind, ComputerNode, Device, DeviceId, Disk, Port, PortId, World } from '#domain';
import {
  cableStatusAtPort,
  findCableAtPort,
  findComputerByDevice,
  findSiteOfRack,
  getPowerSourceLed,
  getPowerSourceState,
  getScsiPortStatus,
  hasPower,
  hasPowerButton,
  isBuildingWithoutPower,
  isDeviceOn,
  isPowerSource,
  isWindowsRunning,
  listDevicePorts,
  rows,
  visibleDeviceStatus,
} from '#domain/selectors';
import { getPowerDisplay, ledStates, listBayGroups, listPartViews } from './part-views.ts';
import type {
  CableView,
  ClusterAnnotation,
  DeviceDisplayStatus,
  DeviceView,
  DiskView,
  LedState,
  PortView,
  RackViewModel,
  SingleRackView,
} from './view-model.ts';

const MIN_RACK_UNITS = 8;
const HEARTBEAT_NAME = /privat|heartbeat/i;

/**
 * Builds the rack room's view model from the world. This function is pure. `annotations` holds the cluster
 * states that the level allows the rack to show. Without `showsInternals`, a server shows only the state of
 * its hardware.
 */
export function buildRackViewModel(
  world: World,
  annotations: ReadonlyMap<DeviceId, ClusterAnnotation> = new Map(),
  showsInternals = true,
): RackViewModel {
  const devices = rows(world, 'device').map((device) =>
    deviceView(world, device, annotations.get(device.id), showsInternals),
  );
  return {
    racks: buildRacks(world, devices),
    devices,
    cables: rows(world, 'cable').map((cable) => cableView(world, cable)),
    looseCables: rows(world, 'port').flatMap(({ id, looseCable: loose }) =>
      loose?.hangsFrom === id
        ? [{ port: id, jacket: getJacket(world, loose.cableKind, [id, loose.pulledFrom]) }]
        : [],
    ),
    hidesCauses: !showsInternals,
    isDark: isBuildingWithoutPower(world),
  };
}

/**
 * Gives every rack the smallest height that fits the topmost device and the space reserved for installing
 * more. Shorter racks can be displayed at a larger scale.
 */
function buildRacks(world: World, devices: readonly DeviceView[]): readonly SingleRackView[] {
  const tops = devices.map((device) => device.unit + device.heightUnits - 1);
  const units = Math.max(MIN_RACK_UNITS, world.shelf?.units ?? 0, ...tops);
  const ids = new Set(devices.map((device) => device.rack));
  const racks = [...ids].toSorted().map((id) => ({ id, units, site: findSiteOfRack(world, id) }));
  // The racks of a site share a room.
  return [...new Set(racks.map(({ site }) => site))].flatMap((site) =>
    racks.filter((rack) => rack.site === site),
  );
}

/** A cable's color follows the connection name, which the port's tooltip also shows, so it reveals no setting. */
function getJacket(world: World, kind: CableKind, ends: readonly PortId[]): CableKind {
  const isHeartbeat =
    kind === 'lan' &&
    rows(world, 'nic').some(({ port, name }) => ends.includes(port) && HEARTBEAT_NAME.test(name));
  return isHeartbeat ? 'crossover' : kind;
}

function cableView(world: World, { id, cableKind, from, to }: Cable): CableView {
  return { id, cableKind, jacket: getJacket(world, cableKind, [from, to]), from, to };
}

function deviceView(
  world: World,
  device: Device,
  annotation: ClusterAnnotation | undefined,
  showsInternals: boolean,
): DeviceView {
  const status = statusOf(world, device, annotation, showsInternals);
  const powered = hasPower(world, device.id);
  const parts = listPartViews(world, device);
  return {
    id: device.id,
    name: device.name,
    deviceKind: device.deviceKind,
    model: device.model,
    rack: device.rack,
    unit: device.unit,
    heightUnits: device.heightUnits,
    status,
    led: getStatusLed(world, device, status, parts),
    powered,
    hasPowerButton: hasPowerButton(device),
    hasConsole: findComputerByDevice(world, device.id) !== undefined,
    ports: listDevicePorts(world, device).map((port) => portView(world, port, showsInternals)),
    slots: slotsOf(device),
    disks: rows(world, 'disk')
      .filter(
        (disk) => (disk.array === device.id && disk.raid === undefined) || disk.mirror?.array === device.id,
      )
      .map((disk) => diskView(world, disk, device)),
    systemDisk: systemDiskOf(world, device),
    parts,
    bayCount: device.bays?.length ?? 0,
    bayGroups: listBayGroups(world, device),
    power: getPowerDisplay(world, device),
    groups: annotation?.groups ?? [],
  };
}

/** A device's status LED also turns amber for a faulty or missing part, whose own LED may be on the other side. */
function getStatusLed(
  world: World,
  device: Device,
  status: DeviceDisplayStatus,
  parts: DeviceView['parts'],
): LedState {
  if (isPowerSource(device)) return ledStates[getPowerSourceLed(world, device)];
  const hasFaultyPart = parts.some(
    ({ isPresent, led }) => !isPresent || led === 'amber' || led === 'flashingAmber',
  );
  return hasFaultyPart && STATUS_LEDS[status] === 'good' ? 'warning' : STATUS_LEDS[status];
}

function systemDiskOf(world: World, device: Device): DeviceView['systemDisk'] {
  if (device.deviceKind !== 'server' && device.deviceKind !== 'domainController') return 'none';
  return findComputerByDevice(world, device.id)?.systemDisk === 'dead' ? 'dead' : 'good';
}

function slotsOf({ slots = 0, cards = [] }: Device): readonly string[] {
  return Array.from({ length: slots }, (_, index) => {
    const port = cards.find(({ slot }) => slot === index + 1)?.port;
    return port === undefined ? '' : port.slice(port.indexOf('/') + 1);
  });
}

/** Maps the engine's status to the name plate status. A running node shows its cluster state. */
function statusOf(
  world: World,
  device: Device,
  annotation: ClusterAnnotation | undefined,
  showsInternals: boolean,
): DeviceDisplayStatus {
  const alarm = isPowerSource(device) ? POWER_ALARMS[getPowerSourceState(world, device)] : undefined;
  if (alarm !== undefined) return alarm;
  const status = visibleDeviceStatus(world, device.id, showsInternals);
  if (status === 'broken') return 'fault';
  if (status === 'shuttingDown') return 'stopping';
  return status === 'on' ? (annotation?.status ?? status) : status;
}

const POWER_ALARMS: Readonly<Record<string, DeviceDisplayStatus>> = {
  Tripped: 'tripped',
  Overloaded: 'overloaded',
  OnBattery: 'onBattery',
};

const STATUS_LEDS: Readonly<Record<DeviceDisplayStatus, LedState>> = {
  up: 'good',
  down: 'warning',
  paused: 'good',
  joining: 'activity',
  on: 'good',
  setup: 'activity',
  starting: 'activity',
  stopping: 'activity',
  hung: 'fault',
  noSystem: 'fault',
  off: 'off',
  noPower: 'fault',
  fault: 'fault',
  tripped: 'off',
  overloaded: 'flashingAmber',
  onBattery: 'warning',
};

function portView(world: World, port: Port, showsInternals: boolean): PortView {
  const cable = findCableAtPort(world, port.id);
  const link = cableStatusAtPort(world, port.id);
  const isData = port.portKind !== 'inlet' && port.portKind !== 'outlet';
  return {
    id: port.id,
    key: port.id.slice(port.id.indexOf('/') + 1),
    label: formatPortLabel(world, port),
    connection: rows(world, 'nic').find((nic) => nic.port === port.id)?.name ?? '',
    portKind: port.portKind,
    cable: cable?.id ?? null,
    link: link === 'none' ? 'empty' : link,
    active: isData && link === 'up' && cable !== undefined && hasTraffic(world, cable),
    broken: showsInternals && port.broken && port.service === undefined,
    isRemoved: port.service === 'removed',
  };
}

/** Appends the SCSI ID to a SCSI port's label, followed by a bar if the port terminates the bus (T-15). */
function formatPortLabel(world: World, { id, label }: Port): string {
  const scsi = getScsiPortStatus(world, id);
  return scsi === null ? label : `${label} ID${scsi.id}${scsi.terminated ? ' ▮' : ''}`;
}

/** A cable carries traffic if either end is a running computer, or if neither end is a computer. */
function hasTraffic(world: World, cable: Cable): boolean {
  const computers = [cable.from, cable.to]
    .map((end) => world.entities.port[end])
    .map((port): ComputerNode | undefined =>
      port === undefined ? undefined : findComputerByDevice(world, port.device),
    )
    .filter((computer) => computer !== undefined);
  return computers.length === 0 || computers.some((computer) => isWindowsRunning(world, computer.id));
}

function diskView(world: World, disk: Disk, array: Device): DiskView {
  return { number: disk.number, letter: disk.volume?.letter ?? '', led: getDiskLed(world, disk, array) };
}

/** Returns the LED of the copy that this array holds. */
function getDiskLed(world: World, { broken, mirror }: Disk, array: Device): LedState {
  const isStale = mirror?.stale === array.id;
  if (isStale ? mirror.failed : broken) return 'fault';
  if (!isDeviceOn(world, array.id)) return 'off';
  return isStale ? 'warning' : 'good';
}
