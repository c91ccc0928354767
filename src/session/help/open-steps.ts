// Works out which steps of the reference solution a run still needs.
import type { Command, World } from '#domain';
import {
  findAccountByName,
  findDelegation,
  findGroupByName,
  findResourceByName,
  listUnfixedCauses,
} from '#domain/selectors';
import { listOwnCommands } from '../counterfactual/suspect-actions.ts';
import type { StepContext } from '../guides/guide.ts';
import { getGuide, hasSameValues, haveSameObject, isEquivalent, isSameAction } from '../guides/guides.ts';
import type { Problem } from '../repairs/problems.ts';
import { findStoreTarget } from '../repairs/restore-service.ts';
import { resolvePlaceholders } from '../script-placeholders.ts';
import type { Session } from '../session-types.ts';
import { findMetTime, findOccurrenceTime } from './milestones.ts';
import { type SolutionStep, traceSolution } from './solution-trace.ts';

/** A solution step in one run. */
export interface RunStep extends SolutionStep {
  /** The trainee's command for this step, if they have issued one. */
  readonly given?: Command | undefined;
  readonly givenSeq?: number;
  /** Set if a cable must use the solution's own ports, although others usually serve as well. */
  readonly isStrict?: true;
}

export const resolveStep = (world: World, { command, fault }: SolutionStep): Command =>
  resolvePlaceholders(world, command, fault);

/** Returns the time since which a step has been possible, or null if it still waits for an objective or a fault. */
export function findDueTime(world: World, { untilObjective, untilFault, fault, cause }: SolutionStep) {
  const faults = [untilFault && `fault:${untilFault}`, fault, cause?.fault].filter((id) => id !== undefined);
  const times = [
    untilObjective === null ? 0 : findMetTime(world, untilObjective),
    ...faults.map((id) => findOccurrenceTime(world, id)),
  ];
  return times.every((time) => time !== null) ? Math.max(...times) : null;
}

/** Lists the trainee's commands. A request to a colleague stands for the colleague's commands. */
function listCommands(
  session: Session,
): { readonly at: number; readonly seq: number; readonly command: Command }[] {
  const { world } = session.frame();
  return listOwnCommands(session).flatMap(({ at, seq, command }) => {
    const script = command.type === 'askColleague' ? findDelegation(world, command.objective)?.script : null;
    return (
      script?.steps.map((step) => ({ at, seq, command: step.command as Command })) ?? { at, seq, command }
    );
  });
}

/** Pairs each step with the first of the trainee's commands that has its values, or else can be meant as it. */
export function matchSteps(session: Session): readonly RunStep[] {
  const { world } = session.frame();
  const unused = listCommands(session);
  const isCase = world.goal.incident !== undefined;
  let since = 0;
  return traceSolution(session.level, session.seed).steps.map((step) => {
    // A lab's steps follow one another. In a case, each cause can be fixed as soon as it has occurred.
    const due = findDueTime(world, isCase ? { ...step, untilObjective: null } : step) ?? Infinity;
    since = isCase ? due : Math.max(since, due);
    const command = resolveStep(world, step);
    const meant = unused.filter((one) => one.at >= since && isSameAction(command, one.command));
    const deed = meant.find((one) => isEquivalent(command, one.command)) ?? meant[0];
    if (deed !== undefined) unused.splice(unused.indexOf(deed), 1);
    return deed === undefined ? step : { ...step, given: deed.command, givenSeq: deed.seq };
  });
}

/** `steps` is the whole solution, in which a strict step has a copy. */
export function getContext(world: World, step: RunStep, steps: readonly RunStep[]): StepContext {
  const solution = steps.map((one) => resolveStep(world, one));
  const index = steps.findIndex(({ command }) => command === step.command);
  return { solution, before: solution.slice(0, index + 1), isStrict: step.isStrict === true };
}

/** Whether the world shows a step's result. */
export const isStepDone = (world: World, step: RunStep, steps: readonly RunStep[]): boolean =>
  step.expects !== undefined &&
  step.expects ===
    getGuide(step.command).isDone?.(world, resolveStep(world, step), getContext(world, step, steps));

/** The fields that refer to an existing group, resource, account or store. */
const REFERENCES = ['group', 'resource', 'dependsOn', 'account', 'store', 'toStore'];

/** Returns a step's command with the names that the trainee has given to what the solution creates. */
export function withOwnNames(world: World, step: RunStep, steps: readonly RunStep[]): Command {
  const exists = (name: string) =>
    [findStoreTarget, findGroupByName, findResourceByName, findAccountByName].some((find) =>
      find(world, name),
    );
  const rename = (name: string): string => {
    const own = steps.flatMap(({ command, given }) => {
      const field = getGuide(command).names;
      return field && given && command[field] === name ? given[field] : [];
    });
    return own.find((one) => exists(one) && !exists(name)) ?? name;
  };
  const fields = Object.entries(resolveStep(world, step)).map(([key, value]) => {
    if (!REFERENCES.includes(key)) return [key, value];
    return [key, Array.isArray(value) ? value.map(rename) : rename(String(value))];
  });
  return Object.fromEntries(fields);
}

