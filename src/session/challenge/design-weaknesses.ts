import { type Design, listAddedWeaknesses, type Weakness } from '#domain';
import type { CompiledLevel } from '#levels';
import { getInitialWorld } from '../initial-world.ts';
import { getBackupPolicy } from '../instantiate-level.ts';
import { DESIGN_SEED } from './build-design.ts';

/** Holds a design's console changes, which are the last setup steps of the `built` level, to the handover. */
export function listDesignWeaknesses(
  challenge: CompiledLevel,
  design: Design,
  built: CompiledLevel,
): readonly Weakness[] {
  const count = design.sheet.consoleChanges.length;
  if (count === 0 || built.past === null) return [];
  const setup = { ...built.setup, backupPolicy: getBackupPolicy(built) };
  const unchanged = { ...built, setup, past: { ...built.past, steps: built.past.steps.slice(0, -count) } };
  return listAddedWeaknesses(
    getInitialWorld(unchanged, DESIGN_SEED),
    getInitialWorld(built, DESIGN_SEED),
    challenge.setup.allowedWeaknesses,
  );
}
