import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { portId } from '../../core/ids.ts';
import { findDeviceByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkDeviceExists, checkDeviceOff } from '../../hardware/commands/device-checks.ts';
import type { Device } from '../../hardware/world.ts';
import { addCardPort, startMissingStatecharts } from '../hardware-lifecycle.ts';
import {
  adjustPartQuantity,
  certificationWarnings,
  checkPartInStock,
  findShelfCard,
  getPartsShelf,
} from './shelf-support.ts';

/** Installs an expansion card from the parts shelf in a device's slot. Slot numbers start at 1. */
export interface FitCard {
  readonly type: 'fitCard';
  readonly device: string;
  readonly slot: number;
  readonly card: string;
}

/** Rejects a slot number that the device does not have. */
export function checkSlotExists({ name, slots = 0 }: Device, slot: number): CheckResult {
  return (
    rejectIf(slots === 0, 'device.noSlots', { device: name }) ??
    rejectIf(slot < 1 || slot > slots, 'slot.unknown', { device: name, slot })
  );
}

/** Returns `prefix` followed by the lowest number that gives an unused port name on the device. */
function nextPortName(world: World, device: Device, prefix: string): string {
  let number = 1;
  while (world.entities.port[portId(device.name, `${prefix}${number}`)] !== undefined) number += 1;
  return `${prefix}${number}`;
}

/**
 * Installs a card from the parts shelf, such as a network adapter or storage controller, in a server that is
 * powered off (L-50, L-51, L-64).
 */
export const fitCard: CommandSpec<FitCard> = {
  type: 'fitCard',
  schema: () =>
    z.strictObject({
      device: z.string().check(z.minLength(1)),
      slot: z.int(),
      card: z.string().check(z.minLength(1)),
    }),
  query(world, { device: name, slot, card }) {
    const device = (): Device => assertDefined(findDeviceByName(world, name));
    const part = findShelfCard(world, card);
    const result = runChecks([
      () => checkDeviceExists(world, name),
      () => checkSlotExists(device(), slot),
      () => checkPartInStock(part),
      () => rejectIf(device().cards?.some((each) => each.slot === slot) === true, 'slot.occupied', { slot }),
      () => checkDeviceOff(world, device()),
    ]);
    return result.ok ? { ok: true, warnings: certificationWarnings(assertDefined(part).listing) } : result;
  },
  execute(tx, { device: name, slot, card }) {
    const device = assertDefined(findDeviceByName(tx.world, name));
    const { prefix, portKind, listing } = assertDefined(findShelfCard(tx.world, card));
    const port = nextPortName(tx.world, device, prefix);
    const id = addCardPort(tx, device.id, { name: port, portKind, label: port.toUpperCase() });
    const cards = [...(device.cards ?? []), { slot, card, port: id, listing }];
    tx.patch('device', device.id, { cards: cards.toSorted((a, b) => a.slot - b.slot) });
    startMissingStatecharts(tx);
    const shelf = getPartsShelf(tx.world);
    tx.setShelf({ ...shelf, cards: adjustPartQuantity(shelf.cards, (part) => part.card === card, -1) });
    tx.emit('card.fitted', device.id, { device: device.name, slot, card });
  },
};
