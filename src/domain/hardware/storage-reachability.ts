import type { DeviceId, PortId } from '../core/ids.ts';
import type { HardwareTables, PortLinkState } from './wiring-types.ts';
import type { Cable, Device, Port, Zone } from './world.ts';

/** Identifies the adapter behind a port (HW-26). */
export const getWorldWideName = ({ id, wwn }: Port): string => wwn ?? id;

/** Whether a zone includes a switch port, or the adapter `peer` that is connected to it. */
export function isZoneMember({ ports, wwns }: Zone, port: PortId, peer: Port | undefined): boolean {
  if (wwns === undefined) return ports.includes(port.slice(port.indexOf('/') + 1));
  return peer !== undefined && wwns.includes(getWorldWideName(peer));
}

/** Whether a switch forwards frames between two ports: they share a zone, or zoning is off (T-17). */
function zoningAllows(
  { zones = [] }: Device,
  ends: readonly PortId[],
  findPeer: (port: PortId) => Port | undefined,
): boolean {
  const isMember = (zone: Zone, port: PortId) => isZoneMember(zone, port, findPeer(port));
  return zones.length === 0 || zones.some((zone) => ends.every((port) => isMember(zone, port)));
}

/**
 * Maps each server storage port to the arrays that it can reach over working cables. Reachability is not
 * transitive, so each path is traced separately instead of comparing segments. Devices in `silent` block any
 * path through them.
 */
export function reachableArraysByPort(
  tables: HardwareTables,
  devices: readonly Device[],
  cableAt: ReadonlyMap<PortId, Cable>,
  link: ReadonlyMap<PortId, PortLinkState>,
  silent: ReadonlySet<DeviceId> = new Set(),
): ReadonlyMap<PortId, ReadonlySet<DeviceId>> {
  const reach = new Map<PortId, ReadonlySet<DeviceId>>();
  for (const device of devices.filter(({ deviceKind }) => deviceKind === 'server')) {
    for (const id of device.ports) {
      const kind = tables.port[id]?.portKind;
      if (kind === 'fc' || kind === 'scsi') reach.set(id, arraysFrom(tables, id, cableAt, link, silent));
    }
  }
  return reach;
}

/** Returns the arrays that one port can reach. */
export function arraysFrom(
  tables: HardwareTables,
  start: PortId,
  cableAt: ReadonlyMap<PortId, Cable>,
  link: ReadonlyMap<PortId, PortLinkState>,
  silent: ReadonlySet<DeviceId> = new Set(),
): ReadonlySet<DeviceId> {
  const peerPort = (port: PortId): Port | undefined => {
    const cable = link.get(port) === 'up' ? cableAt.get(port) : undefined;
    return cable === undefined ? undefined : tables.port[cable.from === port ? cable.to : cable.from];
  };
  const arrays = new Set<DeviceId>();
  const queue: PortId[] = [start];
  for (const from of queue) {
    const port = peerPort(from);
    const device = port === undefined ? undefined : tables.device[port.device];
    if (port === undefined || device === undefined || silent.has(device.id)) continue;
    if (device.deviceKind === 'storageArray') arrays.add(device.id);
    const forwardsFrames =
      device.deviceKind === 'fcSwitch' ||
      device.deviceKind === 'fcHub' ||
      (device.deviceKind === 'storageArray' && port.portKind === 'scsi');
    if (!forwardsFrames) continue;
    const next = device.ports.filter((id) => id !== port.id && zoningAllows(device, [port.id, id], peerPort));
    queue.push(...next.filter((id) => tables.port[id]?.portKind === port.portKind && !queue.includes(id)));
  }
  return arrays;
}
