import { beforeAll, describe, expect, it } from 'vitest';
import { type Design, type DesignSheet, getChallengeState, readDesign } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { readAddressPlan } from '#report';
import {
  buildDesign,
  evaluateDesign,
  getChallengeRules,
  listFailures,
  listTestStates,
  runTrial,
  TRIAL_LIMIT_MS,
} from '#session';
import { continueChallenge } from '../../../src/app/challenge/results/continue-challenge.ts';
import { describeCountedDesign, explainMedal } from '../../../src/app/challenge/results/design-verdict.ts';
import {
  explainRisk,
  formatFailureRate,
  listRisks,
} from '../../../src/app/challenge/results/largest-risk.ts';
import { layOutPlot, overlaps, type PlotPoint } from '../../../src/app/challenge/results/plot-layout.ts';
import { listChangedValues } from '../../../src/app/challenge/workbench/console-change-text.ts';
import { mergeProgress } from '../../../src/app/platform/progress/merge-progress.ts';
import {
  addRunToProgress,
  emptyProgress,
  parseProgress,
} from '../../../src/app/platform/progress/progress.ts';
import { describeResult, formatPart } from '../../../src/app/play/failure-test/trial-text.ts';
import { formatDowntime } from '../../../src/app/shell/design-scores-text.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { getNamedFaultyDesign, testDesigns } from '../../support/designs/challenge-runs.ts';
import { getCurrentDesign, startWithRecipe } from '../../support/designs/challenges.ts';
import type { Recipe } from '../../support/designs/design-recipe.ts';

const level = getBuiltInLevel('55-design-small-office');
const plainCluster = getNamedFaultyDesign('only-a-cluster');
const goal = { budget: 40_000, targetMinutes: 60 };

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

function runTest(design: Design) {
  const built = buildDesign(level, design);
  if (!built.ok) throw new Error('The design cannot be built');
  return { states: listTestStates(level, design, built.value), trials: evaluateDesign(level, design).trials };
}

it('names the design that counts without a submission, with its medal and points', () => {
  const rules = getChallengeRules(level);
  const describeAt = (downtimeMinutes: number | null, isGraded: boolean) =>
    describeCountedDesign(rules, { number: 2, scores: { cost: rules.budget, downtimeMinutes } }, isGraded);
  expect(describeAt(rules.targetMinutes + 1, true)).toMatch(/^Design 2 .* silver \(85 points\), unless/);
  expect(describeAt(null, true)).toMatch(/no medal \(0 points\)/);
  expect(describeAt(rules.targetMinutes, false)).toMatch(/If you submit it, it earns gold\.$/);
});

describe('the plot layout', () => {
  const size = { width: 640, height: 320, fontSize: 13 };
  const point = (cost: number, downtimeMinutes: number | null, id = `${cost}`): PlotPoint => ({
    id,
    label: `Trainee ${id}`,
    kind: 'trainee',
    scores: { cost, downtimeMinutes },
  });

  it('puts exactly the designs that meet the brief into the goal region', () => {
    const points = [point(39_900, 59), point(40_100, 59), point(30_000, 61), point(0, 0), point(1, null)];
    const layout = layOutPlot(goal, points, size);
    const inside = layout.points.filter(({ x, y }) => overlaps({ x, y, width: 0, height: 0 }, layout.goal));
    expect(inside.map(({ id }) => id)).toEqual(['39900', '0']);
    expect(layout.points).toHaveLength(4);
  });

  it('draws an outlier at the end of the axes, so that the goal stays readable', () => {
    const { area, points, goal: region } = layOutPlot(goal, [point(38_000, 50), point(9e6, 5e5)], size);
    expect(points.map(({ isOffScale }) => isOffScale)).toEqual([false, true]);
    expect(points.every(({ x, y }) => overlaps({ x, y, width: 0, height: 0 }, area))).toBe(true);
    expect(region.width).toBeGreaterThan(area.width / 6);
    expect(region.height).toBeGreaterThan(area.height / 6);
  });

  it('never overlaps the labels of a class, even for identical designs', () => {
    const points = Array.from({ length: 30 }, (_, n) =>
      point(30_000 + (n % 10) * 1_500, 40 * (1 + (n % 4)), `${n}`),
    );
    const boxes = layOutPlot(goal, points, size).points.flatMap(({ labelBox }) => labelBox ?? []);
    expect(boxes.length).toBeGreaterThanOrEqual(20);
    expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
  });
});

