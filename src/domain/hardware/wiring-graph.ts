import type { DeviceId, PortId } from '../core/ids.ts';
import { memoizeByIdentity } from '../core/tables.ts';
import { UnionFind } from '../core/union-find.ts';
import type { Entities, World } from '../core/world.ts';
import { findScsiBusProblems, type ScsiBusProblem } from './scsi-bus.ts';
import { reachableArraysByPort } from './storage-reachability.ts';
import type { HardwareTables, PortLinkState } from './wiring-types.ts';
import type { Cable, Device, Port, PortKind } from './world.ts';

/** Power and connectivity state derived from devices, ports and cables. */
export interface DerivedWiringState {
  readonly cableAt: ReadonlyMap<PortId, Cable>;
  /** The live building supplies from which each device draws power, directly or through strips and UPSs. */
  readonly feeds: ReadonlyMap<DeviceId, readonly DeviceId[]>;
  /** The devices that have input power. A UPS on battery is powered, but not supplied. */
  readonly supplied: ReadonlySet<DeviceId>;
  readonly powered: ReadonlySet<DeviceId>;
  readonly on: ReadonlySet<DeviceId>;
  readonly link: ReadonlyMap<PortId, PortLinkState>;
  /** The network segment of each port that has a link. LAN and storage ports never share a segment. */
  readonly segment: ReadonlyMap<PortId, string>;
  /** The segments that are connected to the users. */
  readonly uplinks: ReadonlySet<string>;
  /** The problem affecting each port on a misconfigured SCSI bus (T-15). */
  readonly busProblem: ReadonlyMap<PortId, ScsiBusProblem>;
  /** The storage arrays that each server storage port can reach (T-17). */
  readonly reach: ReadonlyMap<PortId, ReadonlySet<DeviceId>>;
}

/** Caches the wiring graph until the device, port or cable table is replaced. */
const graphCache = memoizeByIdentity(
  (_: Entities['cable']) =>
    new WeakMap<Entities['device'], Pick<HardwareTables, 'port'> & { readonly graph: DerivedWiringState }>(),
);

/** Returns the current power, link and segment state (L-60 to L-65). */
export function getDerivedWiringState(world: World): DerivedWiringState {
  const { device, port, cable } = world.entities;
  const cached = graphCache(cable).get(device);
  if (cached?.port === port) return cached.graph;
  const graph = buildGraph({ device, port, cable });
  graphCache(cable).set(device, { port, graph });
  return graph;
}

/** Whether the device forwards frames between its ports. */
export function isSwitchOrHub(device: Pick<Device, 'deviceKind'>): boolean {
  return ['lanSwitch', 'hub', 'fcSwitch', 'fcHub'].includes(device.deviceKind);
}

/** Whether the device supplies power to other devices. */
export function isPowerSource(device: Pick<Device, 'deviceKind'>): boolean {
  return ['powerFeed', 'powerStrip', 'ups'].includes(device.deviceKind);
}

/** Whether the device has a power button, as servers, domain controllers and storage arrays do. */
export function hasPowerButton(device: Device): boolean {
  return (
    device.deviceKind === 'server' ||
    device.deviceKind === 'domainController' ||
    device.deviceKind === 'storageArray'
  );
}

/** Whether a card is being installed in a computer, which therefore cannot start yet (HW-25). */
export const isCoverOpen = ({ port }: HardwareTables, { deviceKind, ports }: Device): boolean =>
  deviceKind !== 'storageArray' &&
  ports.some((id) => port[id]?.service === 'starting' && port[id].portKind !== 'inlet');

function buildGraph(tables: HardwareTables): DerivedWiringState {
  const devices = Object.values(tables.device) as Device[];
  const cables = Object.values(tables.cable) as Cable[];
  const cableAt = new Map<PortId, Cable>();
  for (const cable of cables) cableAt.set(cable.from, cable).set(cable.to, cable);
  const { feeds, supplied, powered } = findPower(tables, devices, cables);
  const on = new Set<DeviceId>();
  for (const device of devices) {
    const isSwitchedOn = device.switchedOn || !hasPowerButton(device);
    if (powered.has(device.id) && isSwitchedOn && !device.broken && !isCoverOpen(tables, device))
      on.add(device.id);
  }
  const busProblem = findScsiBusProblems(tables, devices, cables, on);
  const ready = new Set([...on].filter((id) => tables.device[id]?.needsStartup !== true));
  const link = findLinks(tables, cables, powered, ready, busProblem);
  const reach = reachableArraysByPort(tables, devices, cableAt, link);
  const segments = findSegments(tables, devices, cables, link, ready);
  return { cableAt, feeds, supplied, powered, on, link, busProblem, reach, ...segments };
}

function cableEnds(tables: HardwareTables, cable: Cable): readonly [Port, Port] | null {
  const from = tables.port[cable.from];
  const to = tables.port[cable.to];
  return from === undefined || to === undefined ? null : [from, to];
}

/** Returns the devices at the ends of a power cable, or null if it cannot carry power. */
function powerConnection(tables: HardwareTables, cable: Cable): { source: Device; sink: DeviceId } | null {
  if (cable.cableKind !== 'power' || cable.broken) return null;
  const pair = cableEnds(tables, cable);
  if (pair === null || pair[0].broken || pair[1].broken) return null;
  const [outlet, inlet] = pair[0].portKind === 'outlet' ? pair : [pair[1], pair[0]];
  const source = tables.device[outlet.device];
  const isSiteDown = source?.siteDown ?? tables.device[inlet.device]?.siteDown ?? false;
  return source === undefined || source.broken || source.tripped || isSiteDown
    ? null
    : { source, sink: inlet.device };
}

