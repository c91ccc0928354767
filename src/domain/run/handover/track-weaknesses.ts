import { serializeCanonical } from '#kernel';
import type { Cause } from '../../core/domain-event.ts';
import { isAvailableIn } from '../../core/generation.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isTraineeCause } from '../conduct/unsafe-act.ts';
import type { PlannedSetting } from '../objectives/planned-setting.ts';
import { faultIdStartedBy } from '../run-events.ts';
import { listPlanWeaknesses } from '../weaknesses/plan-weaknesses.ts';
import type { Weakness, WeaknessId } from '../weaknesses/weakness-id.ts';
import { getWeaknessSpec, isAcceptable, weaknessIds } from '../weaknesses/weaknesses.ts';
import { emptyHandover, type Handover, type IntroducedWeakness, type WeaknessOrigin } from './handover.ts';

/** Replacing one deviation from the plan with another is a new weakness, even on the same object. */
const isSame = (one: Weakness, other: Weakness): boolean =>
  one.weakness === other.weakness &&
  one.subject === other.subject &&
  serializeCanonical(one.deviation ?? null) === serializeCanonical(other.deviation ?? null);

/** Lists the weaknesses of these kinds, and attributes the new ones to the cause that is acting. */
function listOrigins(
  world: World,
  { origins, cause }: Handover,
  kinds = weaknessIds,
): readonly WeaknessOrigin[] {
  return kinds.flatMap((weakness): readonly WeaknessOrigin[] => {
    if (weakness === 'planDeviation')
      return listPlanWeaknesses(world).map(
        (found) => origins.find((one) => isSame(one, found)) ?? { ...found, cause, isHidden: false },
      );
    const spec = getWeaknessSpec(weakness);
    if (!isAvailableIn(world, spec)) return [];
    const standing = spec.standing(world);
    const subjects = new Set([...standing, ...(spec.suspects?.(world) ?? [])]);
    const before = subjects.size === 0 ? [] : origins.filter((one) => one.weakness === weakness);
    // An object that has taken another's place has been renamed.
    const renamed = before.filter(({ subject }) => !subjects.has(subject));
    return [...subjects].map((subject) => {
      const known = before.find((one) => one.subject === subject) ?? renamed.shift();
      return { weakness, subject, cause: known?.cause ?? cause, isHidden: !standing.includes(subject) };
    });
  });
}

/** Records the weaknesses and safeguards that the trainee finds. */
export function openHandover(
  world: World,
  allowed: readonly WeaknessId[] = [],
  plan?: readonly PlannedSetting[],
): Handover {
  const handover = { ...emptyHandover, allowed, ...(plan && { plan }) };
  const origins = listOrigins(plan ? { ...world, goal: { ...world.goal, handover } } : world, handover);
  const safeguards = weaknessIds.flatMap((weakness) => {
    const found = getWeaknessSpec(weakness).safeguards?.(world) ?? [];
    return found.length === 0 ? [] : [[weakness, found] as const];
  });
  return {
    ...handover,
    inherited: origins.flatMap(({ cause: _, isHidden, ...one }) => (isHidden ? [] : one)),
    safeguards: Object.fromEntries(safeguards),
    origins,
  };
}

/** Treats as inherited the weaknesses that the handover has not recorded, such as those that only newer rules know. */
export function inheritUnrecordedWeaknesses(world: World): Handover {
  const { handover } = world.goal;
  const unrecorded = listOrigins(world, handover).flatMap(({ cause: _, isHidden, ...one }) =>
    isHidden || handover.origins.some((known) => isSame(known, one)) ? [] : one,
  );
  return { ...handover, inherited: [...handover.inherited, ...unrecorded] };
}

/** Returns the handover of a run that is judged by one. A sandbox or a test scenario has no objectives. */
const findHandover = ({ goal, year }: World): Handover | undefined =>
  (goal.objectives.length > 0 || year !== undefined) && goal.challenge === undefined
    ? goal.handover
    : undefined;