describe('the text of a result', () => {
  it.each([
    [40_000, 60, 'The design stays within the budget and meets the downtime target.'],
    [41_000, 60, 'For gold, the cost must fall by $1,000.'],
    [30_000, 100.5, 'For silver, the expected downtime must fall by 10.5 min a year.'],
    [51_000, 200, 'For bronze, the cost must fall by $1,000 and the expected downtime by 20 min a year.'],
    [0, null, 'The design could not be built and tested, so it earns no medal.'],
  ])('explains the medal for $%d and %s minutes', (cost, downtimeMinutes, expected) => {
    const text = explainMedal({ ...getChallengeRules(level), ...goal }, { cost, downtimeMinutes });
    expect(text.replaceAll('\u00a0', ' ')).toBe(expected);
  });

  it('does not round a small downtime to zero, and states rates as frequencies', () => {
    expect(formatDowntime(0.01)).toMatch(/^< 0\.1\smin a year$/);
    expect([4, 1, 0.25].map(formatFailureRate)).toEqual(['4 times a year', 'once a year', 'once in 4 years']);
  });

  it('derives each risk and the address plan from the built design', () => {
    const test = runTest(plainCluster);
    const risks = test.trials
      .filter((trial) => trial.minutesPerYear > 0)
      .map((trial) => explainRisk(test, trial));
    for (const pattern of [
      /^When DC1 fails.* EVS1 is online on NODE1, which cannot reach a domain controller/,
      /^When ARRAY1 fails.* no running node can reach the quorum disk/,
      /^When NODE1 fails, service returns automatically/,
      /^When FEED1 fails.*NODE1.* lose power\. No cluster node is left running\. This failure occurs about 4 times/,
    ])
      expect(risks).toContainEqual(expect.stringMatching(pattern));
    const maintenance = { id: 'patching', device: 'NODE1' };
    const worse = test.trials.map((trial) => ({
      ...trial,
      maintenance,
      minutesPerYear: 2 * trial.minutesPerYear,
    }));
    const [[largest], [combined]] = [listRisks(test.trials), listRisks([...test.trials, ...worse])];
    expect(combined).toMatchObject({ part: largest?.part, maintenance });
    expect(combined?.minutesPerYear).toBeCloseTo(3 * (largest?.minutesPerYear ?? 0));
    const plan = test.states.flatMap(({ fork }) => readAddressPlan(fork));
    expect(plan.map(({ kind }) => kind).join(' ')).toBe(
      'network network controller adapter adapter adapter adapter cluster virtualServer',
    );
    expect(new Set(plan.map(({ address }) => address)).size).toBe(plan.length);
  });
});

