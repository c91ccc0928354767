import { beginRun, createBaseWorld, createWorld, type World, withNamedServicesInstalled } from '#domain';
import { invariant, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getBackupPolicy, instantiateLevel } from './instantiate-level.ts';
import { memoizeByLevelAndSeed } from './memoize.ts';
import { worldToScriptTarget } from './play-script.ts';
import { runStepwise, type ScriptResult } from './script-runner.ts';
import type { Session } from './session-types.ts';

interface SetupResult {
  readonly world: World;
  readonly run: ScriptResult;
}

const toWorldSetup = (level: CompiledLevel) => ({ ...level.setup, backupPolicy: getBackupPolicy(level) });

/** Installs the services that the level's setup steps, colleagues and reference solution name. */
const withLevelServices = (world: World, { setup, past, reference }: CompiledLevel): World =>
  withNamedServicesInstalled(world, [setup.colleagues, past, reference]);

const setupStepper = memoizeByLevelAndSeed((level: CompiledLevel, seed) => {
  const base = createBaseWorld(toWorldSetup(level), seed, ms(-(level.past?.lengthMs ?? 0)));
  const target = worldToScriptTarget(withLevelServices(base, level));
  const steps = runStepwise(target, level.past?.steps ?? [], 0);
  let setup: SetupResult | null = null;
  return (): SetupResult | null => {
    if (setup !== null) return setup;
    const { done, value } = steps.next();
    if (!done) return null;
    invariant(value !== undefined, 'the setup steps of this level have already thrown an error');
    setup = { world: target.world(), run: value };
    return setup;
  };
});

/**
 * Simulates one more event of a level's setup steps. Returns null until they are complete; the result is then
 * cached.
 */
export const simulateNextSetupEvent = (level: CompiledLevel, seed: number): SetupResult | null =>
  setupStepper(instantiateLevel(level, seed), seed)();

/** Plays a level's setup steps up to time 0. */
export function runSetupSteps(level: CompiledLevel, seed: number): SetupResult {
  for (;;) {
    const setup = simulateNextSetupEvent(level, seed);
    if (setup !== null) return setup;
  }
}

/**
 * Returns a level's world at time 0, after its setup steps have run at negative times. Throws if the setup
 * steps fail. Use `runSetupSteps` to find out why.
 */
export const getInitialWorld = memoizeByLevelAndSeed((template: CompiledLevel, seed): World => {
  const level = instantiateLevel(template, seed);
  return level.past === null
    ? withLevelServices(createWorld(toWorldSetup(level), seed), level)
    : createWorldAfterSetup(level, seed);
});

/**
 * Returns the world at the start of the session's log: the migrated world if there is one, or else the
 * level's initial world.
 */
export const getWorldAtLogStart = ({ base, level, seed }: Session): World =>
  base?.world ?? getInitialWorld(level, seed);

/** Whether all of a level's setup steps succeed. The current rules may reject those of an earlier release. */
export function canStartLevel(level: CompiledLevel, seed: number): boolean {
  if (level.past === null) return true;
  const { run } = runSetupSteps(level, seed);
  return run.refused.length === 0 && run.given === level.past.steps.length;
}

function createWorldAfterSetup(level: CompiledLevel, seed: number): World {
  invariant(canStartLevel(level, seed), 'the setup steps of this level did not complete');
  return beginRun(runSetupSteps(level, seed).world, level.setup);
}
