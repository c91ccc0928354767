import type { DomainEvent } from '../core/domain-event.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { addToStock, findStock, takeFromStock } from '../repair/spares-cart.ts';
import {
  adjustPartQuantity,
  findShelfCard,
  findShelfDevice,
  getPartsShelf,
} from '../shelf/commands/shelf-support.ts';
import type { Offer } from './world.ts';
import { getYear, updateYear } from './year-state.ts';

/** In dollars [SIM]. */
export const serviceFees = { technician: 400, consultant: 1_000 } as const;
/** A part that is ordered between reviews costs this multiple of its price [SIM]. */
export const EXPRESS_FACTOR = 2;

export const findOffer = (world: World, id: string): Offer | undefined =>
  getYear(world).rules.offers.find((offer) => offer.id === id);

/** Returns the price of an express order. */
export function getExpressPrice(world: World, partKind: string): number {
  const offer = getYear(world).rules.offers.find(
    (one) => one.kind === 'spare' && one.spare.kind === partKind,
  );
  return EXPRESS_FACTOR * (offer?.price ?? 0);
}

export const spend = (tx: Tx, dollars: number): void =>
  updateYear(tx, ({ money }) => ({ money: money - dollars }));

function getFee(world: World, { type, data }: DomainEvent): number {
  if (type === 'part.ordered') return getExpressPrice(world, data.partKind);
  return type === 'technician.called' ? serviceFees.technician : 0;
}

/** Pays for the technician's visits and deliveries. */
export function settleFees(tx: Tx): void {
  const dollars = tx.listEmittedEvents().reduce((sum, event) => sum + getFee(tx.world, event), 0);
  if (dollars > 0) spend(tx, dollars);
}

/** Counts the items of an offer that are on the spares cart or the parts shelf. */
export function countInStock(world: World, offer: Offer): number {
  if (offer.kind === 'spare') return findStock(world, offer.spare)?.left ?? 0;
  return (offer.kind === 'device' ? findShelfDevice : findShelfCard)(world, offer.id)?.left ?? 0;
}

export function changeStock(tx: Tx, offer: Offer, change: 1 | -1): void {
  const shelf = getPartsShelf(tx.world);
  if (offer.kind === 'spare') (change === 1 ? addToStock : takeFromStock)(tx, offer.spare);
  else
    tx.setShelf({
      ...shelf,
      devices: adjustPartQuantity(shelf.devices, ({ model }) => model === offer.id, change),
      cards: adjustPartQuantity(shelf.cards, ({ card }) => card === offer.id, change),
    });
}