/** Lists what the trainee has built in place of these steps. */
export const listConflicts = (world: World, steps: readonly RunStep[], all = steps): readonly Problem[] =>
  steps.flatMap((one): readonly Problem[] => {
    const { findConflict } = getGuide(one.command);
    const step = findConflict && withOwnNames(world, one, all);
    const found = step && findConflict?.(world, step, getContext(world, one, all));
    if (!found) return [];
    const { repair: _, ...conflict } = found;
    return [{ kind: 'conflict', ...conflict, step }];
  });

/** A lab has left behind the steps before the latest objective that its solution waits for. */
function findStageStart(world: World, steps: readonly RunStep[]): number {
  const latest = steps.findLast(
    ({ untilObjective: id }) => id !== null && findMetTime(world, id) !== null,
  )?.untilObjective;
  const isCase = world.goal.incident !== undefined;
  return isCase || latest === undefined ? 0 : steps.findIndex((one) => one.untilObjective === latest);
}

/** Whether the cause that a step helps to fix is gone. */
export const isSettled = (world: World, { cause }: RunStep): boolean =>
  cause !== undefined &&
  cause.fixed.length > 0 &&
  listUnfixedCauses(world).every(({ id }) => id !== cause.id);

/** Lists the steps that the trainee has neither done nor made unnecessary. */
function listOpenSteps(world: World, due: readonly RunStep[], all: readonly RunStep[]): readonly RunStep[] {
  const hasOwnFix = (step: RunStep) => !all.some(({ cause, given }) => cause?.id === step.cause?.id && given);
  const isDone = (step: RunStep): boolean =>
    step.expects === undefined ? step.given !== undefined : isStepDone(world, step, all);
  // A solution can turn something off and on again, so a later step on the same object replaces an earlier one.
  const isReplaced = (step: RunStep, later: readonly RunStep[]): boolean => {
    const isOnObject = (one: RunStep) => haveSameObject(resolveStep(world, one), resolveStep(world, step));
    const firstOpen = later.findIndex((one) => !isOnObject(one) && !isDone(one));
    const reached = later.slice(0, firstOpen < 0 ? undefined : firstOpen);
    return (
      later.some((one) => step.given && one.given && isOnObject(one)) ||
      reached.some((one, at) => isOnObject(one) && reached.slice(0, at).some((other) => !isOnObject(other)))
    );
  };
  return due.filter((step, index) => {
    if (getGuide(step.command).perform?.(world, step.command, getContext(world, step, all))) return true;
    if (isSettled(world, step) && (step.given !== undefined || hasOwnFix(step))) return false;
    return step.expects === undefined ? step.given === undefined : !isReplaced(step, due.slice(index + 1));
  });
}

/** A lab's steps are due up to the first that waits for something. In a case, each cause has its own order. */
function listDueSteps(world: World, stage: readonly RunStep[]): readonly RunStep[] {
  const waiting = stage.filter((step) => findDueTime(world, step) === null);
  const isHeldUp = (step: RunStep) =>
    waiting.some((one) => stage.indexOf(one) <= stage.indexOf(step) && holdsUp(one, step));
  return stage.filter((step) => !isHeldUp(step));
}

/** Whether a step must come before a later one. A step for one cause does not hold up those for another. */
export const holdsUp = ({ cause }: SolutionStep, later: SolutionStep): boolean =>
  cause === undefined || cause.id === later.cause?.id;

/**
 * Lists the ways to go on with the solution, the likeliest first:
 *
 * 1. Trust that the trainee's commands did what the solution's do.
 * 2. Also make up for earlier stages, and repeat the commands that had other values.
 * 3. Repeat everything from the first doubtful step.
 * 4. Repeat the stage, except for the causes that are fixed.
 * 5. Repeat the stage as if nothing had been done, because a later objective can need a step for a fixed cause.
 */
export function listRoutes(world: World, steps: readonly RunStep[]): readonly (readonly RunStep[])[] {
  const stage = steps.slice(findStageStart(world, steps));
  const due = [...steps.filter((step) => !stage.includes(step)), ...listDueSteps(world, stage)];
  const isDone = (step: RunStep) => due.includes(step) && isStepDone(world, step, steps);
  const hasOtherValues = (step: RunStep) => !hasSameValues(resolveStep(world, step), step.given);
  const open = listOpenSteps(world, due, steps);
  const isOpen = (step: RunStep) => !due.includes(step) || open.includes(step);
  const corrected = steps.flatMap((step): readonly RunStep[] => {
    if (step.given === undefined || !hasOtherValues(step)) return isOpen(step) ? [step] : [];
    return [{ ...step, isStrict: true }];
  });
  const unsettled = stage.filter(
    (step) => !due.includes(step) || open.includes(step) || !isSettled(world, step),
  );
  const routes = [
    dropWhile(stage.filter(isOpen), isDone),
    dropWhile(corrected, isDone),
    dropWhile(unsettled, (step) => (step.expects === undefined ? !hasOtherValues(step) : isDone(step))),
    dropWhile(unsettled, isDone),
    unsettled.length < stage.length && dropWhile(stage, isDone).map(({ given: _, ...step }) => step),
  ].filter((route) => route !== false);
  const toKey = (route: readonly RunStep[]) => route.map((step) => steps.indexOf(step)).join();
  return [...new Map(routes.map((route) => [toKey(route), route])).values()];
}

function dropWhile<T>(list: readonly T[], matches: (item: T) => boolean): readonly T[] {
  const index = list.findIndex((item) => !matches(item));
  return index < 0 ? [] : list.slice(index);
}
