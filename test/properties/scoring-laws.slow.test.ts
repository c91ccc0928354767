import { expect, it } from 'vitest';
import { checkLaws, listSeedsCoveringVariants } from '#authoring';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { isFullSweep, sample } from '../support/sample.ts';

const ids = sample(listBuiltInLevelIds(), 3);
const runsByLaw = new Map<number, number>();

it.each(ids)(
  'level %s obeys the laws of scoring',
  (id) => {
    const level = getBuiltInLevel(id);
    const seeds = isFullSweep() ? listSeedsCoveringVariants(level) : [1 + (Number.parseInt(id, 10) % 2)];
    const checks = seeds.flatMap((seed) => [...checkLaws(level, seed)]);
    for (const { law } of checks) runsByLaw.set(law, (runsByLaw.get(law) ?? 0) + 1);
    const violations = checks.filter(({ isObeyed }) => !isObeyed);
    expect(violations.map(({ law, seed, variation }) => `law ${law}, seed ${seed}: ${variation}`)).toEqual(
      [],
    );
  },
  1_800_000,
);

it('has checked each law in most levels', () => {
  for (const law of [1, 2, 3, 4, 5, 6, 7, 8])
    expect(runsByLaw.get(law), `law ${law}`).toBeGreaterThan(ids.length * 0.58);
});