const isRatedUps = (device: Device | undefined): boolean =>
  device?.battery !== undefined && device.ratingWatts !== undefined;

/**
 * Traces power from the building supply and from batteries through strips and UPSs. An isolated ring of strips
 * has no power, and a UPS cannot supply its own inlet. A rated UPS rejects another's battery output (HW-40).
 */
function findPower(tables: HardwareTables, devices: readonly Device[], cables: readonly Cable[]) {
  const sinks = new Map<DeviceId, DeviceId[]>();
  for (const cable of cables) {
    const line = powerConnection(tables, cable);
    if (line !== null) sinks.set(line.source.id, [...(sinks.get(line.source.id) ?? []), line.sink]);
  }
  const feeds = new Map<DeviceId, DeviceId[]>();
  const supplied = new Set<DeviceId>();
  const powered = new Set<DeviceId>();
  for (const device of devices) {
    const isFedByBuilding =
      (isPowerSource(device) && device.uplink) ||
      !device.ports.some((id) => tables.port[id]?.portKind === 'inlet');
    const hasBatteryPower = device.battery !== undefined && device.battery.state !== 'off';
    if (device.siteDown === true || !(isFedByBuilding || hasBatteryPower)) continue;
    powered.add(device.id);
    if (isFedByBuilding) supplied.add(device.id);
    const listSinks = (id: DeviceId) =>
      (sinks.get(id) ?? []).filter((sink) => isFedByBuilding || !isRatedUps(tables.device[sink]));
    const downstream = new Set(listSinks(device.id));
    for (const id of downstream) for (const next of listSinks(id)) downstream.add(next);
    const isRing = downstream.has(device.id);
    for (const id of downstream) {
      powered.add(id);
      if (!isRing) supplied.add(id);
      if (isFedByBuilding) feeds.set(id, [...(feeds.get(id) ?? []), device.id]);
    }
  }
  return { feeds, supplied, powered };
}

function findLinks(
  tables: HardwareTables,
  cables: readonly Cable[],
  powered: ReadonlySet<DeviceId>,
  on: ReadonlySet<DeviceId>,
  busProblem: ReadonlyMap<PortId, ScsiBusProblem>,
): ReadonlyMap<PortId, PortLinkState> {
  const link = new Map<PortId, PortLinkState>();
  for (const id of Object.keys(tables.port) as PortId[]) link.set(id, 'none');
  for (const cable of cables) {
    const pair = cableEnds(tables, cable);
    if (pair === null) continue;
    const line = powerConnection(tables, cable);
    const isUp =
      cable.cableKind === 'power'
        ? line !== null && powered.has(line.source.id)
        : !busProblem.has(cable.from) && hasDataLink(tables, cable, pair, on);
    link.set(cable.from, isUp ? 'up' : 'down').set(cable.to, isUp ? 'up' : 'down');
  }
  return link;
}

/**
 * Whether a data cable has a link. Both devices must be on, and the cable and both ports must work. A direct connection
 * between two network adapters requires a crossover cable.
 */
function hasDataLink(
  tables: HardwareTables,
  cable: Cable,
  [from, to]: readonly [Port, Port],
  on: ReadonlySet<DeviceId>,
): boolean {
  if (cable.broken || from.broken || to.broken || !on.has(from.device) || !on.has(to.device)) return false;
  if (from.portKind !== to.portKind) return false;
  return cable.cableKind !== 'lan' || !areBothAdapters(tables, from, to);
}

function areBothAdapters(tables: HardwareTables, from: Port, to: Port): boolean {
  return [from, to].every((port) => {
    const device = tables.device[port.device];
    return device !== undefined && !isSwitchOrHub(device);
  });
}

const dataKinds: readonly PortKind[] = ['rj45', 'fc', 'scsi'];

function findSegments(
  tables: HardwareTables,
  devices: readonly Device[],
  cables: readonly Cable[],
  link: ReadonlyMap<PortId, PortLinkState>,
  on: ReadonlySet<DeviceId>,
) {
  const parts = new UnionFind();
  /** A switch or hub is a single graph vertex, whereas each adapter port is a separate vertex. */
  const vertexOf = (port: Port): string => {
    const device = tables.device[port.device];
    return device !== undefined && isSwitchOrHub(device) ? device.id : port.id;
  };
  const live: Port[] = [];
  for (const cable of cables) {
    const pair = cableEnds(tables, cable);
    if (pair === null || link.get(cable.from) !== 'up' || !dataKinds.includes(pair[0].portKind)) continue;
    live.push(...pair);
    parts.join(vertexOf(pair[0]), vertexOf(pair[1]));
  }
  const segment = new Map<PortId, string>();
  for (const port of live) segment.set(port.id, parts.nameOf(vertexOf(port)));
  const uplinks = new Set<string>();
  for (const device of devices) {
    const isLanDevice = device.deviceKind === 'lanSwitch' || device.deviceKind === 'hub';
    if (isLanDevice && device.uplink && on.has(device.id)) uplinks.add(parts.nameOf(device.id));
  }
  return { segment, uplinks };
}
