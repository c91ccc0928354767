import { describe, expect, it } from 'vitest';
import { proveLevel } from '../../src/authoring/prove-level.ts';
import { builtInLevels, loadLevel } from '../../src/cli/load-level.ts';

const PROOF = { seeds: Number(process.env['LEVEL_SEEDS'] ?? 8), deepSeeds: 2 };

describe.each(builtInLevels())('level %s', (id) => {
  it(`passes validation on ${PROOF.seeds} seeds, including its idle run and faulty runs`, () => {
    const level = loadLevel(id);
    expect(level.ok ? [] : level.error).toEqual([]);
    if (!level.ok) return;
    expect(proveLevel(level.value, PROOF)).toEqual({ faults: [], remarks: [] });
  }, 900_000);
});
