import { assertDefined } from '../core/checks.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { Year } from './world.ts';

/** Returns the year's state. Throws in any other run. */
export const getYear = ({ year }: World): Year => assertDefined(year);

export function updateYear(tx: Tx, change: (year: Year) => Partial<Year>): void {
  const year = getYear(tx.world);
  tx.setYear({ ...year, ...change(year) });
}

/** Returns the list with some fields of one item replaced. */
export const withItemChanged = <T extends { readonly id: string }>(
  items: readonly T[],
  id: string,
  fields: Partial<T>,
): readonly T[] => items.map((item) => (item.id === id ? { ...item, ...fields } : item));
