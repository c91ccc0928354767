import { listWeaknesses, type Weakness, type WeaknessId, type World } from '#domain';
import {
  listFixGaps,
  listFixWeaknesses,
  listNeglectedServices,
  listOpenMissingParts,
  listRedundancyWeaknesses,
  listUnfixedCauses,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { getWorldAtLogStart } from '../initial-world.ts';
import { damageKinds } from '../repairs/damage.ts';
import { hasRepair } from '../repairs/deviation-repairs.ts';
import {
  getRepair,
  isProblemPresent,
  isSameProblem,
  listDamage,
  listFaultProblems,
  type Problem,
  toWeaknessProblem,
} from '../repairs/problems.ts';
import { listHandoverWeaknesses } from '../scoring/handover.ts';
import { listConflicts, matchSteps } from './open-steps.ts';
import { isSandbox, withRepairButton } from './sandbox-repairs.ts';
import type { Trial } from './trial.ts';

/** The most repairs that are tried for one goal. */
const MAX_REPAIRS = 12;

/** How long users can be left down in order to see whether a repair has helped. */
const EFFECT_MS = minutes(10);

/** The weaknesses that can keep a node or a group from starting, even if the trainee did not cause them. */
const BLOCKING: readonly WeaknessId[] = [
  'adapterDisconnected',
  'clockSkew',
  'controllerDown',
  'exchangeRightsMissing',
  'frontEndStopped',
  'kerberosBroken',
  'networkDown',
  'noDnsServer',
  'oldPassword',
  'protocolDisabled',
  'raidDegraded',
  'recoveryMode',
  'rightsMissing',
  'serviceAccountAtRisk',
  'witnessFailed',
  'witnessMissing',
];

const listUncorrectedMistakes = ({ goal }: World) =>
  goal.delegations?.flatMap(({ state, script }) => (state === 'flawed' && script?.mistake) || []) ?? [];

/** Lists the problems whose repair could bring the run forward, in the order in which to try them. */
export function listProblems({ world, session, budget }: Trial): readonly Problem[] {
  budget.spend('weaknessSurvey');
  const mistakes = listUncorrectedMistakes(world);
  const deviations = [...listOpenMissingParts(world), ...mistakes.flatMap((one) => listFixGaps(world, one))]
    .filter(hasRepair)
    .map((deviation): Weakness => ({ weakness: 'planDeviation', subject: '', deviation }));
  const weaknesses = [
    ...deviations,
    ...listHandoverWeaknesses(session),
    ...[...listUnfixedCauses(world), ...mistakes].flatMap((cause) => listFixWeaknesses(world, cause)),
    ...listRedundancyWeaknesses(world),
    ...listWeaknesses(world).filter(({ weakness }) => BLOCKING.includes(weakness)),
  ].map(toWeaknessProblem);
  const faults = listFaultProblems(world);
  const damage = listDamage(
    world,
    damageKinds.filter((kind) => kind !== 'cableMoved'),
  );
  // Most cables are moved for a reason, and in a sandbox, the cabling is the user's choice.
  const steps = matchSteps(session);
  const isPlanned = (port: string) =>
    steps.some(({ command }) => command.type === 'connectCable' && command.from === port);
  const moved = isSandbox(world)
    ? []
    : listDamage(world, ['cableMoved']).filter((one) => !('subject' in one && isPlanned(one.subject)));
  // Users who are down should not wait for a technician if a button brings them back.
  const isUrgent = listNeglectedServices(world).length > 0;
  const conflicts = listConflicts(world, steps);
  return [
    ...(isUrgent ? [...listDamage(world, ['groupStopped']), ...damage, ...faults] : [...faults, ...damage]),
    ...conflicts,
    ...weaknesses,
    ...moved,
  ];
}

/** Carries out a repair, and starts the groups that it has stopped. Nothing is kept unless the problem is gone. */
export const tryRepair = (trial: Trial, problem: Problem, preparedFor?: string): boolean =>
  trial.attempt((copy) => {
    const start = getWorldAtLogStart(copy.session);
    const run = (on: Trial, one: Problem) => {
      const purpose = { kind: 'repair', problem: one } as const;
      const repair = getRepair(on.world, one, start);
      return on.run(isSandbox(on.world) ? withRepairButton(on.world, one, repair) : repair, purpose);
    };
    const listStopped = () => listDamage(copy.world, ['groupStopped']);
    const wasStopped = listStopped();
    if (!run(copy, problem) || copy.steps.length === trial.steps.length) return false;
    for (const group of listStopped().filter((one) => !wasStopped.some((other) => isSameProblem(one, other))))
      copy.attempt((on) => run(on, group) && !isProblemPresent(on.world, group));
    copy.waitForRest('all', (world) => !isProblemPresent(world, problem));
    copy.labelRepairs(trial, preparedFor);
    return !copy.isRunning || !isProblemPresent(copy.world, problem);
  });

type Goal = (trial: Trial) => boolean;

/** A repair's effect can take a moment, such as a node's next attempt to join. */
function isReached(trial: Trial, goal: Goal): boolean {
  return (
    goal(trial) ||
    trial.attempt((copy) => {
      const keepsUsersDown = (world: World) =>
        world.now - trial.world.now > EFFECT_MS && listNeglectedServices(world).length > 0;
      copy.waitForRest('all', (world) => goal(copy) || keepsUsersDown(world));
      return goal(copy);
    })
  );
}

/** Applies the repairs in order, and returns the trial if they reach the goal. */
function replay(from: Trial, problems: readonly Problem[], goal: Goal): Trial | null {
  const trial = from.copy();
  const isApplied = (problem: Problem) =>
    !isProblemPresent(trial.world, problem) || tryRepair(trial, problem);
  return problems.every(isApplied) && isReached(trial, goal) ? trial : null;
}

/**
 * Repairs one problem after another until the goal is reached, and then drops the repairs that it did not need.
 * Returns false, and leaves the trial as it was, if the repairs run out first.
 */
export function repairUntil(trial: Trial, goal: Goal): boolean {
  let latest = trial.copy();
  let applied: readonly Problem[] = [];
  do {
    const untried = listProblems(latest).filter(
      (problem) => applied.filter((one) => isSameProblem(one, problem)).length < 2,
    );
    const repaired = applied.length < MAX_REPAIRS ? untried.find((one) => tryRepair(latest, one)) : undefined;
    if (repaired === undefined) return false;
    applied = [...applied, repaired];
  } while (!isReached(latest, goal) && latest.isRunning);
  if (!goal(latest)) return false;
  for (const problem of applied.toReversed()) {
    const fewer = applied.filter((one) => one !== problem);
    const shorter = replay(trial, fewer, goal);
    if (
      shorter !== null &&
      shorter.steps.length < latest.steps.length &&
      shorter.world.now <= latest.world.now
    )
      [latest, applied] = [shorter, fewer];
  }
  trial.adopt(latest);
  return true;
}
