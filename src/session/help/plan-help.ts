import { medalMargins, type World } from '#domain';
import {
  countAllAffectedUsers,
  isColleagueWorking,
  isObjectiveUnlocked,
  isShift,
  lostUserMs,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { WorkBudget } from '../counterfactual/work-budget.ts';
import { EngineError } from '../engine-error.ts';
import { getTimeLimit } from '../pace/automatic-pace.ts';
import { isProblemPresent, isSameProblem, listDamage, type Problem } from '../repairs/problems.ts';
import { allowsUndo } from '../restrictions.ts';
import type { Session } from '../session-types.ts';
import { listRemainingSteps, serves } from './follow-plan.ts';
import { findDelayEnd, isOpen } from './gate.ts';
import { listMetObjectives } from './milestones.ts';
import { findDueTime, listRoutes, matchSteps, type RunStep } from './open-steps.ts';
import type { HelpPlan, Obstacle, Retreat } from './plan-types.ts';
import { describeUnmet, finishRun, playRoute } from './play-route.ts';
import { isAtRest } from './rest.ts';
import { findFirstMatch, forkAt, listReturnPoints } from './return-points.ts';
import { isSandbox } from './sandbox-repairs.ts';
import { Trial } from './trial.ts';
import { listProblems, tryRepair } from './try-repairs.ts';

/** The work that one trial may take, and that the search for an undo may take in total, in simulation steps. */
const TRIAL_STEPS = 2_500;
const UNDO_STEPS = 10_000;
/** Undoing more actions than this, back to the first one, is the same as starting again. */
const MAX_SHORT_UNDO = 4;

/** The longest that a client or a server waits before it tries again, which nothing on the screen shows. */
const RETRY_MS = minutes(20);

export interface HelpOptions {
  /** Whether the trainee can undo actions. By default, they can unless the level or the run forbids it. */
  readonly canUndo?: boolean;
  /** The sequence numbers of the commands that came from the same button press as their predecessor. */
  readonly joined?: readonly number[];
  /** The open objective that the trainee has asked about. Its steps come first if they can (H7). */
  readonly focus?: string | null;
  /** An earlier plan for this run. Its remaining steps are kept if they still work. */
  readonly previous?: HelpPlan | null;
}

/** A trial that has been played to its end. `open` counts the work that it left unfinished. */
interface Outcome {
  readonly trial: Trial;
  readonly isWon: boolean;
  readonly open: number;
}

const isPerfect = ({ isWon, open }: Outcome): boolean => isWon && open === 0;

function isNoWorse(one: Outcome, other: Outcome): boolean {
  if (!one.isWon || !other.isWon) return one.isWon;
  const extraDowntime = lostUserMs(one.trial.world) - lostUserMs(other.trial.world);
  return one.open <= other.open && (extraDowntime || one.trial.steps.length - other.trial.steps.length) <= 0;
}

const countRepairs = ({ trial }: Outcome): number =>
  trial.steps.filter(({ purpose }) => purpose.kind === 'repair').length;

/** Leaving out steps saves nothing if repairs must take their place. */
const isShortcut = (shorter: Outcome, whole: Outcome): boolean =>
  isNoWorse(shorter, whole) && (!whole.isWon || countRepairs(shorter) <= countRepairs(whole));

class Search {
  /** The work that all trials so far have taken. */
  spent = 0;

  /** Plays a trial to the end of the run. A trial that exceeds its budget, that the engine fails in or that `begin` gives up is lost. */
  play(session: Session, begin: (trial: Trial) => unknown): Outcome {
    const budget = new WorkBudget(TRIAL_STEPS);
    const trial = Trial.start(session, budget);
    let open: number | null = null;
    try {
      open = budget.attempt(() => (begin(trial) === false ? 0 : finishRun(trial)));
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
    }
    this.spent += TRIAL_STEPS - budget.remaining;
    return { trial, isWon: trial.world.goal.outcome === 'won', open: open ?? 0 };
  }

  /** What is shutting down can be started again only after it has stopped. */
  private playAfterRest(
    session: Session,
    route: readonly RunStep[],
    solution: readonly RunStep[],
  ): Outcome | null {
    if (isAtRest(session.frame().world, 'cluster')) return null;
    const outcome = this.play(session, (trial) => {
      trial.waitForRest('cluster');
      const startOne = () =>
        listDamage(trial.world, ['deviceOff', 'nodeStopped']).some((one) => tryRepair(trial, one));
      while (trial.isRunning && startOne());
      if (trial.steps.length === 0) return false;
      return playRoute(trial, route, solution);
    });
    return outcome.isWon ? outcome : null;
  }

  /** The trainee may have met an objective in another way, which makes the solution's steps for it needless. */
  private playWithoutMetSteps(
    session: Session,
    route: readonly RunStep[],
    solution: readonly RunStep[],
  ): Outcome | null {
    const met = listMetObjectives(session.frame().world);
    const needed = route.filter(
      ({ objective = '', cause }) => cause !== undefined || !met.includes(objective),
    );
    if (needed.length === route.length) return null;
    return this.play(session, (trial) => playRoute(trial, needed, solution));
  }

  /** Begins with the work for one objective or, if that fails, with the work for all open ones. */
  completeFrom(session: Session, focus: string): Outcome | null {
    const { world } = session.frame();
    const solution = matchSteps(session);
    const [route = []] = listRoutes(world, solution);
    const open = world.goal.objectives
      .filter((one) => one.metAt === null && isObjectiveUnlocked(world, one))
      .map(({ id }) => id);
    for (const ids of [[focus], open]) {
      const first = route.filter(
        (step) => ids.includes(step.objective ?? '') && findDueTime(world, step) !== null,
      );
      const isServed = ({ steps: [step] }: Trial) =>
        step !== undefined && ids.some((id) => serves(step.purpose, id));
      const outcome = this.play(session, (trial) => {
        const repair = (problem: Problem) =>
          trial.attempt((copy) => tryRepair(copy, problem) && isServed(copy));
        return (
          (first.length > 0 || listProblems(trial).some(repair)) &&
          playRoute(trial, [...new Set([...first, ...route])], solution)
        );
      });
      if (isPerfect(outcome)) return outcome;
    }
    return null;
  }

  /** Returns the best way to the end, or the first attempt if none gets there. */
  complete(session: Session, isEnough = isPerfect, isEager = isEnough === isPerfect): Outcome {
    const solution = matchSteps(session);
    const outcomes: Outcome[] = [];
    for (const route of listRoutes(session.frame().world, solution)) {
      const playWith = (first: readonly Problem[]) =>
        this.play(session, (trial) => {
          for (const problem of first) if (isProblemPresent(trial.world, problem)) tryRepair(trial, problem);
          playRoute(trial, route, solution);
        });
      const whole = playWith([]);
      const shorter = isEnough === isPerfect ? this.playWithoutMetSteps(session, route, solution) : null;
      const plain = shorter !== null && isShortcut(shorter, whole) ? shorter : whole;
      // What is broken now should be repaired now, unless that only adds steps.
      const early =
        isEager || (isEnough === isPerfect && !plain.isWon) ? listPostponedRepairs(session, plain) : [];
      const eager = early.length > 0 ? playWith(early) : plain;
      const better = isNoWorse(eager, plain) ? eager : plain;
      const outcome = better.isWon ? better : (this.playAfterRest(session, route, solution) ?? better);
      if (isEnough(outcome)) return outcome;
      outcomes.push(outcome);
    }
    const [first] = outcomes as [Outcome];
    return outcomes.filter(({ isWon }) => isWon).toSorted((a, b) => a.open - b.open)[0] ?? first;
  }
}

/** Lists a trial's repairs if it has postponed one that is needed now or, if it failed, all present problems. */
function listPostponedRepairs(session: Session, { trial, isWon }: Outcome): readonly Problem[] {
  if (!isWon) return listProblems(Trial.start(session, new WorkBudget()));
  const listRepairs = (steps: Trial['steps']) =>
    steps.flatMap(({ purpose }) => (purpose.kind === 'repair' ? purpose.problem : []));
  const first = trial.steps.findIndex(({ purpose, waitedMs }) => purpose.kind !== 'repair' || waitedMs > 0);
  const [leading, all] = [
    listRepairs(trial.steps.slice(0, first < 0 ? undefined : first)),
    listRepairs(trial.steps),
  ];
  const isPostponed = (problem: Problem) =>
    isProblemPresent(session.frame().world, problem) && !leading.some((one) => isSameProblem(one, problem));
  return all.some(isPostponed) ? all : [];
}

/** A step that was rejected only because time had run out is not the obstacle. */
function findObstacle({ obstacle, world }: Trial): Obstacle {
  if (obstacle !== null) return obstacle;
  const isLate = world.goal.outcome === 'lost' && !isShift(world.goal) && world.goal.wrapUpFrom === null;
  return isLate ? { kind: 'timeLimit' } : describeUnmet(world);
}

/** Returns a trial that completes the run with the fewest repairs, or null if Help finds none. */
export function completeRun(session: Session, isAnyEnough: boolean): Trial | null {
  const { trial, isWon } = new Search().complete(
    session,
    isAnyEnough ? ({ isWon }) => isWon : isPerfect,
    false,
  );
  return isWon ? trial : null;
}

function findRetreat(session: Session, obstacle: Obstacle, joined: readonly number[]): Retreat {
  const points = listReturnPoints(session).filter(({ undone: [first] }) => !joined.includes(first?.seq ?? 0));
  const search = new Search();
  const to = findFirstMatch(
    points,
    (point) =>
      search.spent < UNDO_STEPS && search.complete(forkAt(session, point), ({ isWon }) => isWon).isWon,
  );
  const isRestart =
    to === undefined || (to.undone.length > MAX_SHORT_UNDO && to.undone[0] === points.at(-1)?.undone[0]);
  return isRestart ? { kind: 'restart', obstacle } : { kind: 'undo', to, obstacle };
}

export const isUndoAllowed = (session: Session): boolean =>
  allowsUndo(session.frame().world) && session.level.isTest !== true;

/** Plays what is left of an earlier plan. Returns null unless that still finishes all work without a new step. */
function recheck(session: Session, previous: HelpPlan): Outcome | null {
  const steps = listRemainingSteps(session, previous);
  if (steps === null || previous.retreat !== null) return null;
  const outcome = new Search().play(session, (trial) => {
    for (const step of steps.filter(({ purpose }) => purpose.kind !== 'close')) {
      const since = trial.world.now - trial.waitedMs;
      const isDue = (world: World) => isOpen(world, step, step.command, since);
      trial.waitUntil((world) => findDelayEnd(world, step, since) !== null, step.waitedMs);
      trial.waitUntil(isDue, (findDelayEnd(trial.world, step, since) ?? 0) - trial.world.now);
      trial.waitUntil(isDue, step.waitedMs);
      trial.give(step.command, step.purpose);
    }
  });
  const isSame = outcome.trial.steps.every(
    (one, index) => one.command === steps[index]?.command || one.purpose.kind === 'close',
  );
  return isPerfect(outcome) && isSame ? outcome : null;
}

const isServing = (world: World): boolean => countAllAffectedUsers(world) === 0;

/** A sandbox has no finish, so its plan repairs whatever is wrong, beginning with what restores service. */
function repairEverything(session: Session): Trial {
  const budget = new WorkBudget(TRIAL_STEPS);
  const trial = Trial.start(session, budget);
  const repaired: Problem[] = [];
  budget.attempt(() => {
    for (;;) {
      if (!isServing(trial.world)) trial.waitForRest('cluster');
      const untried = listProblems(trial).filter(
        (one) => !repaired.some((other) => isSameProblem(one, other)),
      );
      const problem = untried.find((one) => tryRepair(trial, one));
      if (problem === undefined) break;
      repaired.push(problem);
    }
    trial.attempt((copy) => {
      copy.waitUntil(isServing, RETRY_MS);
      return isServing(copy.world);
    });
  });
  return trial;
}

const getSlack = (world: World): number =>
  isSandbox(world) || isShift(world.goal) ? Infinity : getTimeLimit(world) - world.now;

/** Finds a way to complete a lab or case, by playing it on copies of the run. The session does not change. */
export function planHelp(
  session: Session,
  { canUndo = true, joined = [], focus = null, previous = null }: HelpOptions = {},
): HelpPlan {
  const { world } = session.frame();
  const origin = {
    now: world.now,
    logLength: session.log().length,
    takenBack: session.takenBack(),
    eventCount: world.events.length,
  };
  const toPlan = (trial: Trial): HelpPlan => ({
    origin,
    retreat: null,
    steps: trial.steps,
    lastWaitMs: trial.waitedMs,
    slackMs: getSlack(trial.world),
  });
  // The plan depends on how well the colleague does their work, so it expires as soon as they have finished.
  if (isColleagueWorking(world))
    return { origin, retreat: null, steps: [], lastWaitMs: -Infinity, slackMs: 0 };
  if (isSandbox(world)) return toPlan(repairEverything(session));
  const usual = (previous && recheck(session, previous)) ?? new Search().complete(session);
  const [next] = usual.trial.steps;
  const isElsewhere = focus !== null && usual.isWon && next !== undefined && !serves(next.purpose, focus);
  const focused = isElsewhere ? new Search().completeFrom(session, focus) : null;
  const { trial, isWon } =
    focused &&
    lostUserMs(focused.trial.world) <= lostUserMs(usual.trial.world) + medalMargins.graceUserMs.gold
      ? focused
      : usual;
  if (isWon) return toPlan(trial);
  const obstacle = findObstacle(trial);
  const isUndoable = canUndo && isUndoAllowed(session);
  const retreat: Retreat = isUndoable
    ? findRetreat(session, obstacle, joined)
    : { kind: 'restart', obstacle };
  return { origin, retreat, steps: [], lastWaitMs: 0, slackMs: Infinity };
}
