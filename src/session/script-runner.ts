import type { Command, CommandResult, World } from '#domain';
import {
  faultIdStartedBy,
  isWrappingUp,
  listRunningCopies,
  listUnfixedRequiredCauseIds,
} from '#domain/selectors';
import { exhaust, ms, type SimTime } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import { hasUnresolvedPlaceholders, resolvePlaceholders } from './script-placeholders.ts';

/** The simulation that a script runs against, backed by either a session or a plain world. */
export interface ScriptTarget {
  world(): World;
  query(command: Command): CommandResult;
  submit(command: Command): CommandResult;
  advanceTo(at: SimTime): void;
  nextEventAt(): SimTime | null;
}

/** A step whose command was still rejected after its timeout. */
export interface RejectedStep {
  /** The one-based step number. */
  readonly step: number;
  readonly command: Command;
  readonly verdict: Extract<CommandResult, { ok: false }>;
}

export interface ScriptResult {
  readonly refused: readonly RejectedStep[];
  /** The number of steps submitted before the run ended or the time limit was reached. */
  readonly given: number;
}

/**
 * Runs a script, then advances until the run ends or `untilMs` is reached. If the script leaves a wrap-up open,
 * it is closed without a diagnosis as soon as the required repairs are complete.
 */
export function runScriptOnTarget(
  target: ScriptTarget,
  script: readonly CompiledScriptStep[],
  untilMs: number,
): ScriptResult {
  return exhaust(runStepwise(target, script, untilMs));
}

/** Like `runScriptOnTarget`, but yields after each event so that the caller can interleave other work. */
export function* runStepwise(
  target: ScriptTarget,
  script: readonly CompiledScriptStep[],
  untilMs: number,
): Generator<void, ScriptResult> {
  const refused: RejectedStep[] = [];
  let given = 0;
  for (const [index, step] of script.entries()) {
    if (!(yield* waitFor(target, step, untilMs))) break;
    const command = resolvePlaceholders(target.world(), step.command);
    const result = target.submit(command);
    given = index + 1;
    if (!result.ok) refused.push({ step: index + 1, command, verdict: result });
    // As at the command prompt, the next step waits for a copy.
    yield* advanceUntil(target, untilMs, () => listRunningCopies(target.world()).length === 0);
  }
  yield* advanceUntil(target, untilMs, () => isWrappingUp(target.world()) && isRepaired(target.world()));
  yield* close(target);
  return { refused, given };
}

/** Closes a run that is repaired or past its deadline, and lets any recovery in progress finish. */
function* close(target: ScriptTarget): Generator<void> {
  const finishClosing = () =>
    advanceUntil(target, target.world().goal.closesBy ?? 0, () => target.world().goal.closesBy === null);
  const isPastDeadline = target.world().now >= target.world().goal.deadlineMs;
  if (isPastDeadline) yield* finishClosing();
  if (!isWrappingUp(target.world()) || !(isPastDeadline || isRepaired(target.world()))) return;
  target.submit({ type: 'closeIncident' });
  yield* finishClosing();
}

const isRepaired = (world: World): boolean => listUnfixedRequiredCauseIds(world).length === 0;

/** Waits for a step's preconditions. Returns false if the run ends or the time limit is reached first. */
function* waitFor(target: ScriptTarget, step: CompiledScriptStep, untilMs: number): Generator<void, boolean> {
  if (step.untilFault !== undefined)
    yield* advanceUntil(target, untilMs, () => hasStruck(target.world(), `fault:${step.untilFault}`));
  if (step.waitMs > 0)
    yield* advanceUntil(target, Math.min(untilMs, target.world().now + step.waitMs), () => false);
  const { untilObjective } = step;
  if (untilObjective !== null)
    yield* advanceUntil(target, untilMs, () => isMet(target.world(), untilObjective));
  const timeoutAt = Math.min(untilMs, target.world().now + step.patienceMs);
  if (!isAllowed(target, step.command))
    yield* advanceUntil(target, timeoutAt, () => isAllowed(target, step.command));
  const world = target.world();
  return world.goal.outcome === 'running' && (world.now < untilMs || isAllowed(target, step.command));
}

const hasStruck = (world: World, id: string): boolean =>
  world.events.some((event) => faultIdStartedBy(event) === id);

function isMet(world: World, objective: string): boolean {
  return world.goal.objectives.some(({ id, metAt }) => id === objective && metAt !== null);
}

function isAllowed(target: ScriptTarget, template: Command): boolean {
  const command = resolvePlaceholders(target.world(), template);
  return !hasUnresolvedPlaceholders(command) && target.query(command).ok;
}

/**
 * Advances one event at a time until `done` is true, the run ends or `untilMs` is reached. Returns the final
 * value of `done`.
 */
export function simulateUntil(target: ScriptTarget, untilMs: number, done: () => boolean): boolean {
  return exhaust(advanceUntil(target, untilMs, done));
}

function* advanceUntil(target: ScriptTarget, untilMs: number, done: () => boolean): Generator<void, boolean> {
  while (target.world().goal.outcome === 'running' && target.world().now < untilMs && !done()) {
    const next = target.nextEventAt();
    target.advanceTo(ms(next === null ? untilMs : Math.min(next, untilMs)));
    yield;
  }
  return done();
}
