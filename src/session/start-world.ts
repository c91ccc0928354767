import { bareWorld, beginRun, createWorld, type World } from '#domain';
import { invariant, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { dealLevel } from './deal-level.ts';
import { once } from './once.ts';
import { bareStage } from './play-script.ts';
import { runOn, type ScriptRun } from './script-runner.ts';
import type { Session } from './session-types.ts';

/** Plays the past of a level up to instant 0: how its script went, and the world that came of it. */
export const pastOf = once((of: CompiledLevel, seed): { readonly world: World; readonly run: ScriptRun } => {
  const level = dealLevel(of, seed);
  const stage = bareStage(bareWorld(level.setup, seed, ms(-(level.past?.lengthMs ?? 0))));
  const run = runOn(stage, level.past?.steps ?? [], 0);
  return { world: stage.world(), run };
});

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
