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
 * Returns a level's world at time 0, after its setup steps have run at negative times. Throws if the setup
 * steps fail. Use `runSetupSteps` to find out why.
 */
export const startWorld = once((of: CompiledLevel, seed) => {
  const level = dealLevel(of, seed);
  return level.past === null ? createWorld(level.setup, seed) : withPast(level, seed);
});

/**
 * Returns the world at the start of the session's log: the migrated world if there is one, or else the
 * level's initial world.
 */
export const beginningOf = ({ base, level, seed }: Session): World => base?.world ?? startWorld(level, seed);

/** False if the current rules reject a setup step, which can happen to a level stored by an earlier release. */
export function canStart(level: CompiledLevel, seed: number): boolean {
  if (level.past === null) return true;
  const { run } = pastOf(level, seed);
  return run.refused.length === 0 && run.given === level.past.steps.length;
}

function withPast(level: CompiledLevel, seed: number): World {
  invariant(canStart(level, seed), 'the setup steps of this level did not complete');
  return beginRun(pastOf(level, seed).world, level.setup);
}
