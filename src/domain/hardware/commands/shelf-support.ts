import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import { findCableAtPort, findDeviceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../devices.ts';
import type { Shelf, ShelfCard, ShelfDevice } from '../shelf.ts';
import type { Device, HardwareCertification, Port } from '../world.ts';

const emptyShelf: Shelf = { units: 0, devices: [], cards: [] };

/** Returns the parts shelf, or an empty shelf if the level has none. */
export const getPartsShelf = ({ shelf = emptyShelf }: World): Shelf => shelf;

export const findShelfDevice = (world: World, model: string): ShelfDevice | undefined =>
  getPartsShelf(world).devices.find((part) => part.model === model);

export const findShelfCard = (world: World, card: string): ShelfCard | undefined =>
  getPartsShelf(world).cards.find((part) => part.card === card);

/** Checks that the parts shelf offers the part and has at least one left. */
export function checkPartInStock(part: { readonly left: number | null } | undefined): CheckResult {
  return rejectIf(part === undefined, 'part.unknown') ?? rejectIf(part?.left === 0, 'part.noneLeft');
}

/** Warns about hardware that is not certified for clusters. It works but is unsupported (L-49). */
export function certificationWarnings(listing: HardwareCertification): readonly Reason[] {
  if (listing === 'cluster') return [];
  return [{ reason: listing === 'alone' ? 'part.listedAlone' : 'part.notListed', params: {} }];
}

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

/** Returns `parts` with the quantity of the matching part adjusted. Unlimited parts are unchanged. */
export function adjustPartQuantity<T extends { readonly left: number | null }>(
  parts: readonly T[],
  matches: (part: T) => boolean,
  delta: 1 | -1,
): readonly T[] {
  return parts.map((part) =>
    matches(part) && part.left !== null ? { ...part, left: part.left + delta } : part,
  );
}
