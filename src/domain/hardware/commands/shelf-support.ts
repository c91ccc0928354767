import { type Refusal, refuseIf } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import { cableAt, deviceNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../devices.ts';
import type { Shelf, ShelfCard, ShelfDevice } from '../shelf.ts';
import type { Device, Listing, Port } from '../world.ts';

const bareShelf: Shelf = { units: 0, devices: [], cards: [] };

/** Returns the parts shelf, or an empty shelf if the level has none. */
export const shelfOf = ({ shelf = bareShelf }: World): Shelf => shelf;

export const shelfDevice = (world: World, model: string): ShelfDevice | undefined =>
  shelfOf(world).devices.find((part) => part.model === model);

export const shelfCard = (world: World, card: string): ShelfCard | undefined =>
  shelfOf(world).cards.find((part) => part.card === card);

/** Checks that the parts shelf offers the part and has at least one left. */
export function canBeTaken(part: { readonly left: number | null } | undefined): Refusal {
  return refuseIf(part === undefined, 'part.unknown') ?? refuseIf(part?.left === 0, 'part.noneLeft');
}

/** Warns about hardware that is not certified for clusters. It works but is unsupported (L-49). */
export function listingWarnings(listing: Listing): readonly Reason[] {
  if (listing === 'cluster') return [];
  return [{ reason: listing === 'alone' ? 'part.listedAlone' : 'part.notListed', params: {} }];
}

export function knownDevice(world: World, name: string): Refusal {
  return refuseIf(deviceNamed(world, name) === undefined, 'device.unknown', { device: name });
}

/** Checks that the device is powered off so that it can be serviced. */
export function switchedOff(world: World, { id, name }: Device): Refusal {
  return refuseIf(isDeviceOn(world, id), 'device.stillOn', { device: name });
}

/** Checks that no cable is connected to any of the ports. */
export function unplugged(world: World, name: string, ports: Device['ports']): Refusal {
  const isPlugged = ports.some((port) => cableAt(world, port) !== undefined);
  return refuseIf(isPlugged, 'device.stillPlugged', { device: name });
}

/** Checks for a SCSI port on a powered-off device, as required to change IDs and termination (T-15). */
export function settableBus(world: World, port: Port['id']): Refusal {
  const row = world.entities.port[port];
  const device = row === undefined ? undefined : world.entities.device[row.device];
  if (row === undefined || device === undefined) return refuseIf(true, 'port.unknown', { port });
  return refuseIf(row.portKind !== 'scsi', 'port.notScsi', { port }) ?? switchedOff(world, device);
}

/** Returns `parts` with the quantity of the matching part adjusted. Unlimited parts are unchanged. */
export function restocked<T extends { readonly left: number | null }>(
  parts: readonly T[],
  isMeant: (part: T) => boolean,
  more: 1 | -1,
): readonly T[] {
  return parts.map((part) =>
    isMeant(part) && part.left !== null ? { ...part, left: part.left + more } : part,
  );
}
