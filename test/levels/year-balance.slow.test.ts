import { describe, expect, it } from 'vitest';
import {
  getYearScores,
  listYearIncidents,
  listYearLapses,
  QUARTER_MS,
  YEAR_MS,
  type YearFaultKind,
  yearFaultTargets,
} from '#domain';
import { hours } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  createSession,
  listYearStory,
  type Operator,
  playYear,
  type Session,
  scriptedOperator,
} from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getCurrentDesign, startWithRecipe } from '../support/designs/challenges.ts';
import { getCheapestRecipe } from '../support/designs/design-search.ts';
import { getYearLevel, LAW_FIRM, quietRules, startYear } from '../support/years.ts';
import { getBuiltInLevel } from './support.ts';

const seeds = Array.from({ length: Number(process.env['YEAR_SEEDS'] ?? 1) }, (_, index) => index + 1);
const challenges = listBuiltInLevelIds()
  .map(getBuiltInLevel)
  .filter(({ yearPlan }) => yearPlan !== undefined);

/** Repairs a part only after its failure has affected users. */
const neglectfulOperator: Operator = {
  ...scriptedOperator,
  repairs: ({ source, outageAt }) => source !== 'hardware' || outageAt !== null,
};

/** A fault in the last days of the year can outlast it. */
const listOverdueRepairs = (session: Session) =>
  listYearIncidents(session.frame().world).filter(({ isOpen, at }) => isOpen && at < YEAR_MS - hours(96));

function playYears(level: CompiledLevel, operator: Operator | null) {
  const years = seeds.map((seed) => {
    const session = playYear(createSession({ level, seed }), operator);
    const { world } = session.frame();
    const storyMinutes = listYearStory(world).reduce((sum, { minutes }) => sum + minutes, 0);
    return {
      ...getYearScores(world),
      storyMinutes,
      overdue: listOverdueRepairs(session),
      lapses: listYearLapses(world),
    };
  });
  const sorted = years.map(({ downtimeMinutes }) => downtimeMinutes).toSorted((a, b) => a - b);
  return {
    years,
    median: sorted[Math.floor(sorted.length / 2)] ?? 0,
    metShare: years.filter(({ metTarget }) => metTarget).length / years.length,
  };
}

it('every design challenge offers a year', () => {
  expect(challenges.map(({ id }) => id)).toEqual(
    listBuiltInLevelIds().filter((id) => getBuiltInLevel(id).setup.challenge),
  );
});

it.each(challenges)(
  'the year of $id rewards good operation and good design',
  { timeout: 3_600_000 },
  (challenge) => {
    const level = getYearLevel(challenge);
    const cheapestDesign = getCurrentDesign(startWithRecipe(challenge, getCheapestRecipe(challenge)));
    const [gold, cheapest] = [level, getYearLevel(challenge, cheapestDesign)].map((one) =>
      playYears(one, scriptedOperator),
    );
    if (gold === undefined || cheapest === undefined) expect.fail();
    expect(gold.metShare).toBeGreaterThanOrEqual(0.8);
    expect(playYears(level, null).metShare).toBeLessThanOrEqual(0.1);
    expect(cheapest.median).toBeGreaterThan(gold.median);
    expect(playYears(level, neglectfulOperator).median).toBeGreaterThanOrEqual(gold.median);
    // The scripted operator works safely, but does not watch the money.
    expect(gold.years.flatMap(({ lapses }) => lapses).filter(({ kind }) => kind !== 'overspending')).toEqual(
      [],
    );
    for (const { overdue, storyMinutes, downtimeMinutes } of [...gold.years, ...cheapest.years]) {
      expect(overdue).toEqual([]);
      expect(Math.abs(storyMinutes - downtimeMinutes)).toBeLessThan(0.06);
    }
  },
);

describe('the stored fix', () => {
  const webFaults: readonly YearFaultKind[] = ['webHang', 'backEndSsl'];

  // The second quarter has the first software fault.
  it.each(Object.keys(yearFaultTargets) as YearFaultKind[])('repairs %s and restores service', (fault) => {
    const rules = {
      ...quietRules,
      faults: [fault],
      changes: ['windowsUpdates', 'windowsUpdates', 'windowsUpdates'],
    } as const;
    const session = startYear(1, rules, webFaults.includes(fault) ? '57-design-webmail' : LAW_FIRM);
    // The old server can be shut down only after a failover has exposed it.
    const { world } = playYear(
      session,
      scriptedOperator,
      (fault === 'oldServer' ? 3 : 2) * QUARTER_MS,
    ).frame();
    expect(listYearIncidents(world).find(({ faultKind }) => faultKind === fault)).toMatchObject({
      isOpen: false,
    });
    expect(world.ledger.open).toEqual({});
  });
});
