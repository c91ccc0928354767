import type { Command, Verdict, World } from '#domain';
import { troubleBegunBy } from '#domain/selectors';
import { ms, type SimTime } from '#kernel';
import type { ScriptedCommand } from '#levels';
import { namesNobody, withNames } from './script-names.ts';

/** The simulation that a script runs against, backed by either a session or a plain world. */
export interface Stage {
  world(): World;
  query(command: Command): Verdict;
  submit(command: Command): Verdict;
  advanceTo(at: SimTime): void;
  nextEventAt(): SimTime | null;
}

/** A step whose command was still rejected after its timeout. */
export interface RefusedStep {
  /** The one-based step number. */
  readonly step: number;
  readonly command: Command;
  readonly verdict: Extract<Verdict, { ok: false }>;
}

export interface ScriptRun {
  readonly refused: readonly RefusedStep[];
  /** The number of steps submitted before the run ended or the time limit was reached. */
  readonly given: number;
}

/** Runs a script, then advances until the run ends or `untilMs` is reached. */
export function runOn(stage: Stage, script: readonly ScriptedCommand[], untilMs: number): ScriptRun {
  return complete(runStepwise(stage, script, untilMs));
}

function complete<T>(work: Generator<void, T>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

/** Like `runScriptOnTarget`, but yields after each event so that the caller can interleave other work. */
export function* runStepwise(
  stage: Stage,
  script: readonly ScriptedCommand[],
  untilMs: number,
): Generator<void, ScriptRun> {
  const refused: RefusedStep[] = [];
  let given = 0;
  for (const [index, step] of script.entries()) {
    if (!(yield* waitFor(stage, step, untilMs))) break;
    const command = withNames(stage.world(), step.command);
    const verdict = stage.submit(command);
    given = index + 1;
    if (!verdict.ok) refused.push({ step: index + 1, command, verdict });
  }
  yield* advanceUntil(stage, untilMs, () => false);
  return { refused, given };
}

/** Waits for a step's preconditions. Returns false if the run ends or the time limit is reached first. */
function* waitFor(stage: Stage, step: ScriptedCommand, untilMs: number): Generator<void, boolean> {
  if (step.untilFault !== undefined)
    yield* advanceUntil(stage, untilMs, () => hasStruck(stage.world(), `fault:${step.untilFault}`));
  if (step.waitMs > 0)
    yield* advanceUntil(stage, Math.min(untilMs, stage.world().now + step.waitMs), () => false);
  const { untilObjective } = step;
  if (untilObjective !== null)
    yield* advanceUntil(stage, untilMs, () => isMet(stage.world(), untilObjective));
  const giveUp = Math.min(untilMs, stage.world().now + step.patienceMs);
  if (!isAllowed(stage, step.command))
    yield* advanceUntil(stage, giveUp, () => isAllowed(stage, step.command));
  const world = stage.world();
  return world.goal.outcome === 'running' && (world.now < untilMs || isAllowed(stage, step.command));
}

const hasStruck = (world: World, id: string): boolean =>
  world.events.some((event) => troubleBegunBy(event) === id);

function isMet(world: World, objective: string): boolean {
  return world.goal.objectives.some(({ id, metAt }) => id === objective && metAt !== null);
}

function isAllowed(stage: Stage, template: Command): boolean {
  const command = withNames(stage.world(), template);
  return !namesNobody(command) && stage.query(command).ok;
}

/**
 * Advances one event at a time until `done` is true, the run ends or `untilMs` is reached. Returns the final
 * value of `done`.
 */
export function passUntil(stage: Stage, untilMs: number, done: () => boolean): boolean {
  return complete(advanceUntil(stage, untilMs, done));
}

function* advanceUntil(stage: Stage, untilMs: number, done: () => boolean): Generator<void, boolean> {
  while (stage.world().goal.outcome === 'running' && stage.world().now < untilMs && !done()) {
    const next = stage.nextEventAt();
    stage.advanceTo(ms(next === null ? untilMs : Math.min(next, untilMs)));
    yield;
  }
  return done();
}
