import type { DomainEvent } from '../core/domain-event.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { addToStock, findStock, takeFromStock } from '../repair/spares-cart.ts';
import { findShelfCard, findShelfDevice } from '../shelf/commands/shelf-support.ts';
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
  if (type === 'part.ordered' || type === 'part.shipped') return getExpressPrice(world, data.partKind);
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

/** The parts shelf lists only what has been bought, in the order of the offers. */
export function changeStock(tx: Tx, offer: Offer, change: 1 | -1): void {
  const { world } = tx;
  if (offer.kind === 'spare') {
    (change === 1 ? addToStock : takeFromStock)(tx, offer.spare);
    return;
  }
  const withStock = <T extends { readonly left: number | null }>(item: T, id: string, stocked?: T) => {
    if (id !== offer.id) return stocked ?? [];
    const left = (stocked?.left ?? 0) + change;
    return left > 0 ? { ...item, left } : [];
  };
  const { units, devices, cards } = getYear(world).rules.shelf;
  tx.setShelf({
    units,
    devices: devices.flatMap((one) => withStock(one, one.model, findShelfDevice(world, one.model))),
    cards: cards.flatMap((one) => withStock(one, one.card, findShelfCard(world, one.card))),
  });
}
