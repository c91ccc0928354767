import { z } from 'zod/mini';
import type { World } from '#domain';
import {
  getConditionProgress,
  isObjectiveUnlocked,
  listOpenMissingParts,
  listRedundancyWeaknesses,
  listUnfixedCauses,
  listWork,
  type StepCondition,
} from '#domain/selectors';
import { hashOf } from '#kernel';
import { readonlyArray } from '#schema';
import { getLevelActivity, hasOutage, isAutomaticRecovery, needsOnlyTime, type Session } from '#session';
import { count } from './fields.ts';

/** These limits keep a desk's status within the space that a message reserves for it. */
const MAX_ITEMS = 100;
const ITEM_LENGTH = 6;

/** What a desk reports so that the server can notice progress without a replay. No grade depends on it. */
export const openWorkSchema = z.strictObject({
  /** The number of objectives that have been met. */
  met: count,
  /** A hash of each thing that the current objectives lack. */
  items: readonlyArray(z.string().check(z.maxLength(ITEM_LENGTH))).check(z.maxLength(MAX_ITEMS)),
  /** Whether no objective needs the trainee now, as when they wait for the simulation or the class is paused. */
  isWaiting: z.boolean(),
  situation: z.enum(['lab', 'case', 'outage']),
});
export type OpenWork = z.infer<typeof openWorkSchema>;

function listOpenItems(world: World, condition: StepCondition): readonly unknown[] {
  const { done, wanted, parts } = getConditionProgress(world, condition);
  if (done === wanted) return [];
  return [condition, ...parts.filter(({ isSatisfied }) => !isSatisfied).map(({ name }) => [condition, name])];
}

/** Returns undefined if the run has ended, or is a design challenge or a year, which have no steps to follow. */
export function describeOpenWork(session: Session, isClassPaused: boolean): OpenWork | undefined {
  const { world } = session.frame();
  const { objectives, outcome } = world.goal;
  const unmet = objectives.filter(({ metAt }) => metAt === null);
  const { score, hasDiagnosis } = getLevelActivity(session.level);
  if (outcome !== 'running' || score !== 'downtime') return undefined;
  const current = unmet.filter((objective) => isObjectiveUnlocked(world, objective));
  const steps = session.level.objectives
    .flatMap(({ id, steps = [] }) => (current.some((one) => one.id === id) ? steps : []))
    .flatMap(({ need }) => listOpenItems(world, need));
  const items = [
    ...listUnfixedCauses(world).map(({ id }) => id),
    ...current.flatMap(({ predicate }) => listOpenItems(world, predicate)),
    ...steps,
    ...listRedundancyWeaknesses(world).map(({ weakness, subject }) => [weakness, subject]),
    ...listOpenMissingParts(world),
  ];
  return {
    met: objectives.length - unmet.length,
    items: items.slice(0, MAX_ITEMS).map((item) => hashOf(item).slice(0, ITEM_LENGTH)),
    isWaiting:
      isClassPaused ||
      unmet.length === 0 ||
      (needsOnlyTime(world) && steps.length === 0) ||
      isAutomaticRecovery(world) ||
      listWork(world).some(({ isOwn }) => isOwn),
    situation: hasOutage(world) ? 'outage' : hasDiagnosis ? 'case' : 'lab',
  };
}
