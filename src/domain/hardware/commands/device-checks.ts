import { type CheckResult, rejectIf } from '../../core/checks.ts';
import { findCableAtPort, findDeviceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../devices.ts';
import type { Device, Port } from '../world.ts';

export function checkDeviceExists(world: World, name: string): CheckResult {
  return rejectIf(findDeviceByName(world, name) === undefined, 'device.unknown', { device: name });
}

/** Checks that the device is powered off so that it can be serviced. */
export function checkDeviceOff(world: World, { id, name }: Device): CheckResult {
  return rejectIf(isDeviceOn(world, id), 'device.stillOn', { device: name });
}

/** Checks that no cable is connected to any of the ports. */
export function checkPortsUnplugged(world: World, name: string, ports: Device['ports']): CheckResult {
  const isPlugged = ports.some((port) => findCableAtPort(world, port) !== undefined);
  return rejectIf(isPlugged, 'device.stillPlugged', { device: name });
}

/** Checks for a SCSI port on a powered-off device, as required to change IDs and termination (T-15). */
export function checkScsiConfigurable(world: World, port: Port['id']): CheckResult {
  const row = world.entities.port[port];
  const device = row === undefined ? undefined : world.entities.device[row.device];
  if (row === undefined || device === undefined) return rejectIf(true, 'port.unknown', { port });
  return rejectIf(row.portKind !== 'scsi', 'port.notScsi', { port }) ?? checkDeviceOff(world, device);
}
