// Plays a run to its end on a trial: the solution's steps, with repairs wherever they stop working.
import type { Command, CommandType, World } from '#domain';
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
import { needsOnlyTime } from '../pace/automatic-pace.ts';
import { listDamage } from '../repairs/problems.ts';
import { moveQuorumTo, selectQuorum } from '../repairs/quorum-repairs.ts';
import { listHandoverWeaknesses } from '../scoring/handover.ts';
import { adaptCommand } from './adapt-command.ts';
import { listMetObjectives } from './milestones.ts';
import { findDueTime, holdsUp, isStepDone, listOwnNames, type RunStep, resolveStep } from './open-steps.ts';
import type { Obstacle, Purpose } from './plan-types.ts';
import { correctResource, findUnusedQuorumDisk, stopsFailedResource } from './resource-steps.ts';
import { isAtRest } from './rest.ts';
import { finishRollingUpdate, isUpdateCommand } from './rolling-update.ts';
import { hasMisplacedCable } from './step-completion.ts';
import type { Trial } from './trial.ts';
import { repairUntil, tryRepair } from './try-repairs.ts';

/** Commands that must not start while a node is starting or stopping, or while a group is in transition. */
const NEEDS_IDLE_CLUSTER: readonly CommandType[] = [
  'offlineGroup',
  'moveGroup',
  'shutDownComputer',
  'restartComputer',
  'initialiseDisk',
  'formatVolume',
  'drainNode',
  'validateCluster',
];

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

const toPurpose = ({ objective, cause }: RunStep): Purpose => ({
  kind: 'solution',
  objective,
  cause: cause?.id,
});

/** Plays the steps of one route. `solution` is the whole solution, to which they belong. */
class RoutePlayer {
  private readonly trial: Trial;
  private readonly solution: readonly RunStep[];
  private readonly names: ReadonlyMap<string, string>;

  constructor(trial: Trial, solution: readonly RunStep[]) {
    this.trial = trial;
    this.solution = solution;
    this.names = listOwnNames(solution);
  }

  play(route: readonly RunStep[]): void {
    const remaining = [...route];
    const findNext = (world: World) =>
      remaining.find(
        (step, at) =>
          !remaining.slice(0, at).some((earlier) => holdsUp(earlier, step)) &&
          findDueTime(world, step) !== null,
      );
    while (remaining.length > 0) {
      reach(this.trial, (world) => findNext(world) !== undefined || isWrappingUp(world));
      const step = findNext(this.trial.world);
      if (step === undefined || !this.trial.isRunning) return;
      remaining.splice(remaining.indexOf(step), 1);
      this.take(step);
    }
  }

  private toCommand(world: World, step: RunStep): Command {
    return adaptCommand(world, resolveStep(world, step), this.names);
  }

  private take(step: RunStep): void {
    const { trial, solution } = this;
    const purpose = toPurpose(step);
    const updated = solution.flatMap(({ command }) => (command.type === 'installUpdate' ? command.node : []));
    if (updated.length > 0 && isUpdateCommand(step.command)) {
      trial.waitForRest('cluster');
      trial.run(finishRollingUpdate(trial.world, updated), purpose);
      return;
    }
    const isDone = (world: World) =>
      isStepDone(world, step, solution) || stopsFailedResource(world, step.command);
    const isReady = ({ world, session }: Trial) =>
      isDone(world) || session.query(this.toCommand(world, step)).ok;
    // A script's wait is mostly time to think. It matters only while something is in progress.
    if (step.waitMs > 0 && !trial.waitBriefly('work', step.waitMs)) trial.waitBriefly('cluster', step.waitMs);
    if (step.given !== undefined || NEEDS_IDLE_CLUSTER.includes(step.command.type))
      trial.waitForRest('cluster', isDone);
    // The damage that the step repairs can appear a moment after its fault.
    if (step.fault !== undefined && isDone(trial.world))
      trial.attempt((copy) => {
        copy.waitForRest('all', (world) => !isDone(world));
        return !isDone(copy.world);
      });
    if (isDone(trial.world)) return;
    if (!isReady(trial)) this.correctResources(step);
    this.prepare(step);
    const isPrepared =
      isReady(trial) ||
      trial.attempt((copy) => {
        copy.waitForRest('all', () => isReady(copy));
        return isReady(copy) || repairUntil(copy, isReady);
      });
    if (isDone(trial.world)) return;
    const command = this.toCommand(trial.world, step);
    const verdict = trial.query(command);
    if (!trial.isRunning) return;
    if (!isPrepared && !verdict.ok) trial.noteObstacle({ kind: 'rejected', command, verdict });
    else if (step.waitMs > 0 && command.type.startsWith('online')) this.bringOnline(step, command, isDone);
    else trial.give(command, purpose);
  }

