/** Removes one item for each of `others` that has the same key. */
export function subtract<Item, Other>(
  items: readonly Item[],
  others: readonly Other[],
  getKey: (one: Item | Other) => string,
): readonly Item[] {
  const keys = others.map(getKey);
  return items.filter((item) => {
    const index = keys.indexOf(getKey(item));
    if (index >= 0) keys.splice(index, 1);
    return index < 0;
  });
}
