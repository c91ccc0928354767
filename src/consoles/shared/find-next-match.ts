/** A direction in display order: `previous` is up and `next` is down. */
export type Direction = 'previous' | 'next';

/** The search text (`wanted`) and direction. F3 repeats the last search. */
export interface SearchQuery {
  readonly wanted: string;
  readonly direction: Direction;
}

/**
 * Returns the next item that contains the search text, ignoring case, or null if there is none. The search
 * starts next to `fromId`, or covers the whole list if that item is not found. It does not wrap around.
 */
export function findNextMatch<T extends { readonly id: string }>(
  list: readonly T[],
  fromId: string | null,
  { wanted, direction }: SearchQuery,
  textOf: (item: T) => string,
): T | null {
  const needle = wanted.trim().toLowerCase();
  if (needle === '') return null;
  const at = list.findIndex(({ id }) => id === fromId);
  const candidates =
    direction === 'next' ? list.slice(at + 1) : list.slice(0, at < 0 ? list.length : at).toReversed();
  return candidates.find((item) => textOf(item).toLowerCase().includes(needle)) ?? null;
}