  /** The repair before this step may need the script's wait to take effect. */
  private bringOnline(step: RunStep, command: Command, isDone: (world: World) => boolean): void {
    const { trial } = this;
    const purpose = toPurpose(step);
    const works = (copy: Trial) => {
      copy.give(command, purpose);
      copy.waitForRest('cluster', isDone);
      return isDone(copy.world);
    };
    const worksLater = (copy: Trial) => {
      copy.waitForRest('all', isDone, step.waitMs);
      if (isDone(copy.world) || copy.attempt(works)) return true;
      copy.waitUntil(isDone, step.waitMs - copy.waitedMs);
      return isDone(copy.world) || works(copy);
    };
    if (!trial.attempt(works) && !trial.attempt(worksLater)) trial.give(command, purpose);
  }

  /**
   * Corrects the resources that this step and the earlier ones create, because a later step can depend on
   * them.
   */
  private correctResources(step: RunStep): void {
    const { trial, solution } = this;
    for (const earlier of solution.slice(0, solution.indexOf(step) + 1)) {
      const next = this.toCommand(trial.world, earlier);
      for (const command of next.type === 'createResource' ? correctResource(trial.world, next) : []) {
        trial.give(command, { kind: 'prepare', next });
        trial.waitForRest('cluster');
      }
    }
  }

  /** Removes what is in the way of a step: a cable, a dynamic disk, the quorum disk's dependents or a running device. */
  private prepare(step: RunStep): void {
    const { trial } = this;
    const next = resolveStep(trial.world, step);
    const purpose = { kind: 'prepare', next } as const;
    const commands = this.solution.map((one) => resolveStep(trial.world, one));
    if (
      next.type === 'connectCable' &&
      (step.isStrict || hasMisplacedCable(trial.world, next.from, commands))
    )
      trial.give({ type: 'disconnectCable', port: next.from }, purpose);
    if (next.type === 'formatVolume')
      for (const problem of listDamage(trial.world, ['diskDynamic'])) tryRepair(trial, problem);
    const verdict = trial.query(next);
    if (!verdict.ok && verdict.reason === 'quorum.hasDependents' && next.type === 'setQuorum')
      trial.run(selectQuorum(trial.world, next.resource), toPurpose(step));
    if (verdict.ok || verdict.reason !== 'device.stillOn') return;
    trial.waitForRest('cluster');
    trial.give({ type: 'pressPowerButton', device: String(verdict.params['device']) }, purpose);
  }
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

/** Moves the quorum to the solution's disk, if the trainee has created the cluster with another. */
function correctQuorum(trial: Trial, { command: next }: RunStep): void {
  const disk = findUnusedQuorumDisk(trial.world, next);
  if (disk === undefined) return;
  trial.attempt((copy) => {
    copy.waitForRest('cluster');
    copy.run(moveQuorumTo(copy.world, disk), { kind: 'prepare', next });
    return findUnusedQuorumDisk(copy.world, next) === undefined;
  });
}

export function playRoute(trial: Trial, route: readonly RunStep[], solution: readonly RunStep[]): void {
  for (const command of listColleagueFixes(trial))
    if (trial.give(command, { kind: 'solution' }) === 'given') trial.waitForRest('cluster');
  for (const step of solution) correctQuorum(trial, step);
  new RoutePlayer(trial, solution).play(route);
}
