import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { Reason } from '../../core/reasons.ts';
import type { World } from '../../core/world.ts';
import type { HardwareCertification } from '../../hardware/world.ts';
import type { Shelf, ShelfCard, ShelfDevice } from '../world.ts';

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
