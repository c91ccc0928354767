import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { deviceNamed } from '../../core/tables.ts';
import {
  knownDevice,
  restocked,
  shelfOf,
  switchedOff,
  unplugged,
} from '../../hardware/commands/shelf-support.ts';
import type { Device, FittedCard } from '../../hardware/world.ts';
import { dropPort } from '../room-parts.ts';
import { knownSlot } from './fit-card.ts';

export interface RemoveCard {
  readonly type: 'removeCard';
  readonly device: string;
  readonly slot: number;
}

const cardIn = ({ cards = [] }: Device, slot: number): FittedCard | undefined =>
  cards.find((card) => card.slot === slot);

/** Removes a card from a server that is powered off, and deletes the card's Windows network connection. */
export const removeCard: CommandSpec<RemoveCard> = {
  type: 'removeCard',
  schema: () => z.strictObject({ device: z.string().check(z.minLength(1)), slot: z.int() }),
  place: 'Rack room ▸ device ▸ Slots ▸ Remove',
  query(world, { device: name, slot }) {
    const device = (): Device => must(deviceNamed(world, name));
    return judge([
      () => knownDevice(world, name),
      () => knownSlot(device(), slot),
      () => refuseIf(cardIn(device(), slot) === undefined, 'slot.empty', { slot }),
      () => switchedOff(world, device()),
      () => unplugged(world, name, [must(cardIn(device(), slot)).port]),
    ]);
  },
  execute(tx, { device: name, slot }) {
    const device = must(deviceNamed(tx.world, name));
    const { card, port } = must(cardIn(device, slot));
    dropPort(tx, port);
    tx.patch('device', device.id, {
      ports: device.ports.filter((id) => id !== port),
      cards: (device.cards ?? []).filter((each) => each.slot !== slot),
    });
    const shelf = shelfOf(tx.world);
    tx.setShelf({ ...shelf, cards: restocked(shelf.cards, (part) => part.card === card, 1) });
    tx.emit('card.removed', device.id, { device: device.name, slot, card });
  },
};
