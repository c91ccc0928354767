// Decides whether something that the trainee has broken concerns an objective (H7). It reads no hidden cause (H6).
import type { WeaknessId, World } from '#domain';
import type { ObjectiveView } from '../objective-tracker.ts';
import type { Problem } from '../repairs/problems.ts';

type NeedKind = ObjectiveView['need']['kind'];

/** The objectives that ask only for the repair of the level's own fault. */
const REPAIR_NEEDS: readonly NeedKind[] = ['initialFaultRepaired', 'causeFixed', 'faultMended'];
const REDUNDANCY_NEEDS: readonly NeedKind[] = ['redundancyRestored', 'nodeCabled', 'sourceSupplies'];

/** The weaknesses that usually cost only a second path. A broken network also appears as `networkDown`. */
const LOST_PATHS: readonly WeaknessId[] = [
  'adapterDisconnected',
  'singlePath',
  'singleFeed',
  'powerFeedLost',
  'upsLost',
  'noPowerHeadroom',
];

/** The settings that have no effect until the next failure or restart. */
const DORMANT_SETTINGS: readonly WeaknessId[] = [
  'restartOff',
  'groupUnaffected',
  'restartsUnlimited',
  'checksOff',
  'failoverOff',
  'failoversUnlimited',
  'failbackAtOnce',
  'daytimeFailback',
  'quorumLogSmall',
];

/** Whether the trainee's own problem could keep an objective from being met. In doubt, it could. */
export function canBlockObjective(world: World, problem: Problem, view: ObjectiveView): boolean {
  const { need, isUndone, progress } = view;
  // Any weakness can matter in a test that is still to come.
  if (isUndone || progress.isAwaited) return true;
  if (REPAIR_NEEDS.includes(need.kind)) return false;
  const hasOwnOutage = Object.values(world.ledger.open).some(({ kind }) => kind === 'ownAction');
  if (problem.kind !== 'weakness' || hasOwnOutage) return true;
  if (LOST_PATHS.includes(problem.weakness)) return REDUNDANCY_NEEDS.includes(need.kind);
  return !DORMANT_SETTINGS.includes(problem.weakness);
}

/** Whether an objective is one of several repairs. The screen does not show which of them a risk belongs to. */
export const isOneOfSeveralRepairs = ({ goal }: World, { need }: ObjectiveView): boolean =>
  REPAIR_NEEDS.includes(need.kind) &&
  goal.objectives.filter(({ predicate }) => REPAIR_NEEDS.includes(predicate.kind)).length > 1;
