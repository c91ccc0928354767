import type { World } from '../../core/world.ts';
import type { WeaknessSpec } from './weakness.ts';
import type { Safeguard, WeaknessId } from './weakness-id.ts';

function listLost(before: readonly Safeguard[], now: readonly Safeguard[]): readonly string[] {
  const without = (list: readonly Safeguard[], other: readonly Safeguard[]) =>
    list.filter(({ id }) => !other.some((one) => one.id === id));
  const missing = without(before, now);
  if (missing.length === 0) return [];
  const replacements = without(now, before).map(({ kind }) => kind);
  return missing.flatMap(({ kind, name }) => {
    const index = replacements.indexOf(kind);
    if (index < 0) return name;
    replacements.splice(index, 1);
    return [];
  });
}

type ListSafeguards = (world: World) => readonly Safeguard[];

/**
 * Defines a weakness as the loss of a safeguard that has not been replaced. `expected` lists those to keep, as of
 * the start.
 */
export const defineLoss = (id: WeaknessId, present: ListSafeguards, expected = present): WeaknessSpec => ({
  safeguards: expected,
  standing(world) {
    const isNeeded = ({ evs }: Safeguard) => evs === undefined || evs in world.entities.evs;
    const before = world.goal.handover.safeguards[id]?.filter(isNeeded);
    return before === undefined ? [] : listLost(before, present(world));
  },
});
