import { migrateWorld, type OldWorld, type RulesMigrationPlan } from '#domain';
import { hashOf, ok } from '#kernel';
import type { CompiledLevel } from '#levels';
import { continueSession } from './create-session.ts';
import { canStartLevel, getInitialWorld } from './initial-world.ts';
import { FIRST_RECORDED_RULES_VERSION, saveToRecordedRun } from './recorded-run.ts';
import { fail, findInvariantViolation, type OpenResult } from './save-errors.ts';
import type { SaveFile } from './session-types.ts';

/**
 * Migrates the saved world to the current rules and resumes from it. Replaying the log under different rules
 * could give a different result.
 */
export function migrateSave(save: SaveFile, level: CompiledLevel, rules: RulesMigrationPlan): OpenResult {
  const actualHash = hashOf(save.world);
  if (actualHash !== save.hash) return fail('hash', 'world', actualHash);
  const findStart = () => (canStartLevel(level, save.seed) ? getInitialWorld(level, save.seed) : null);
  const world = migrateWorld(save.world as unknown as OldWorld, save.simVersion, rules, findStart);
  if (world === null) return fail('simVersion', 'simVersion', String(save.simVersion));
  const problem = findInvariantViolation(world);
  if (problem !== null) return fail('malformed', 'world', problem);
  const isReplayable =
    save.base === null ? save.simVersion >= FIRST_RECORDED_RULES_VERSION : save.base.history !== undefined;
  const criteria = save.base?.criteria;
  const base = {
    world,
    rules: save.simVersion,
    ...(isReplayable ? { history: saveToRecordedRun(save) } : {}),
    ...(criteria === undefined ? {} : { criteria }),
  };
  return ok(continueSession(level, save.seed, base, { ...save, takenBack: save.takenBack ?? 0 }));
}
