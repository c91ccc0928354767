import type { Command, FaultId, IncidentCause, World } from '#domain';
import { isIncidentCommand, isObjectiveUnlocked, listUnfixedCauses } from '#domain/selectors';
import type { CompiledLevel, CompiledScriptStep } from '#levels';
import { getGuide } from '../guides/guides.ts';
import { canStartLevel, getInitialWorld } from '../initial-world.ts';
import { memoizeByLevelAndSeed } from '../memoize.ts';
import { worldToScriptTarget } from '../play-script.ts';
import { findLatestFault, hasUnresolvedPlaceholders } from '../script-placeholders.ts';
import { runScriptOnTarget } from '../script-runner.ts';
import { findMetTime } from './milestones.ts';

/** A step of the reference solution, with what playing the solution shows about its purpose. */
export interface SolutionStep extends CompiledScriptStep {
  /** The fault that the step responds to, and to which its placeholders refer. */
  readonly fault?: FaultId | undefined;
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

/** Returns the open objective that the solution meets first. */
const findObjective = (world: World, end: World): string | undefined =>
  world.goal.objectives
    .filter((one) => one.metAt === null && isObjectiveUnlocked(world, one))
    .toSorted((a, b) => (findMetTime(end, a.id) ?? 0) - (findMetTime(end, b.id) ?? 0))[0]?.id;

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

/** Plays a session's reference solution once, and returns the steps that act on the system. */
export const traceSolution = memoizeByLevelAndSeed((level: CompiledLevel, seed): readonly SolutionStep[] => {
  const { moments, worlds } = canStartLevel(level, seed) ? play(level, seed) : { moments: [], worlds: [] };
  const commands = moments.map(({ command }) => command);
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
      objective: findObjective(moment.world, worlds.at(-1) ?? moment.world),
      cause: findCause(level.reference, worlds, index),
      expects: before === false || (isPress ? false : undefined),
    };
  });
  return steps.filter(({ command }) => !isIncidentCommand(command.type));
});
