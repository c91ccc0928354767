import type { Command, Device, ShelfDevice, World } from '#domain';
import { isPowerSource, listFreeRackPositions, rows } from '#domain/selectors';
import { findFreeDeviceName, getDeviceNamePrefix } from '../../play/rack-room/device-names.ts';

type CommandOf<Type extends Command['type']> = Extract<Command, { readonly type: Type }>;

/**
 * Names and places a new device: power sources at the bottom of the rack, and everything else at the top.
 * A null `rack` selects the first one that has space. Returns null if the device does not fit.
 */
export function planPurchase(
  world: World,
  part: ShelfDevice,
  rack: string | null,
): CommandOf<'placeDevice'> | null {
  const free = listFreeRackPositions(world, part);
  const positions = free.filter((position) => position.rack === (rack ?? free[0]?.rack));
  const position = positions.at(isPowerSource(part) ? -1 : 0);
  if (position === undefined) return null;
  const name = findFreeDeviceName(world, getDeviceNamePrefix(part));
  return { type: 'placeDevice', model: part.model, name, ...position };
}

export const listFreeSlots = ({ slots = 0, cards = [] }: Device): readonly number[] =>
  Array.from({ length: slots }, (_, index) => index + 1).filter((slot) =>
    cards.every((card) => card.slot !== slot),
  );

/** Installs a card in the device that has the fewest of its kind. Returns null if no slot is free. */
export function planCardPurchase(devices: readonly Device[], card: string): CommandOf<'fitCard'> | null {
  const count = ({ cards = [] }: Device) => cards.filter((one) => one.card === card).length;
  const [first] = devices
    .toSorted((a, b) => count(a) - count(b))
    .flatMap((device) => listFreeSlots(device).map((slot) => ({ device: device.name, slot })));
  return first === undefined ? null : { type: 'fitCard', card, ...first };
}

/** The order in which devices are listed. Power sources come first, because everything else needs them. */
const kindOrder: readonly Device['deviceKind'][] = [
  'powerFeed',
  'ups',
  'powerStrip',
  'lanSwitch',
  'hub',
  'fcSwitch',
  'fcHub',
  'storageArray',
  'domainController',
  'server',
];

export const listDevicesByRole = (world: World): readonly Device[] =>
  rows(world, 'device').toSorted(
    (a, b) =>
      kindOrder.indexOf(a.deviceKind) - kindOrder.indexOf(b.deviceKind) ||
      a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
