import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { LoosePart, RemovedPart, Spare, SpareStock, SparesCart } from './world.ts';

/** The time that the technician needs to fetch a part from the central store [SIM]. */
export const DELIVERY_MINUTES = 20;

const emptyCart: SparesCart = { stock: [], removed: [] };

/** Returns the spares cart, which is empty if the level stocks none. */
export const getSparesCart = ({ spares = emptyCart }: World): SparesCart => spares;

/** Finds the stock entry from which a spare can be taken. */
export const findStock = (world: World, { kind, sizeGb }: Spare): SpareStock | undefined =>
  getSparesCart(world).stock.find(
    (entry) => entry.kind === kind && (entry.sizeGb ?? sizeGb) === sizeGb && entry.left !== 0,
  );

function changeStock(tx: Tx, entry: SpareStock, change: 1 | -1): void {
  const cart = getSparesCart(tx.world);
  const left = entry.left === null ? null : entry.left + change;
  tx.setSpares({ ...cart, stock: cart.stock.map((one) => (one === entry ? { ...one, left } : one)) });
}

export function takeFromStock(tx: Tx, spare: Spare): void {
  const entry = findStock(tx.world, spare);
  if (entry !== undefined) changeStock(tx, entry, -1);
}

export function addToStock(tx: Tx, spare: Spare): void {
  const cart = getSparesCart(tx.world);
  const entry = cart.stock.find(({ kind, sizeGb }) => kind === spare.kind && sizeGb === spare.sizeGb);
  if (entry === undefined) tx.setSpares({ ...cart, stock: [...cart.stock, { ...spare, left: 1 }] });
  else changeStock(tx, entry, 1);
}

export const findRemovedPart = (world: World, label: string): RemovedPart | undefined =>
  getSparesCart(world).removed.find((one) => one.label.toLowerCase() === label.toLowerCase());

export function setRemovedParts(tx: Tx, removed: readonly RemovedPart[]): void {
  tx.setSpares({ ...getSparesCart(tx.world), removed });
}

export function putOnCart(tx: Tx, from: string, part: LoosePart): void {
  let label = from;
  for (let number = 2; findRemovedPart(tx.world, label) !== undefined; number++) label = `${from}#${number}`;
  setRemovedParts(tx, [...getSparesCart(tx.world).removed, { ...part, from, label }]);
}
