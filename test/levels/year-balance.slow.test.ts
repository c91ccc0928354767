import { beforeAll, describe, expect, it } from 'vitest';
import { describeFinding } from '#content';
import { translateEnglish } from '#courseware/translate';
import {
  getYearScores,
  type IncidentStatus,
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
  buildYear,
  carelessOperators,
  createSession,
  listReferenceDesigns,
  listYearFindings,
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

const textContext = {
  translate: translateEnglish,
  formatTime: String,
  formatUserMinutes: String,
  nameObjective: String,
  nameCause: String,
};

/** The law firm's years are compared by their share of gold medals, which one seed cannot measure. */
const LAW_FIRM_SEEDS = seeds.length > 1 ? seeds : [1, 2, 3];

function playYears(level: CompiledLevel, operator: Operator | null) {
  const years = (level.id.startsWith(LAW_FIRM) ? LAW_FIRM_SEEDS : seeds).map((seed) => {
    const session = playYear(createSession({ level, seed }), operator);
    const { world } = session.frame();
    const storyMinutes = listYearStory(world).reduce((sum, { minutes }) => sum + minutes, 0);
    return {
      ...getYearScores(world),
      medal: session.report().medal,
      endedAt: world.now,
      incidents: listYearIncidents(world),
      storyMinutes,
      overdue: listOverdueRepairs(session),
      lapses: listYearLapses(world),
      findings: listYearFindings(session.frame().world).map((finding) =>
        describeFinding(finding, textContext),
      ),
    };
  });
  const sorted = years.map(({ downtimeMinutes }) => downtimeMinutes).toSorted((a, b) => a - b);
  return {
    years,
    sorted,
    median: sorted[Math.floor(sorted.length / 2)] ?? 0,
    metShare: years.filter(({ metTarget }) => metTarget).length / years.length,
    goldShare: years.filter(({ medal }) => medal === 'gold').length / years.length,
  };
}

type PlayedYears = ReturnType<typeof playYears>;

const listOutsideEvents = (incidents: readonly IncidentStatus[], until: number) =>
  incidents.flatMap(({ source, at }) =>
    (source === 'power' || source === 'site') && at < until ? { source, at } : [],
  );

/** The threats that each customer's briefing promises, as patterns of a fault and its target, with their numbers. */
const briefedThreats: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  '55-design-small-office': { 'power FEED': 4 },
  '56-design-virtual-servers': { 'power FEED': 4 },
  '57-design-webmail': { 'hardware LAN-SW\\d$': 2, 'vendor WEB': 2 },
  '58-design-two-sites': { 'site Portland': 1, 'site Salem': 1 },
  '59-design-inherited-cluster': { 'power FEED': 4 },
  '60-design-for-maintenance': { 'power FEED': 4, 'vendor NODE': 3 },
};

/** Lists the designs that can be put into production, but earn at most bronze in their challenge. */
function listFailingDesigns(challenge: (typeof challenges)[number]) {
  const alternatives = challenge.blunders.filter(
    ({ expect: { medal } }) => medal === 'none' || medal === 'bronze',
  );
  return listReferenceDesigns({ ...challenge, reference: [], alternatives }).filter(
    ({ design }) => buildYear(challenge, design).ok,
  );
}

it('every design challenge offers a year', () => {
  expect(challenges.map(({ id }) => id)).toEqual(
    listBuiltInLevelIds().filter((id) => getBuiltInLevel(id).setup.challenge),
  );
});

describe.each(challenges)('the year of $id', (challenge) => {
  let level: CompiledLevel;
  let careful: PlayedYears;
  beforeAll(() => {
    level = getYearLevel(challenge);
    careful = playYears(level, scriptedOperator);
  });

  /** Prints a row of the balance table, and checks the findings and that the outside events are the careful years'. */
  function compare(name: string, { years, goldShare, sorted }: PlayedYears): number {
    if (seeds.length > 1)
      console.info(
        `${challenge.id} ${name}: ${Math.round(goldShare * 100)}% gold; minutes ${sorted.join(' ')}`,
      );
    for (const [index, { incidents, endedAt }] of years.entries())
      expect
        .soft(listOutsideEvents(incidents, endedAt))
        .toEqual(listOutsideEvents(careful.years[index]?.incidents ?? [], endedAt));
    // Exactly the years below gold have findings (F1), and each says what to do instead.
    for (const { medal, findings } of years) {
      expect(findings.length > 0).toBe(medal !== 'gold');
      for (const { fact, advice } of findings)
        expect(`${fact}|${advice}`).toMatch(/^(?!.*(year:|\{\{)).+\|.+/);
    }
    return goldShare;
  }

  it('awards gold for careful operation', () => {
    expect(compare('scripted', careful)).toBeGreaterThanOrEqual(0.75);
    expect(careful.metShare).toBeGreaterThanOrEqual(0.8);
    // The scripted operator works safely, but does not watch the money.
    expect(
      careful.years.flatMap(({ lapses }) => lapses).filter(({ kind }) => kind !== 'overspending'),
    ).toEqual([]);
  });

  it('brings the threats of the briefing, and fails no part twice', () => {
    for (const { incidents } of careful.years) {
      const names = incidents.map(({ source, hit }) => `${source} ${hit}`);
      for (const [pattern, count] of Object.entries(briefedThreats[challenge.id] ?? expect.fail()))
        expect(names.filter((name) => new RegExp(pattern).test(name))).toHaveLength(count);
      const failed = names.filter((name) => /^(hardware|vendor|site)/.test(name));
      expect(failed).toEqual([...new Set(failed)]);
    }
  });

  // A share needs many seeds, so by default only the law firm is checked, whose margins are the widest.
  if (seeds.length > 1 || challenge.id === LAW_FIRM) {
    it.each(Object.entries(carelessOperators))(
      'awards gold at most half as often for %s',
      (name, operator) => {
        const careless = playYears(level, operator);
        expect(compare(name, careless)).toBeLessThanOrEqual(careful.goldShare / 2);
        expect(careless.median).toBeGreaterThanOrEqual(careful.median);
      },
    );

    it.each(listFailingDesigns(challenge))('rarely awards gold for the design $id', ({ id, design }) => {
      expect(compare(id, playYears(getYearLevel(challenge, design), scriptedOperator))).toBeLessThanOrEqual(
        0.2,
      );
    });
  }

  it('costs more downtime with late repairs, no operator or the cheapest design', () => {
    const design = getCurrentDesign(startWithRecipe(challenge, getCheapestRecipe(challenge)));
    const cheapest = playYears(getYearLevel(challenge, design), scriptedOperator);
    expect(playYears(level, null).metShare).toBeLessThanOrEqual(0.1);
    expect(cheapest.median).toBeGreaterThan(careful.median);
    expect(playYears(level, neglectfulOperator).median).toBeGreaterThanOrEqual(careful.median);
    for (const { overdue, storyMinutes, downtimeMinutes } of [...careful.years, ...cheapest.years]) {
      expect(overdue).toEqual([]);
      expect(Math.abs(storyMinutes - downtimeMinutes)).toBeLessThan(0.06);
    }
  });
});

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
