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
 *
 * @param untilMs ends all waiting. The remaining steps run at that time if their commands are allowed.
 * @param cutoffMs pauses the run. Nothing that is due later happens, so the run is a prefix of the full run.
 */
export function runScriptOnTarget(
  target: ScriptTarget,
  script: readonly CompiledScriptStep[],
  untilMs: number,
  cutoffMs = Infinity,
): ScriptResult {
  return exhaust(runStepwise(target, script, untilMs, cutoffMs));
}

/** Like `runScriptOnTarget`, but yields after each event so that the caller can interleave other work. */
export function* runStepwise(
  target: ScriptTarget,
  script: readonly CompiledScriptStep[],
  untilMs: number,
  cutoffMs = Infinity,
): Generator<void, ScriptResult> {
  const { isCutOff, ...result } = yield* giveSteps(target, script, untilMs, cutoffMs);
  const wait = createWait(target, untilMs, cutoffMs);
  if (!isCutOff && (yield* wait(() => isWrappingUp(target.world()) && isRepaired(target.world()))))
    yield* close(target, cutoffMs);
  return result;
}

/** Submits a script's steps, and stops after the last one. */
export function* giveSteps(
  target: ScriptTarget,
  script: readonly CompiledScriptStep[],
  untilMs: number,
  cutoffMs = Infinity,
): Generator<void, ScriptResult & { readonly isCutOff: boolean }> {
  const refused: RejectedStep[] = [];
  let given = 0;
  const wait = createWait(target, untilMs, cutoffMs);
  for (const [index, step] of script.entries()) {
    if (!(yield* waitForStep(target, step, wait))) return { refused, given, isCutOff: true };
    const { now, goal } = target.world();
    if (goal.outcome !== 'running' || (now >= untilMs && !isAllowed(target, step.command))) break;
    const command = resolvePlaceholders(target.world(), step.command);
    const result = target.submit(command);
    given = index + 1;
    if (!result.ok) refused.push({ step: index + 1, command, verdict: result });
    // As at the command prompt, the next step waits for a copy.
    if (!(yield* wait(() => listRunningCopies(target.world()).length === 0)))
      return { refused, given, isCutOff: true };
  }
  return { refused, given, isCutOff: false };
}

const createWait = (target: ScriptTarget, untilMs: number, cutoffMs: number): Wait =>
  function* (done, endMs = Infinity) {
    const limitMs = Math.min(endMs, untilMs);
    const isDone = yield* advanceUntil(target, Math.min(limitMs, cutoffMs), done);
    const { now } = target.world();
    return now < cutoffMs || (now === cutoffMs && (isDone || now >= limitMs));
  };

/** Advances until `done` is true or `endMs` is reached. Returns false if the cutoff comes first. */
type Wait = (done: () => boolean, endMs?: number) => Generator<void, boolean>;

/** Closes a run that is repaired or past its deadline, and lets any recovery in progress finish. */
function* close(target: ScriptTarget, cutoffMs: number): Generator<void> {
  const closesBy = () => target.world().goal.closesBy;
  const finishClosing = () =>
    advanceUntil(target, Math.min(cutoffMs, closesBy() ?? 0), () => closesBy() === null);
  const isPastDeadline = target.world().now >= target.world().goal.deadlineMs;
  if (isPastDeadline && !(yield* finishClosing()) && target.world().now >= cutoffMs) return;
  if (!isWrappingUp(target.world()) || !(isPastDeadline || isRepaired(target.world()))) return;
  target.submit({ type: 'closeIncident' });
  yield* finishClosing();
}

const isRepaired = (world: World): boolean => listUnfixedRequiredCauseIds(world).length === 0;

/** Waits for a step's preconditions in turn. Returns false if the cutoff comes first. */
function* waitForStep(target: ScriptTarget, step: CompiledScriptStep, wait: Wait): Generator<void, boolean> {
  const { untilFault, waitMs, untilObjective, patienceMs, command } = step;
  return (
    (yield* wait(() => untilFault === undefined || hasStruck(target.world(), `fault:${untilFault}`))) &&
    (yield* wait(() => false, target.world().now + waitMs)) &&
    (yield* wait(() => untilObjective === null || isMet(target.world(), untilObjective))) &&
    (patienceMs === 0 || (yield* wait(() => isAllowed(target, command), target.world().now + patienceMs)))
  );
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
