/** Appends `ids` to the chosen list in the order of `available`, skipping any that are already chosen. */
export function addChosen(
  chosen: readonly string[],
  available: readonly string[],
  ids: readonly string[],
): readonly string[] {
  const added = available.filter((id) => ids.includes(id) && !chosen.includes(id));
  return added.length === 0 ? chosen : [...chosen, ...added];
}

/** Removes `ids` from the chosen list. */
export function removeChosen(chosen: readonly string[], ids: readonly string[]): readonly string[] {
  const remaining = chosen.filter((id) => !ids.includes(id));
  return remaining.length === chosen.length ? chosen : remaining;
}

/** Moves `ids` up or down by one position. Items already at that end of the list do not move. */
export function moveItemsUpOrDown(
  chosen: readonly string[],
  ids: readonly string[],
  step: -1 | 1,
): readonly string[] {
  const order = step < 0 ? [...chosen] : [...chosen].reverse();
  for (let index = 1; index < order.length; index += 1) {
    const here = order[index];
    const before = order[index - 1];
    if (here === undefined || before === undefined) continue;
    if (ids.includes(here) && !ids.includes(before)) {
      order[index - 1] = here;
      order[index] = before;
    }
  }
  return step < 0 ? order : order.reverse();
}