describe('the cause of a risk', () => {
  const twoSwitches = { lanSwitches: 2 } as const;

  function explain(name: string, recipe: Partial<Recipe>, sheet: Partial<DesignSheet> = {}, on = level) {
    const original = getCurrentDesign(startWithRecipe(on, recipe));
    const design = { ...original, sheet: { ...original.sheet, ...sheet } };
    const built = buildDesign(on, design);
    if (!built.ok) throw new Error(JSON.stringify(built.error));
    const states = listTestStates(on, design, built.value);
    const [fork] = states.map((state) => state.fork);
    const failure = fork && listFailures(fork).find(({ part }) => formatPart(fork, part) === name);
    if (fork === undefined || failure === undefined) throw new Error(`There is no failure for ${name}`);
    const rating = { failuresPerYear: 1, repairMs: TRIAL_LIMIT_MS, maintenance: null, minutesPerYear: 9.6 };
    const trial = { ...runTrial(fork, failure, TRIAL_LIMIT_MS), ...rating };
    const trials = [trial, { ...trial, minutesPerYear: 36.5 }];
    return { risk: explainRisk({ states, trials }, trial), row: describeResult(fork, trial) };
  }

  it('names a failover threshold that held the group back, and rounds the share', () => {
    const { risk } = explain('LAN-SW1', { ...twoSwitches, controllerAdapters: 2 }, { failoverThreshold: 0 });
    expect(risk).toContain('The failover threshold of 0 prevents EVS1');
    expect(risk).toContain('21%');
  });

  it('names the missing domain controller, and not the threshold that it exhausted', () => {
    const { risk } = explain('LAN-SW1', twoSwitches);
    expect(risk).toMatch(/EVS1 fails on NODE2: (Active Directory cannot be reached|No domain controller)/);
    expect(risk).not.toContain('threshold');
  });

  it('names a standby node that is taken, and separates the users who recover', () => {
    const recipe = {
      ...twoSwitches,
      controllerAdapters: 2,
      virtualServers: 3,
      fabric: 'fc-switch-8',
    } as const;
    const { risk, row } = explain('LAN-SW1', recipe, {}, getBuiltInLevel('56-design-virtual-servers'));
    expect(risk).toContain('The node already hosts an Exchange Virtual Server.');
    expect(row.detail).toMatch(/^EVS\d: [\d,]+ users, .*\. Service returns in .* for EVS\d: [\d,]+ users/);
  });

  it('names a lost majority, a missing standby node and an empty battery', () => {
    expect(explain('NODE1', {}, { quorum: 'majorityNodeSet' }).risk).toContain('1 of the 2 required votes');
    const virtualServers = [{ activeNode: 'NODE1', standbyNodes: [] }];
    expect(explain('NODE1', {}, { virtualServers }).risk).toContain('No other possible owner of EVS1');
    expect(explain('FEED1', { circuits: ['ups-small'] }).risk).toMatch(
      /At a load of 1,550 W, the battery of UPS1 runs out after 5 min/,
    );
  });

  it('names a breaker that trips after a feed has failed', () => {
    const recipe = {
      virtualServers: 3,
      fabric: 'fc-switch-8',
      circuits: ['pdu-12', 'pdu-12'],
      feeds: 2,
    } as const;
    const airline = getBuiltInLevel('60-design-for-maintenance');
    const rules = getChallengeRules(airline);
    const level = { ...airline, setup: { ...airline.setup, challenge: { ...rules, maintenance: [] } } };
    expect(explain('FEED2', recipe, {}, level).risk).toContain(
      'The load on PDU1 rises to 2,450 W, above its rating of 2,400 W, and its breaker trips.',
    );
  });
});

describe('a console change', () => {
  it('lists the values that it sets', () => {
    const failback = { kind: 'window', from: 1, to: 4 } as const;
    expect(
      listChangedValues({
        type: 'setGroupProperties',
        group: 'EVS1',
        preferredOwners: [],
        failoverThreshold: 0,
        failback,
      }),
    ).toEqual(['Preferred owners: none', 'Failover threshold: 0', 'Failback: between 1:00 and 4:00']);
    expect(
      listChangedValues({
        type: 'setResourceProperties',
        resource: 'Disk S:',
        restartAction: 'doNotRestart',
        isAliveMs: 5000,
      }),
    ).toEqual(['Restart policy: do not restart', expect.stringMatching(/^IsAlive interval: 5\ss$/)]);
  });
});

describe('a finished challenge', () => {
  it('continues with its attempts and the submitted design', () => {
    const finished = testDesigns([plainCluster, getNamedFaultyDesign('one-switch')]);
    const { attempts } = getChallengeState(finished.frame().world);
    finished.submit({ type: 'submitDesign', attempt: 1 });
    const { world } = continueChallenge(finished).frame();
    expect(world.goal.outcome).toBe('running');
    expect(getChallengeState(world).attempts).toEqual(attempts.toReversed());
    expect(readDesign(world)).toEqual(attempts[0]?.design);
  });

  it('records the cheapest design with the best medal, and no user-minutes', () => {
    const report = testDesigns([]).report();
    const record = (progress: typeof emptyProgress, medal: 'gold' | 'silver', cost: number) =>
      addRunToProgress(progress, level.id, {
        ...report,
        outcome: 'won',
        medal,
        design: { cost, downtimeMinutes: 50 },
      });
    const mine = record(record(emptyProgress, 'gold', 38_000), 'silver', 20_000);
    expect(mine.levels[level.id]).toMatchObject({ bestLostUserMs: null, bestDesign: { cost: 38_000 } });
    const theirs = parseProgress(JSON.parse(JSON.stringify(record(emptyProgress, 'gold', 37_000))));
    expect(mergeProgress(mine, theirs).levels[level.id]?.bestDesign).toEqual({
      cost: 37_000,
      downtimeMinutes: 50,
    });
  });
});
