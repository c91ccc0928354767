import type { Command, FaultId, IncidentCause, World } from '#domain';
import {
  isIncidentCommand,
  isObjectiveUnlocked,
  listRedundancyWeaknesses,
  listUnfixedCauses,
  rows,
} from '#domain/selectors';
import type { CompiledLevel, CompiledScriptStep } from '#levels';
import { getGuide } from '../guides/guides.ts';
import { canStartLevel, getInitialWorld } from '../initial-world.ts';
import { memoizeByLevelAndSeed } from '../memoize.ts';
import { worldToScriptTarget } from '../play-script.ts';
import { findLatestFault, hasUnresolvedPlaceholders } from '../script-placeholders.ts';
import { runScriptOnTarget } from '../script-runner.ts';
import { findMetTime, listChangedObjectives } from './milestones.ts';

/** A step of the reference solution, with what playing the solution shows about its purpose. */
export interface SolutionStep extends CompiledScriptStep {
  /** The fault that the step responds to, and to which its placeholders refer. */
  readonly fault?: FaultId | undefined;
  /** The latest fault before the step in the solution's own run. */
  readonly follows?: FaultId | undefined;
  /** The objective that the step serves. */
  readonly objective?: string | undefined;
  /** The cause of a case that the step helps to fix. */
  readonly cause?: IncidentCause | undefined;
  /**
   * What the guide's `isDone` returns once the step is done. It is false for a press that turns a device off, and undefined
   * if the world does not show the step's result.
   */
  readonly expects: boolean | undefined;
}

/** The world just before a step, and the step's command without placeholders. */
interface Moment {
  readonly world: World;
  readonly command: Command;
}

const isUnfixed = (world: World, { id }: IncidentCause): boolean =>
  listUnfixedCauses(world).some((one) => one.id === id);

/**
 * Returns the cause that is fixed first after a step. A step that belongs to a variant chooses among that
 * variant's causes. Any other step is routine work unless the fix follows before the script waits for an event.
 */
function findCause(script: readonly CompiledScriptStep[], worlds: readonly World[], index: number) {
  const [step, before] = [script[index], worlds[index]];
  if (step === undefined || before === undefined) return undefined;
  const causes = (before.goal.incident?.causes ?? []).filter(
    (one) => one.occurredAt !== null && (step.for === undefined || one.for === step.for),
  );
  const gate = script.findIndex((one, at) => at > index && (one.untilFault ?? one.untilObjective) !== null);
  const later = worlds.slice(index + 1, step.for === undefined && gate >= 0 ? gate + 1 : undefined);
  const open = causes.filter((cause) => isUnfixed(before, cause));
  const [fixed] = later.flatMap((world) => open.filter((cause) => !isUnfixed(world, cause)));
  return fixed ?? (step.for === undefined ? undefined : causes.at(-1));
}

/**
 * Lists the objective of each step: one whose lack has changed by the next step, or else one for which no later step
 * accounts, or else the open one that the solution meets first.
 */
function listObjectives(worlds: readonly World[]): readonly (string | undefined)[] {
  const end = worlds.at(-1) as World;
  const later: (string | undefined)[] = [];
  for (const [index, world] of [...worlds.slice(0, -1).entries()].toReversed()) {
    const next = worlds[index + 1] as World;
    const unmet = world.goal.objectives
      .filter(({ metAt }) => metAt === null)
      .toSorted((a, b) => (findMetTime(end, a.id) ?? 0) - (findMetTime(end, b.id) ?? 0));
    const open = unmet.filter((one) => isObjectiveUnlocked(world, one)).map(({ id }) => id);
    const [changed, lacking] = [next, end].map((one) => listChangedObjectives(world, one));
    // A lab can begin with a cable for the redundancy that it checks later.
    const isCabled =
      world.goal.incident === undefined && rows(next, 'cable').length > rows(world, 'cable').length;
    const isSafer =
      isCabled && listRedundancyWeaknesses(next).length < listRedundancyWeaknesses(world).length;
    const early = unmet.find(({ predicate }) => isSafer && predicate.kind === 'redundancyRestored')?.id;
    const unclaimed = open.find((id) => lacking?.includes(id) && !later.includes(id));
    later.unshift(open.find((id) => changed?.includes(id)) ?? early ?? unclaimed ?? open[0]);
  }
  return later;
}

function play(level: CompiledLevel, seed: number) {
  const moments: Moment[] = [];
  const target = worldToScriptTarget(getInitialWorld(level, seed));
  const submit = (command: Command) => {
    moments.push({ world: target.world(), command });
    return target.submit(command);
  };
  runScriptOnTarget({ ...target, submit }, level.reference, level.setup.deadlineMs);
  return { moments, worlds: [...moments.map(({ world }) => world), target.world()] };
}

/** Plays a session's reference solution once, and returns the steps that act on the system, and the worlds between them. */
export const traceSolution = memoizeByLevelAndSeed((level: CompiledLevel, seed) => {
  // A sandbox has no solution, and no end to play to.
  const isPlayable = level.reference.length > 0 && canStartLevel(level, seed);
  const { moments, worlds } = isPlayable ? play(level, seed) : { moments: [], worlds: [] };
  const commands = moments.map(({ command }) => command);
  const objectives = listObjectives(worlds);
  const steps = level.reference.map((step, index): SolutionStep => {
    const moment = moments[index];
    if (moment === undefined) return { ...step, expects: true };
    const context = { solution: commands, before: commands.slice(0, index + 1), isStrict: false };
    const before = getGuide(step.command).isDone?.(moment.world, moment.command, context);
    const isPress = step.command.type === 'pressPowerButton';
    const fault = findLatestFault(moment.world);
    // A step's patience can also be a wait for a fault.
    const readyAt = (moments[index - 1]?.world.now ?? 0) + step.waitMs;
    const hasWaited = (moment.world.entities.fault[fault ?? 'fault:']?.strikesAt ?? 0) > readyAt;
    return {
      ...step,
      fault: hasWaited || hasUnresolvedPlaceholders(step.command) ? fault : undefined,
      follows: fault,
      objective: objectives[index],
      cause: findCause(level.reference, worlds, index),
      expects: before === false || (isPress ? false : undefined),
    };
  });
  return { steps: steps.filter(({ command }) => !isIncidentCommand(command.type)), worlds };
});