const keyOf = (cause: Cause) =>
  cause.kind === 'command' ? cause.seq : cause.kind === 'fault' ? cause.fault : cause.kind;

/**
 * Must be called before a transaction changes the world. Evaluating the weaknesses is expensive, so it happens
 * only when a different cause begins to act.
 */
export function attributeWeaknesses(tx: Tx): void {
  const { world, cause } = tx;
  const handover = findHandover(world);
  if (handover === undefined || keyOf(handover.cause) === keyOf(cause)) return;
  tx.setGoal({ ...world.goal, handover: { ...handover, origins: listOrigins(world, handover), cause } });
}

/** A fault that occurs while a weakness is hidden is its likelier cause. */
export function settleHandover(tx: Tx): void {
  const { world, cause } = tx;
  const handover = findHandover(world);
  if (handover === undefined || !tx.listEmittedEvents().some((event) => faultIdStartedBy(event) !== null))
    return;
  const origins = handover.origins.map((one) => (one.isHidden ? { ...one, cause } : one));
  tx.setGoal({ ...world.goal, handover: { ...handover, origins } });
}

const isInherited = ({ inherited }: Handover, weakness: Weakness): boolean =>
  inherited.some((old) => isSame(old, weakness));

function listTraineeOrigins(world: World): readonly (IntroducedWeakness & { readonly isHidden: boolean })[] {
  const handover = findHandover(world);
  if (handover === undefined) return [];
  const { allowed, origins } = handover;
  const isPossible = (weakness: WeaknessId) =>
    isTraineeCause(handover.cause) ||
    origins.some((one) => one.weakness === weakness && isTraineeCause(one.cause));
  const kinds = weaknessIds.filter((weakness) => !allowed.includes(weakness) && isPossible(weakness));
  return listOrigins(world, handover, kinds).flatMap(({ cause, ...one }) =>
    isTraineeCause(cause) && !isInherited(handover, one) ? { ...one, seq: cause.seq } : [],
  );
}

/** Lists the weaknesses that the trainee has caused and not fixed, oldest first. */
export function listIntroducedWeaknesses(world: World): readonly IntroducedWeakness[] {
  const all = listTraineeOrigins(world).flatMap(({ isHidden, ...one }) =>
    isHidden || isAcceptable(world, one) ? [] : one,
  );
  // A command that weakened the system is not also reported for breaking the plan.
  const weakening = all.flatMap(({ deviation, seq }) => (deviation === undefined ? seq : []));
  return all
    .filter(({ deviation, seq }) => deviation === undefined || !weakening.includes(seq))
    .toSorted((a, b) => a.seq - b.seq);
}

/** Whether an action of the trainee may yet turn out to be a weakness, like a shutdown that is in progress. */
export const hasHiddenWeakness = (world: World): boolean =>
  listTraineeOrigins(world).some(({ isHidden }) => isHidden);

/** Lists the weaknesses that a later state of a system has and an earlier one did not. */
export function listAddedWeaknesses(
  before: World,
  after: World,
  allowed?: readonly WeaknessId[],
): readonly Weakness[] {
  const handover = openHandover(before, allowed);
  const world = { ...after, goal: { ...after.goal, handover } };
  return listOrigins(world, { ...handover, cause: { kind: 'command', seq: 0, actor: 'script' } })
    .filter((one) => isTraineeCause(one.cause) && !one.isHidden && !handover.allowed.includes(one.weakness))
    .map(({ weakness, subject }) => ({ weakness, subject }))
    .filter((one) => !isAcceptable(world, one));
}

/** Like `listAddedWeaknesses`, but assumes no renaming, so a repair of one object cannot hide damage to another. */
export function listWeaknessesSince(before: World, after: World): readonly Weakness[] {
  const handover = openHandover(before);
  const world = { ...after, goal: { ...after.goal, handover } };
  return listOrigins(world, emptyHandover).filter(
    (one) => !one.isHidden && !isInherited(handover, one) && !isAcceptable(world, one),
  );
}
