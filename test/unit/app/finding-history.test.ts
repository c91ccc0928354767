import { expect, it } from 'vitest';
import {
  listRecurringFindings,
  mergeFindingHistories,
  parseFindingHistory,
  type ReviewedRun,
} from '../../../src/app/platform/progress/finding-history.ts';

const createHistory = (...runs: readonly (readonly [levelId: string, ...ids: string[]])[]): ReviewedRun[] =>
  runs.map(([levelId, ...ids], time) => ({
    hash: String(time),
    levelId,
    language: 'en',
    time,
    findings: ids.map((id) => ({ id, text: `${id} in run ${time}` })),
  }));

const summarize = (history: readonly ReviewedRun[]) =>
  listRecurringFindings(history).map(({ finding, count }) => [finding.text, count]);

it('lists the findings of several runs, the most frequent first, in their latest wording', () => {
  const history = createHistory(
    ['a', 'unsafe.powerCut', 'waiting'],
    ['b', 'unsafe.powerCut', 'lateRepair'],
    ['c', 'waiting', 'unsafe.powerCut'],
  );
  expect(summarize(history)).toEqual([
    ['unsafe.powerCut in run 2', 3],
    ['waiting in run 2', 2],
  ]);
});

it('drops a finding when each of its levels has been played without it', () => {
  const history = createHistory(['a', 'waiting'], ['b', 'waiting'], ['b'], ['a']);
  expect(summarize(history.slice(0, 3))).toEqual([['waiting in run 0', 2]]);
  expect(summarize(history)).toEqual([]);
});

it('does not confuse the causes of different levels', () => {
  expect(summarize(createHistory(['a', 'cause.cable'], ['b', 'cause.cable']))).toEqual([]);
});

it('counts a run once, however often its debrief is opened or imported', () => {
  const history = createHistory(['a', 'waiting']);
  expect(
    mergeFindingHistories(
      history,
      history.map((run) => ({ ...run, time: 9 })),
    ),
  ).toEqual(history);
});

it('keeps the valid runs of a damaged history', () => {
  const history = createHistory(['a', 'waiting']);
  expect(parseFindingHistory([null, { ...history[0], findings: [{ id: 1 }] }, ...history])).toEqual(history);
  expect(parseFindingHistory('text')).toEqual([]);
});
