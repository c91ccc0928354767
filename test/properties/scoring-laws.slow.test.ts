import { expect, it } from 'vitest';
import { checkLaws, listSeedsCoveringVariants } from '#authoring';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';

/** By default, each level is checked on one seed. Set `LAW_VARIANTS=all` to check every variant. */
const isExhaustive = process.env['LAW_VARIANTS'] === 'all';

const runsByLaw = new Map<number, number>();

it.each(listBuiltInLevelIds())(
  'level %s obeys the laws of scoring',
  (id) => {
    const level = getBuiltInLevel(id);
    const seeds = isExhaustive ? listSeedsCoveringVariants(level) : [1 + (Number.parseInt(id, 10) % 2)];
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
  for (const law of [1, 2, 3, 4, 5, 6, 7, 8]) expect(runsByLaw.get(law), `law ${law}`).toBeGreaterThan(35);
});
