import { stock } from 'virtual:items';
import { moduleIndex } from 'virtual:learning-path';
import { expect, it } from 'vitest';
import { parseReviewSchedule } from '../../../src/app/platform/progress/review-schedule.ts';
import { getNextQuestionRoute, getPracticeQueue } from '../../../src/app/study/practice/practice-queue.ts';
import { parseQuestionPath } from '../../../src/app/study/practice/question-route.ts';

const emptySchedule = parseReviewSchedule(undefined);
const listNew = (scope: string | null) => getPracticeQueue(scope, emptySchedule).fresh.map(({ id }) => id);
const listOnPage = (page: string) =>
  stock.items.filter(({ reference }) => reference?.handbook === page).map(({ id }) => id);

it('has questions for every module', () => {
  expect(moduleIndex.filter(({ id }) => listNew(id).length === 0)).toEqual([]);
});

it.each([
  ['quorum', 'single-quorum', true],
  ['cluster-service', 'dependency', true],
  ['quorum', 'nlb-setup', false],
  ['quorum', 'virtual-server', false],
  ['exchange', 'virtual-server', true],
  ['cluster-service', 'msdtc', false],
])('practices in module %s the questions about the page %s: %s', (moduleId, page, isIncluded) => {
  const included = listOnPage(page).map((id) => listNew(moduleId).includes(id));
  expect(new Set(included)).toEqual(new Set([isIncluded]));
});

it.each(['quorum', '70-284.storage'])('keeps the scope %s from one question to the next', (scope) => {
  const route = getNextQuestionRoute(scope, emptySchedule);
  const question = route.screen === 'practice' ? parseQuestionPath(route.path ?? []) : null;
  expect(question).toMatchObject({ id: listNew(scope)[0], scope });
});

it('has no questions for an unknown scope', () => {
  expect(listNew('constructor')).toEqual([]);
});
