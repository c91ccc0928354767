import type { Cause } from '../core/domain-event.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import type { Objective } from './goal.ts';
import { listPlanDeviations } from './objectives/plan-deviations.ts';
import type { Predicate, PredicateKind } from './predicate.ts';
import { listMissingParts } from './predicates.ts';
import { faultIdStartedBy } from './run-events.ts';
import { hasWeakness, isAcceptable } from './weaknesses/weaknesses.ts';

/** The conditions that describe an event. They need to be true only once. */
const milestoneKinds: readonly PredicateKind[] = [
  'faultSurvived',
  'faultMended',
  'shiftOver',
  'restoreMounted',
  'storesMaintained',
  'runsOnOnePath',
  'partRemoved',
  'outageBridged',
  'clusterValidated',
  'nodesPatched',
];

/** Whether an objective must still hold at closing, unless its level says otherwise. */
export function isStandingByDefault(predicate: Predicate): boolean {
  switch (predicate.kind) {
    case 'storesBackedUp':
      return predicate.fresh !== true && predicate.beforePack === undefined;
    // A placement is a milestone, because a later test or failover changes it.
    case 'groupOnline':
      return predicate.on === undefined && predicate.moved !== true;
    case 'groupsOnline':
      return predicate.atMost === undefined;
    default:
      return !milestoneKinds.includes(predicate.kind);
  }
}

/** Returns what ended a result that was once achieved. It stays responsible until the result holds again. */
export const getLapse = ({ cause }: Tx, holds: boolean, before: Cause | null): Cause | null =>
  holds ? null : (before ?? cause);

/** Whether the trainee has ended an objective or a fix that once held, or has let a known fault end it. */
export const isUndone = ({ lapse, despite = [] }: Pick<Objective, 'lapse' | 'despite'>): boolean =>
  lapse?.kind === 'fault'
    ? despite.some((id) => lapse.fault === `fault:${id}`)
    : lapse !== null && isTraineeCause(lapse);

/**
 * A fault can keep redundancy from returning after the trainee has repaired the weakness with which they ended it.
 * The fault is then responsible.
 */
function passLapseToFault(world: World, { predicate, lapse }: Objective): Cause | null {
  if (predicate.kind !== 'redundancyRestored' || lapse === null || !isTraineeCause(lapse)) return lapse;
  const isOrigin = (cause: Cause) => isTraineeCause(cause) && cause.seq === lapse.seq;
  const damage = world.goal.handover.origins.filter(({ cause }) => isOrigin(cause));
  if (damage.length === 0) return lapse;
  const latest = world.events.findLast(
    (event) =>
      faultIdStartedBy(event) !== null || (event.type === 'command.accepted' && isOrigin(event.cause)),
  );
  if (latest === undefined || isOrigin(latest.cause)) return lapse;
  return damage.some((one) => hasWeakness(world, one) && !isAcceptable(world, one)) ? lapse : latest.cause;
}

/** The plan has its own lapse, so that a fault that ends the condition cannot hide a deviation. */
function recheck(tx: Tx, objective: Objective): Objective {
  const { isStanding, predicate, plan, planLapse: before = null } = objective;
  // A group that is busy or about to move delays an objective, but does not undo one.
  const holds =
    !isStanding || listMissingParts(tx.world, predicate).every(({ code }) => code === 'groupBusy');
  const planLapse = getLapse(tx, listPlanDeviations(tx.world, plan).length === 0, before);
  const lapse = isUndone({ lapse: planLapse })
    ? planLapse
    : (getLapse(tx, holds, passLapseToFault(tx.world, objective)) ?? planLapse);
  if (lapse === objective.lapse && planLapse === before) return objective;
  return { ...objective, lapse, ...(plan && { planLapse }) };
}

/** Checks again each standing objective and each plan that has been met. */
export function settleStandingObjectives(tx: Tx): void {
  const { goal } = tx.world;
  const objectives = goal.objectives.map((one) => (one.metAt === null ? one : recheck(tx, one)));
  if (objectives.some((one, index) => one !== goal.objectives[index])) tx.setGoal({ ...goal, objectives });
}

/** Lists the IDs of the standing objectives that the trainee must meet again. */
export const listUndoneObjectiveIds = ({ goal }: World): readonly string[] =>
  goal.objectives.filter(isUndone).map(({ id }) => id);
