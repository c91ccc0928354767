import { bareWorld, beginRun, createWorld, type World } from '#domain';
import { invariant, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { dealLevel } from './deal-level.ts';
import { once } from './once.ts';
import { bareStage } from './play-script.ts';
import { runStepwise, type ScriptRun } from './script-runner.ts';
import type { Session } from './session-types.ts';

interface Setup {
  readonly world: World;
  readonly run: ScriptRun;
}

const setupStepper = once((level: CompiledLevel, seed) => {
  const stage = bareStage(bareWorld(level.setup, seed, ms(-(level.past?.lengthMs ?? 0))));
  const steps = runStepwise(stage, level.past?.steps ?? [], 0);
  let setup: Setup | null = null;
  return (): Setup | null => {
    if (setup !== null) return setup;
    const { done, value } = steps.next();
    if (!done) return null;
    invariant(value !== undefined, 'the setup steps of this level have already thrown an error');
    setup = { world: stage.world(), run: value };
    return setup;
  };
});

/** Simulates one more event of a level's setup steps. Returns null until they are complete; the result is then cached. */
export const advanceSetup = (level: CompiledLevel, seed: number): Setup | null =>
  setupStepper(dealLevel(level, seed), seed)();

/** Plays a level's setup steps up to time 0. */
export function pastOf(level: CompiledLevel, seed: number): Setup {
  for (;;) {
    const setup = advanceSetup(level, seed);
    if (setup !== null) return setup;
  }
}

/**
 * The world at instant 0 of a level. What was built before the trainee came was built by commands, at instants before 0.
 * Throws when the level's past cannot be played; `pastOf` says why.
 */
export const startWorld = once((of: CompiledLevel, seed) => {
  const level = dealLevel(of, seed);
  return level.past === null ? createWorld(level.setup, seed) : withPast(level, seed);
});

/** The world in which the log of a run begins: that of its level, or the one that went over to newer rules. */
export const beginningOf = ({ base, level, seed }: Session): World => base?.world ?? startWorld(level, seed);

/** False if the current rules reject a setup step, which can happen to a level stored by an earlier release. */
export function canStart(level: CompiledLevel, seed: number): boolean {
  if (level.past === null) return true;
  const { run } = pastOf(level, seed);
  return run.refused.length === 0 && run.given === level.past.steps.length;
}

function withPast(level: CompiledLevel, seed: number): World {
  invariant(canStart(level, seed), 'the past of a level is played to its end');
  return beginRun(pastOf(level, seed).world, level.setup);
}
