import { describe, expect, it } from 'vitest';
import { validateLevel } from '../../src/authoring/validate-level.ts';
import { listBuiltInLevelIds, loadLevel } from '../../src/courseware/load-level.ts';

const SEEDS = Number(process.env['LEVEL_SEEDS'] ?? 3);
const OPTIONS = { seeds: SEEDS, deepSeeds: Math.ceil(SEEDS / 25) };

describe.each(listBuiltInLevelIds())('level %s', (id) => {
  it(`passes validation on ${OPTIONS.seeds} seeds, including its idle, faulty and blind runs`, () => {
    const level = loadLevel(id);
    expect(level.ok ? [] : level.error).toEqual([]);
    if (!level.ok) return;
    expect(validateLevel(level.value, OPTIONS)).toMatchObject({ faults: [], remarks: [] });
  }, 900_000);
});
