import { describe, expect, it } from 'vitest';
import { validateLevel } from '../../src/authoring/validate-level.ts';
import { listBuiltInLevelIds, loadLevel } from '../../src/courseware/load-level.ts';

const OPTIONS = { seeds: Number(process.env['LEVEL_SEEDS'] ?? 8), deepSeeds: 2 };

describe.each(listBuiltInLevelIds())('level %s', (id) => {
  it(`passes validation on ${OPTIONS.seeds} seeds, including its idle, faulty and blind runs`, () => {
    const level = loadLevel(id);
    expect(level.ok ? [] : level.error).toEqual([]);
    if (!level.ok) return;
    expect(validateLevel(level.value, OPTIONS)).toMatchObject({ faults: [], remarks: [] });
  }, 900_000);
});
