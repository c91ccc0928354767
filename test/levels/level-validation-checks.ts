import { levelIndex } from 'virtual:levels';
import { expect, it } from 'vitest';
import { validateLevel } from '../../src/authoring/validate-level.ts';
import { getBuiltInLevel } from './support.ts';

const SEEDS = Number(process.env['LEVEL_SEEDS'] ?? 3);
/** The idle, faulty and blind runs cost the most, so they use only a sample of the seeds. */
const SEEDS_PER_DEEP_SEED = 25;
const OPTIONS = { seeds: SEEDS, deepSeeds: Math.ceil(SEEDS / SEEDS_PER_DEEP_SEED) };

/** Validates the built-in levels of one kind. Each kind has its own test file, which CI can select. */
export function checkLevelValidation(kind: 'lab' | 'case' | 'challenge'): void {
  const ids = levelIndex.filter((level) => level.kind === kind).map(({ id }) => id);
  it.each(ids)(
    `level %s passes validation on ${OPTIONS.seeds} seeds, including its idle, faulty and blind runs`,
    (id) => {
      const level = getBuiltInLevel(id);
      const sampled = validateLevel(level, OPTIONS);
      // A medal can be attainable only on the second seed, which `sim levels` also plays.
      const lacksMedal = [...sampled.faults, ...sampled.remarks].some(({ code }) => code === 'noMedal');
      const result = lacksMedal ? validateLevel(level, { seeds: SEEDS, deepSeeds: 2 }) : sampled;
      expect(result).toMatchObject({ faults: [], remarks: [] });
    },
  );
}
