import type { Objective, World } from '#domain';
import {
  eventsSinceRunStart,
  faultIdStartedBy,
  isObjectiveUnlocked,
  listRedundancyWeaknesses,
  listVisibleMissingParts,
} from '#domain/selectors';
import { hasSameValues } from '../guides/guides.ts';

export const findMetTime = ({ goal }: World, objective: string): number | null =>
  goal.objectives.find(({ id }) => id === objective)?.metAt ?? null;

/** Returns the time of a fault or a colleague's action. Without an ID, the subject has existed from the start. */
export const findOccurrenceTime = ({ events }: World, id: string | undefined): number | null =>
  id === undefined ? 0 : (events.findLast((event) => faultIdStartedBy(event) === id)?.at ?? null);

/** Lists the faults and colleagues' actions that have occurred in the run. */
export const listOccurrences = ({ events }: World): readonly string[] =>
  eventsSinceRunStart(events).flatMap((event) => faultIdStartedBy(event) ?? []);

export const listMetObjectives = ({ goal }: World): readonly string[] =>
  goal.objectives.flatMap(({ id, metAt }) => (metAt === null ? [] : id));

/** Lists the open objectives of a world that lack something else, or nothing, in a later one. */
export const listChangedObjectives = (world: World, later: World): readonly string[] =>
  world.goal.objectives.flatMap((one) => {
    const before = isObjectiveUnlocked(world, one) ? listVisibleMissingParts(world, one) : [];
    return before.length > 0 && !hasSameValues(before, listVisibleMissingParts(later, one)) ? one.id : [];
  });

/** Lists the open objectives that a repair has brought forward. A case does not show the redundancy that is missing. */
export function listRepairedObjectives(world: World, later: World): readonly string[] {
  const changed = listChangedObjectives(world, later);
  const isSafer = () => listRedundancyWeaknesses(later).length < listRedundancyWeaknesses(world).length;
  const isRestored = (one: Objective) =>
    one.predicate.kind === 'redundancyRestored' &&
    one.metAt === null &&
    isObjectiveUnlocked(world, one) &&
    isSafer();
  return world.goal.objectives.flatMap((one) => (changed.includes(one.id) || isRestored(one) ? one.id : []));
}
