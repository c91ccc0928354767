import { beforeAll, describe, expect, it } from 'vitest';
import { initI18n, loadTranslations } from '#i18n';
import { hrefOf, isSameScreen, parseRoute } from '../../../src/app/platform/routes/route.ts';
import { summarizeCluster } from '../../../src/app/play/then-and-now/cluster-summary.ts';
import { explainComparison } from '../../../src/app/play/then-and-now/comparison-text.ts';
import {
  formatExperiment,
  MAX_ACTIONS,
  parseExperiment,
} from '../../../src/app/play/then-and-now/experiment.ts';
import { createComparisonSimulator } from '../../../src/app/play/then-and-now/simulate-comparison.ts';
import { simulateScreen } from '../../../src/app/study/learn/screen-simulation.ts';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const simulate = createComparisonSimulator();
const play = (text: string) => simulate(parseExperiment(text));

describe('Then and now', () => {
  it.each([
    ['2/none/crash-1', 'stopped', 'running', /stays at 2 votes.*given NODE2 the only vote/],
    ['2/none/crash-2', 'stopped', 'stopped', /lost the node that had the only vote/],
    ['2/share/crash-1', 'running', 'running', /witness gave it.*witness gave it/],
    ['2/share/fail/crash-1', 'stopped', 'stopped', /only 1 of the 3 votes/],
    ['2/share/fail/repair/crash-1', 'running', 'running', /witness gave it.*witness gave it/],
    ['3/disk/fail', 'stopped', 'running', /without its quorum disk.*no vote to lose/],
    ['4/disk/fail', 'stopped', 'running', /only one of 5 votes.*majority of 4.*now has 3 of 3/],
    ['2/cloud/fail', 'running', 'running', /has no witness.*only one of 3 votes/],
    ['2/disk/crash-1-2', 'stopped', 'stopped', /^Both clusters are down/],
    ['4/none/split', 'stopped', 'running', /needs 3.*kept 2 of 3.*vote of NODE1 to prevent a tie/],
    ['4/none/crash-1/crash-2', 'stopped', 'running', /stopped counting.*2 of 3/],
    [
      '3/disk/crash-1-2',
      'running',
      'stopped',
      /NODE3 owns the quorum disk.*before the failure.*witness had no vote/,
    ],
    ['3/share/crash-1/crash-2', 'stopped', 'running', /stays at 3 votes.*stopped counting.*with the witness/],
    ['3/share/crash-1/crash-2/restart-1', 'running', 'running', /2 of its 3 fixed votes.*3 out of 3/],
    ['4/cloud/split', 'stopped', 'running', /reach only 2.*3 out of 5 votes.*now has 3 of 3/],
    ['4/cloud/split/reconnect', 'running', 'running', /4 of its 4.*5 out of 5/],
    ['5/none/crash-1/crash-2/crash-3', 'stopped', 'running', /stays at 5.*stopped counting.*2 of 3/],
  ])('after %s, 2003 is %s and today is %s', (text, legacy, current, explanation) => {
    const comparison = play(text);
    expect(comparison.frames.at(-1)).toMatchObject({
      legacy: { status: legacy },
      current: { status: current },
    });
    expect(explainComparison(comparison)).toMatch(explanation);
  });

  it('gives a link the same frames as the steps and undos that led to it', () => {
    const before = play('2/disk/crash-1');
    play('2/disk/crash-1/crash-2');
    expect(play('2/disk/crash-1')).toBe(before);
    const { experiment, frames } = play('2/disk/crash-1/restart-1');
    expect(createComparisonSimulator()(experiment).frames).toEqual(frames);
  });

  it('ends like the question of each introduction screen that shows it', () => {
    expect.hasAssertions();
    for (const module of readLearningModules())
      for (const screen of module.introduction) {
        if (screen.thenAndNow === undefined) continue;
        const { experiment, current } = play(screen.thenAndNow);
        expect(formatExperiment(experiment)).toBe(screen.thenAndNow);
        expect(summarizeCluster(simulateScreen(module, screen).playAnswer().at(-1) ?? expect.fail())).toEqual(
          current.outcome,
        );
      }
  });
});

describe('a link to Then and now', () => {
  it.each([
    ['', '3/share'],
    ['9/tape/crash-1-1', '3/share/crash-1'],
    ['2/none/crash-3/crash-x/crash/restart-1/fail/split/split/constructor', '2/none/split'],
  ])('reads "%s" as %s', (text, expected) => {
    expect(formatExperiment(parseExperiment(text))).toBe(expected);
  });

  it('has a limited number of steps', () => {
    expect(parseExperiment(`2/disk${'/split/reconnect'.repeat(99)}`).actions).toHaveLength(MAX_ACTIONS);
  });

  it('stays on the same screen when the experiment changes', () => {
    const href = '#/sandbox/then-and-now/2/disk/fail';
    expect(hrefOf(parseRoute(href, []))).toBe(href);
    expect(isSameScreen(parseRoute(href, []), parseRoute('#/sandbox/then-and-now', []))).toBe(true);
  });
});
