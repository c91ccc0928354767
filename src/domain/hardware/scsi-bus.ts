import type { DeviceId, PortId } from '../core/ids.ts';
import { UnionFind } from '../core/union-find.ts';
import type { HardwareTables } from './wiring-types.ts';
import type { Cable, Device, Port } from './world.ts';

/** The reason a SCSI bus does not work: a duplicate ID or incorrect termination (T-15). */
export type ScsiBusProblem = 'scsiId' | 'termination';

/** The factory SCSI ID of every controller, so two unconfigured controllers on a bus conflict. */
const DEFAULT_CONTROLLER_ID = 7;
const DEFAULT_ARRAY_ID = 0;

/**
 * Returns the port that stores the SCSI ID and termination for `port`. All SCSI ports on a storage array
 * share the settings of the first one.
 */
export function getPortHoldingScsiSettings(tables: HardwareTables, port: Port): Port {
  const device = tables.device[port.device];
  if (device?.deviceKind !== 'storageArray') return port;
  const [first] = scsiPortsOf(tables, device);
  return first ?? port;
}

/** Returns the SCSI ID of the port's controller or storage array. */
export function scsiIdOf(tables: HardwareTables, port: Port): number {
  const defaultId =
    tables.device[port.device]?.deviceKind === 'storageArray' ? DEFAULT_ARRAY_ID : DEFAULT_CONTROLLER_ID;
  return getPortHoldingScsiSettings(tables, port).scsiId ?? defaultId;
}

/** Whether termination is enabled on the port's controller or storage array. */
export function isScsiTerminationOn(tables: HardwareTables, port: Port): boolean {
  return getPortHoldingScsiSettings(tables, port).terminated ?? true;
}

/** Maps each port on a misconfigured SCSI bus to that bus's problem. */
export function findScsiBusProblems(
  tables: HardwareTables,
  devices: readonly Device[],
  cables: readonly Cable[],
  on: ReadonlySet<DeviceId>,
): ReadonlyMap<PortId, ScsiBusProblem> {
  const found = new Map<PortId, ScsiBusProblem>();
  const plugged = cables
    .filter(({ cableKind }) => cableKind === 'scsi')
    .flatMap(({ from, to }) => [from, to]);
  if (plugged.length === 0) return found;
  for (const ports of groupPortsByBus(tables, devices, cables)) {
    const problem = diagnoseBus(tables, ports, new Set(plugged), on);
    if (problem !== null) for (const { id } of ports) found.set(id, problem);
  }
  return found;
}

/** Groups SCSI ports by bus. A bus continues through cables and through storage arrays. */
function groupPortsByBus(
  tables: HardwareTables,
  devices: readonly Device[],
  cables: readonly Cable[],
): readonly (readonly Port[])[] {
  const parts = new UnionFind();
  for (const { cableKind, from, to } of cables) if (cableKind === 'scsi') parts.join(from, to);
  for (const device of devices) {
    const [first, ...others] = device.deviceKind === 'storageArray' ? scsiPortsOf(tables, device) : [];
    for (const other of others) if (first !== undefined) parts.join(first.id, other.id);
  }
  const buses = new Map<string, Port[]>();
  for (const port of devices.flatMap((device) => scsiPortsOf(tables, device)))
    buses.set(parts.nameOf(port.id), [...(buses.get(parts.nameOf(port.id)) ?? []), port]);
  return [...buses.values()];
}

function scsiPortsOf(tables: HardwareTables, device: Device): readonly Port[] {
  return device.ports.flatMap((id) => {
    const port = tables.port[id];
    return port?.portKind === 'scsi' ? [port] : [];
  });
}

function diagnoseBus(
  tables: HardwareTables,
  ports: readonly Port[],
  plugged: ReadonlySet<PortId>,
  on: ReadonlySet<DeviceId>,
): ScsiBusProblem | null {
  if (!ports.some(({ id }) => plugged.has(id))) return null;
  const ids: number[] = [];
  for (const port of ports) {
    if (getPortHoldingScsiSettings(tables, port) !== port) continue;
    const cabled = ports.filter(({ id, device }) => device === port.device && plugged.has(id)).length;
    // A storage array with two cables is in the middle of the bus. Every other device is at an end.
    const isArray = tables.device[port.device]?.deviceKind === 'storageArray';
    const isEnd = !isArray || cabled < 2;
    const hasPower = port.needsPowerToTerminate !== true || on.has(port.device);
    if ((isScsiTerminationOn(tables, port) && hasPower) !== isEnd) return 'termination';
    if (on.has(port.device)) ids.push(scsiIdOf(tables, port));
  }
  return new Set(ids).size < ids.length ? 'scsiId' : null;
}
