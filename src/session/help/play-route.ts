// Plays a run to its end on a trial: the solution's steps, with repairs wherever they stop working.
import type { Command, World } from '#domain';
import {
  countUsersDown,
  isEnding,
  isObjectiveUnlocked,
  isShift,
  isWrappingUp,
  listColleagueMistakes,
  listNeglectedServices,
  listOpenMissingParts,
  listUndoneObjectiveIds,
  listUnfixedRequiredCauseIds,
  listVisibleMissingParts,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { getGuide, needsDirectory } from '../guides/guides.ts';
import { listDirectoryClients } from '../guides/targets.ts';
import { needsOnlyTime } from '../pace/automatic-pace.ts';
import { listDamage } from '../repairs/problems.ts';
import { listHandoverWeaknesses } from '../scoring/handover.ts';
import { listMetObjectives } from './milestones.ts';
import {
  findDueTime,
  getContext,
  holdsUp,
  isSettled,
  isStepDone,
  listConflicts,
  type RunStep,
  withOwnNames,
} from './open-steps.ts';
import type { Obstacle } from './plan-types.ts';
import { isAtRest } from './rest.ts';
import type { Trial } from './trial.ts';
import { repairUntil, tryRepair } from './try-repairs.ts';

/** The waits before a run counts as stuck. Some caches and retries take this long, and show no progress. */
const PAUSES_MS = [minutes(2), minutes(14)];
/** The most faults to sit out without meeting an objective. An intermittent fault can return forever. */
const MAX_FAULTS = 8;

/** Returns the time of the next planned fault, colleague's action or maintenance job, or of a fault's end. */
const findNextPlannedTime = ({ queue }: World): number | undefined =>
  queue.find(
    ({ to, event }) =>
      to === 'colleagues' || to === 'goexchange' || (to === 'faults' && event.type !== 'VISIT'),
  )?.at;

const awaitsMaintenance = (world: World): boolean =>
  world.queue.some(({ to }) => to === 'goexchange') &&
  listOpenMissingParts(world).some(({ code }) => code === 'notMaintained');

const isWaitingEnough = (world: World): boolean =>
  (needsOnlyTime(world) || awaitsMaintenance(world)) &&
  listNeglectedServices(world).length === 0 &&
  (findNextPlannedTime(world) !== undefined || isShift(world.goal) || isEnding(world));

/** Returns what the first open objective lacks. */
export function describeUnmet(world: World): Obstacle {
  const objective = world.goal.objectives.find(
    (one) => one.metAt === null && isObjectiveUnlocked(world, one),
  );
  if (objective === undefined) return { kind: 'usersDown' };
  return { kind: 'unmet', objective: objective.id, part: listVisibleMissingParts(world, objective)[0] };
}

/** Waits and repairs until the condition holds. Returns false if the run is stuck or has ended. */
function reach(trial: Trial, isThere: (world: World) => boolean): boolean {
  const countMet = (world: World) => listMetObjectives(world).length;
  let [met, pauses, faults] = [countMet(trial.world), 0, 0];
  const hasProgressed = (world: World) =>
    isThere(world) || countMet(world) > met || world.goal.outcome === 'won';
  while (trial.isRunning && !isThere(trial.world)) {
    if (countMet(trial.world) > met) [met, pauses, faults] = [countMet(trial.world), 0, 0];
    trial.waitForRest('all', (world) => hasProgressed(world) || listNeglectedServices(world).length > 0);
    if (hasProgressed(trial.world) || !trial.isRunning) continue;
    const isEnough = ({ world }: Trial) => hasProgressed(world) || isWaitingEnough(world);
    if (!isEnough(trial) && repairUntil(trial, isEnough)) continue;
    const plannedAt = findNextPlannedTime(trial.world) ?? Infinity;
    const pauseMs = PAUSES_MS[pauses];
    if (isWaitingEnough(trial.world) && (faults++ < MAX_FAULTS || isShift(trial.world.goal)))
      trial.waitUntil((world) => hasProgressed(world) || world.now >= plannedAt);
    else if (!isAtRest(trial.world, 'all') && faults++ < MAX_FAULTS) trial.waitForRest('all', hasProgressed);
    else if (pauseMs !== undefined) {
      pauses += 1;
      trial.waitUntil(hasProgressed, pauseMs);
    } else {
      trial.noteObstacle(describeUnmet(trial.world));
      if (plannedAt === Infinity || faults++ >= MAX_FAULTS) return false;
      trial.waitUntil(hasProgressed, plannedAt - trial.world.now);
    }
  }
  return isThere(trial.world);
}

/** Gives a command that can fail until an earlier repair has taken effect, which takes at most `waitMs`. */
function giveUntilDone(
  trial: Trial,
  give: (on: Trial) => void,
  isDone: (world: World) => boolean,
  waitMs: number,
) {
  const works = (copy: Trial) => {
    give(copy);
    copy.waitForRest('cluster', isDone);
    return isDone(copy.world);
  };
  const worksLater = (copy: Trial) => {
    copy.waitForRest('all', isDone, waitMs);
    if (isDone(copy.world) || copy.attempt(works)) return true;
    copy.waitUntil(isDone, waitMs - copy.waitedMs);
    return isDone(copy.world) || works(copy);
  };
  if (!trial.attempt(works) && !trial.attempt(worksLater)) give(trial);
}

/** Removes what is in the way of a step: what the trainee has built in its place, damage or a running device. */
function prepare(trial: Trial, step: RunStep, solution: readonly RunStep[]): void {
  const damage = listDamage(trial.world, getGuide(step.command).needsRepairOf ?? []);
  for (const problem of [...listConflicts(trial.world, [step], solution), ...damage])
    tryRepair(trial, problem, step.objective);
  const findRunningDevice = () => {
    const verdict = trial.query(withOwnNames(trial.world, step, solution));
    return !verdict.ok && verdict.reason === 'device.stillOn' ? String(verdict.params['device']) : null;
  };
  // The device may be shutting down already, and another press would then turn it on again.
  if (findRunningDevice() !== null) trial.waitForRest('cluster');
  const device = findRunningDevice();
  if (device !== null)
    trial.give({ type: 'pressPowerButton', device }, { ...toPurpose(step), isPreparation: true });
}

const toPurpose = ({ objective, cause, givenSeq }: RunStep) => ({
  kind: 'solution' as const,
  objective,
  cause: cause?.id,
  givenSeq,
});

/** Takes one step as its guide says. `solution` is the whole solution, to which it belongs. */
function takeStep(trial: Trial, step: RunStep, solution: readonly RunStep[]): void {
  const guide = getGuide(step.command);
  const toCommand = (world: World) => {
    const command = withOwnNames(world, step, solution);
    return guide.adapt?.(world, command) ?? command;
  };
  const isDone = (world: World) => isStepDone(world, step, solution);
  const hasConsole = (world: World) =>
    !needsDirectory(step.command) || listDirectoryClients(world).length > 0;
  const isReady = ({ world, session }: Trial) =>
    isDone(world) || (session.query(toCommand(world)).ok && hasConsole(world));
  // A script's wait is mostly time to think. It matters only while something is in progress.
  if (step.waitMs > 0 && !trial.waitBriefly('work', step.waitMs)) trial.waitBriefly('cluster', step.waitMs);
  if (step.given !== undefined || guide.needsIdleCluster) trial.waitForRest('cluster', isDone);
  // The damage that the step repairs can appear a moment after its fault.
  if (step.fault !== undefined && isDone(trial.world))
    trial.attempt((copy) => {
      copy.waitForRest('all', (world) => !isDone(world));
      return !isDone(copy.world);
    });
  if (isDone(trial.world) || (step.given !== undefined && isSettled(trial.world, step))) return;
  const { world } = trial;
  const procedure = guide.perform?.(world, toCommand(world), getContext(world, step, solution));
  if (procedure) return void trial.run(procedure, toPurpose(step));
  prepare(trial, step, solution);
  const isPrepared =
    isReady(trial) ||
    trial.attempt((copy) => {
      copy.waitForRest('all', () => isReady(copy));
      return isReady(copy) || repairUntil(copy, isReady);
    });
  if (isDone(trial.world) || !trial.isRunning) return;
  const command = toCommand(trial.world);
  const verdict = trial.query(command);
  const give = (on: Trial) => on.give(command, toPurpose(step));
  if (!isPrepared && !verdict.ok) trial.noteObstacle({ kind: 'rejected', command, verdict });
  else if (step.waitMs > 0 && guide.effect === 'retry') giveUntilDone(trial, give, isDone, step.waitMs);
  else give(trial);
}

/** Counts what would cost the trainee the gold medal, or the level, if the run closed now. */
const countOpenWork = ({ world, session }: Trial): number =>
  Math.sign(countUsersDown(world)) +
  listUndoneObjectiveIds(world).length +
  listUnfixedRequiredCauseIds(world).length +
  listHandoverWeaknesses(session).length;

/** Finishes the remaining work as far as possible, and closes the run. Returns how much of it is left. */
export function finishRun(trial: Trial): number {
  if (!reach(trial, isWrappingUp)) return 0;
  trial.waitForRest('all', () => countOpenWork(trial) === 0);
  let open = countOpenWork(trial);
  const isLess = (copy: Trial) => countOpenWork(copy) < open;
  const waitsItOut = (copy: Trial) => {
    copy.waitUntil(() => isLess(copy), PAUSES_MS.at(-1));
    return isLess(copy) || repairUntil(copy, isLess);
  };
  while (open > 0 && trial.isRunning && (repairUntil(trial, isLess) || trial.attempt(waitsItOut)))
    open = countOpenWork(trial);
  trial.give({ type: 'closeIncident' }, { kind: 'close' });
  return open;
}

/** Lists the steps with which a custom level corrects its colleague's mistake. */
function listColleagueFixes({ world, session }: Trial): readonly Command[] {
  const open = listColleagueMistakes(world).find(({ isCorrected }) => !isCorrected);
  const fix = session.level.colleagueFixes?.find(
    ({ objective, mistake }) => objective === open?.objective && mistake === open.mistake,
  );
  return fix?.script.map(({ command }) => command) ?? [];
}

export function playRoute(trial: Trial, route: readonly RunStep[], solution: readonly RunStep[]): void {
  for (const command of listColleagueFixes(trial))
    if (trial.give(command, { kind: 'solution' }) === 'given') trial.waitForRest('cluster');
  const remaining = [...route];
  const findNext = (world: World) =>
    remaining.find(
      (step, at) =>
        !remaining.slice(0, at).some((earlier) => holdsUp(earlier, step)) &&
        findDueTime(world, step) !== null,
    );
  while (remaining.length > 0) {
    reach(trial, (world) => findNext(world) !== undefined || isWrappingUp(world));
    const step = findNext(trial.world);
    if (step === undefined || !trial.isRunning) return;
    remaining.splice(remaining.indexOf(step), 1);
    takeStep(trial, step, solution);
  }
}
