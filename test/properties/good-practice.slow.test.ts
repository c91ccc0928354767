import { describe, expect, it } from 'vitest';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { type DrillPlan, excessiveDrills, playWithDrill, routineDrills } from './good-practice.ts';

/** If the variable is not set, each level is played once with a single drill. */
const SEEDS = Number(process.env['GOOD_PRACTICE_SEEDS'] ?? 0);

/** Levels that have no fault, or that lack the time or a second node for a drill before the first fault. */
const excludedLevels = [
  '00-first-five-minutes',
  '05-a-log-that-lies',
  '25-the-one-that-stays',
  '27-not-arrived',
  '29-after-the-alarm',
  '30-slow-to-come-back',
  '31-half-the-house',
  '32-every-second-click',
  '33-all-lamps-green',
  '34-the-night-shift',
  '35-one-after-the-other',
  '36-fifteen-minutes',
  '37-half-an-hour',
  '38-an-hour',
  '40-comes-and-goes',
  '41-a-helping-hand',
  '43-log-drive-filling-up',
  '44-dial-tone-recovery',
  '45-corrupt-database',
  '46-roll-out-service-pack',
  '47-failover-test',
  '48-shared-disk',
  '49-on-call-shift',
  '50-webmail-tickets',
];
/**
 * Levels whose objectives or later solution steps depend on group placement. Drills must move groups back.
 */
const placementSensitiveLevels = ['15-in-a-ring', '21-nobody-takes-everything'];

const levels = listBuiltInLevelIds().filter((id) => !excludedLevels.includes(id));

/** Plays a level with every plan and seed, or with one plan by default, and returns the results. */
function play(id: string, plans: Readonly<Record<string, DrillPlan>>) {
  const all = Object.entries(plans).filter(
    ([name]) => !placementSensitiveLevels.includes(id) || !['moves', 'service'].includes(name),
  );
  const levelIndex = levels.indexOf(id);
  const chosen = SEEDS > 0 ? all : all.filter((_, index) => index === levelIndex % all.length);
  const seeds = SEEDS > 0 ? Array.from({ length: SEEDS }, (_, index) => index + 1) : [levelIndex + 1];
  return chosen.flatMap(([name, plan]) =>
    seeds.map((seed) => ({
      run: `${name} on seed ${seed}`,
      ...playWithDrill(getBuiltInLevel(id), seed, plan),
    })),
  );
}

describe.each(levels)('level %s', (id) => {
  it('still awards gold after a routine drill before the first fault', () => {
    const runs = play(id, routineDrills);
    const others = runs.filter(({ report, refused }) => report.medal !== 'gold' || refused.length > 0);
    expect(others.map(({ run, report, refused }) => [run, report.medal, ...refused])).toEqual([]);
    expect(runs.filter(({ given }) => given === 0).map(({ run }) => run)).toEqual([]);
  }, 1_800_000);
});

describe.each(levels.filter((_, index) => SEEDS > 0 || index % 5 === 3))('level %s', (id) => {
  it('does not award gold after an excessive drill', () => {
    // A drill that the fault interrupted does not count as excessive.
    const runs = play(id, excessiveDrills).filter(({ isDone }) => isDone);
    expect(runs.length).toBeGreaterThan(0);
    expect(runs.filter(({ report }) => report.medal === 'gold').map(({ run }) => run)).toEqual([]);
  }, 1_800_000);
});
