import { stock } from 'virtual:items';
import { moduleIndex } from 'virtual:learning-path';
import { expect, it } from 'vitest';
import { parseReviewSchedule } from '../../../src/app/platform/progress/review-schedule.ts';
import {
  CERTIFICATIONS,
  PRACTICE_ROUTE,
  readinessRoute,
} from '../../../src/app/platform/routes/study-routes.ts';
import {
  getNextQuestionRoute,
  getPracticeEndRoute,
  getPracticeQueue,
} from '../../../src/app/study/practice/practice-queue.ts';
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

it.each(['quorum', '70-284.storage', 'server-plus'])(
  'keeps the scope %s from one question to the next',
  (scope) => {
    const route = getNextQuestionRoute(scope, emptySchedule);
    const question = route.screen === 'practice' ? parseQuestionPath(route.path ?? []) : null;
    expect(question).toMatchObject({ id: listNew(scope)[0], scope });
  },
);

it('has no questions for an unknown scope', () => {
  expect(listNew('constructor')).toEqual([]);
});

it.each(CERTIFICATIONS)('has a queue for %s alone, which ends on its readiness page', (certification) => {
  const objectives = stock.objectives.filter(({ exam }) => exam === certification).map(({ id }) => id);
  expect(objectives).not.toEqual([]);
  expect(listNew(certification).toSorted()).toEqual(objectives.flatMap(listNew).toSorted());
  for (const scope of [certification, ...objectives])
    expect(getPracticeEndRoute(scope)).toEqual(readinessRoute(certification));
});

it.each([null, 'quorum', 'constructor'])('ends the scope %s on the practice page', (scope) => {
  expect(getPracticeEndRoute(scope)).toEqual(PRACTICE_ROUTE);
});
