import { beforeAll, describe, expect, it } from 'vitest';
import { type Design, getChallengeState, readDesign } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { buildDesign, evaluateDesign, getChallengeRules, listTestStates } from '#session';
import { readAddressPlan } from '../../../src/app/design-results/describe-built-design.ts';
import { describeCountedDesign, explainMedal } from '../../../src/app/design-results/design-verdict.ts';
import { explainRisk, formatFailureRate, listRisks } from '../../../src/app/design-results/largest-risk.ts';
import { layOutPlot, overlaps, type PlotPoint } from '../../../src/app/design-results/plot-layout.ts';
import { continueChallenge } from '../../../src/app/design-results/retry-challenge.ts';
import { mergeProgress } from '../../../src/app/progress/merge-progress.ts';
import { addRunToProgress, emptyProgress, parseProgress } from '../../../src/app/progress/progress.ts';
import { formatDowntime } from '../../../src/app/shell/design-scores-text.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { getNamedFaultyDesign, testDesigns } from '../../support/designs/challenge-runs.ts';

const level = getBuiltInLevel('55-design-small-office');
const plainCluster = getNamedFaultyDesign('only-a-cluster');
const goal = { budget: 40_000, targetMinutes: 60 };

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations('challenge');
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
  expect(describeAt(rules.targetMinutes + 1, true)).toMatch(/^Design 2 counts .* silver \(85 points\)\.$/);
  expect(describeAt(null, true)).toMatch(/no medal \(0 points\)\.$/);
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
      /^DC1 is the only running domain controller/,
      /^If ARRAY1 fails, there is no other copy of the shared disks/,
      /^When NODE1 fails, service returns automatically/,
      /NODE1.* get their power only through FEED1\. This failure occurs about 4 times a year/,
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
