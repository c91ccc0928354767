/** Returns the element at index `pick`, wrapping around. The list must not be empty. */
export const pickFrom = <T>(list: readonly T[], pick: number): T => list[pick % list.length] as T;
