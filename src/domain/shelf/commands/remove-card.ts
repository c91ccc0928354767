import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findDeviceByName } from '../../core/tables.ts';
import {
  checkDeviceExists,
  checkDeviceOff,
  checkPortsUnplugged,
} from '../../hardware/commands/device-checks.ts';
import type { Device, InstalledCard } from '../../hardware/world.ts';
import { deletePort } from '../hardware-lifecycle.ts';
import { checkSlotExists } from './fit-card.ts';
import { adjustPartQuantity, getPartsShelf } from './shelf-support.ts';

export interface RemoveCard {
  readonly type: 'removeCard';
  readonly device: string;
  readonly slot: number;
}

const cardIn = ({ cards = [] }: Device, slot: number): InstalledCard | undefined =>
  cards.find((card) => card.slot === slot);

/** Returns a powered-off server's card to the parts shelf, and deletes its port and network connection. */
export const removeCard: CommandSpec<RemoveCard> = {
  type: 'removeCard',
  schema: () => z.strictObject({ device: z.string().check(z.minLength(1)), slot: z.int() }),
  query(world, { device: name, slot }) {
    const device = (): Device => assertDefined(findDeviceByName(world, name));
    return runChecks([
      () => checkDeviceExists(world, name),
      () => checkSlotExists(device(), slot),
      () => rejectIf(cardIn(device(), slot) === undefined, 'slot.empty', { slot }),
      () => checkDeviceOff(world, device()),
      () => checkPortsUnplugged(world, name, [assertDefined(cardIn(device(), slot)).port]),
    ]);
  },
  execute(tx, { device: name, slot }) {
    const device = assertDefined(findDeviceByName(tx.world, name));
    const { card, port } = assertDefined(cardIn(device, slot));
    deletePort(tx, port);
    tx.patch('device', device.id, {
      ports: device.ports.filter((id) => id !== port),
      cards: (device.cards ?? []).filter((each) => each.slot !== slot),
    });
    const shelf = getPartsShelf(tx.world);
    tx.setShelf({ ...shelf, cards: adjustPartQuantity(shelf.cards, (part) => part.card === card, 1) });
    tx.emit('card.removed', device.id, { device: device.name, slot, card });
  },
};
