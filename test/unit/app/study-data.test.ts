import { expect, it } from 'vitest';
import { DAY_MS } from '#kernel';
import { mergeStudyRecords } from '../../../src/app/platform/progress/merge-records.ts';
import { parseProgressFile } from '../../../src/app/platform/progress/parse-progress-file.ts';
import { readProgressFile } from '../../../src/app/platform/progress/progress-file.ts';
import { createQuiz } from '../../../src/app/platform/progress/quiz.ts';
import {
  getReviewQueue,
  parseReviewSchedule,
  recordReview,
} from '../../../src/app/platform/progress/review-schedule.ts';
import { openSolvedTasks, recordSolvedExamTasks } from '../../../src/app/platform/progress/solved-tasks.ts';
import { createInMemoryStore, type KeyValueStore } from '../../../src/app/platform/store/key-value-store.ts';
import { openStudyStores, recordAnswers } from '../../../src/app/study/practice/study-stores.ts';
import { readJsonFixture } from '../../released/fixtures.ts';
import { createQuestions, START } from '../../support/study-fixtures.ts';

const items = createQuestions('run', 3);
const released = readJsonFixture<{ practice: { cards: object } }>('10/browser.json').practice;

const exportStudy = async (storage: KeyValueStore) =>
  parseProgressFile(JSON.parse(JSON.stringify(await readProgressFile(storage))))?.study ?? {};

async function study(id: string, storage = createInMemoryStore()): Promise<KeyValueStore> {
  const stores = await openStudyStores(storage, items);
  await recordAnswers(stores, [{ id, outcome: 'correct' }]);
  await stores.placement.change(() => createQuiz([id], 'end', 1));
  await stores.quiz.change(() => createQuiz([id], 'each', 2));
  await (await openSolvedTasks(storage)).change(() => [`task-${id}`]);
  return storage;
}

it('restores all study data from a progress file', async () => {
  const exported = await exportStudy(await study('run-0'));
  expect(Object.keys(exported)).toHaveLength(5);
  const target = createInMemoryStore();
  await mergeStudyRecords(target, exported);
  expect(await exportStudy(target)).toEqual(exported);
});

it('merges an import without losing or duplicating anything', async () => {
  const [exported, target] = [await exportStudy(await study('run-0')), await study('run-1')];
  await mergeStudyRecords(target, exported);
  await mergeStudyRecords(target, exported);
  const { history, schedule, placement } = await openStudyStores(target, items);
  expect(Object.values(history.get().questions).map((events) => events.length)).toEqual([1, 1]);
  expect(Object.keys(schedule.get().cards).toSorted()).toEqual(['run-0', 'run-1']);
  expect(placement.get()?.questions[0]?.id).toBe('run-1');
  expect((await openSolvedTasks(target)).get()).toEqual(['task-run-1', 'task-run-0']);
});

it('keeps the more recently reviewed card', async () => {
  const older = recordReview(parseReviewSchedule(null), 'run-0', false, new Date(START));
  const newer = recordReview(older, 'run-0', true, new Date(START + DAY_MS));
  for (const [mine, theirs] of [
    [older, newer],
    [newer, older],
  ]) {
    const storage = createInMemoryStore();
    await storage.write('practice', mine);
    await mergeStudyRecords(storage, { practice: theirs });
    expect(await storage.read('practice')).toEqual(newer);
  }
});

it.each([
  ['a progress file from release 8a3d0fce', parseProgressFile(readJsonFixture('10/progress.json'))?.study],
  [
    'damaged data',
    { practice: 7, 'study:history': { questions: { 'run-0': [{ at: 'x' }] }, exams: [1] }, 'study:quiz': [] },
  ],
  [
    'an exam from the future',
    {
      'study:history': {
        exams: [
          { exam: 'planning', finishedAt: 8e15, points: 1000, isPassed: true, questions: [], labs: {} },
        ],
      },
    },
  ],
  ['keys that are not study data', { settings: {}, trainer: 'token', 'exam:planning': {} }],
])('changes nothing when importing %s', async (_name, data) => {
  const storage = await study('run-0');
  const before = [await storage.keys(), await exportStudy(storage)];
  expect(data).toBeDefined();
  await mergeStudyRecords(storage, data ?? {});
  expect([await storage.keys(), await exportStudy(storage)]).toEqual(before);
});

it('keeps the cards of release 8a3d0fce through practice, export and import without counting them', async () => {
  const storage = createInMemoryStore();
  await storage.write('practice', released);
  const target = createInMemoryStore();
  await mergeStudyRecords(target, await exportStudy(await study('run-0', storage)));
  const { schedule, history } = await openStudyStores(target, items);
  expect(Object.keys(released.cards).length).toBeGreaterThan(10);
  expect(schedule.get().cards).toMatchObject(released.cards);
  expect(Object.keys(history.get().questions)).toEqual(['run-0']);
  expect(getReviewQueue(items, schedule.get(), new Date())).toEqual({
    due: [],
    fresh: items.slice(1),
    known: 1,
  });
});

it('makes the successor of a due retired question due, until it has its own card', () => {
  const successors = { old: 'run-1', older: 'run-1', unanswered: 'run-2' };
  const missed = ['old', 'older'].reduce(
    (all, id) => recordReview(all, id, false, new Date(START)),
    parseReviewSchedule(null),
  );
  const later = new Date(START + DAY_MS);
  expect(getReviewQueue(items, missed, new Date(START), successors)).toEqual({
    due: [],
    fresh: items,
    known: 0,
  });
  expect(getReviewQueue(items, missed, later, successors)).toEqual({
    due: [items[1]],
    fresh: [items[0], items[2]],
    known: 0,
  });
  const answered = recordReview(missed, 'run-1', true, later);
  expect(getReviewQueue(items, answered, later, successors)).toMatchObject({ due: [], known: 1 });
});

it('marks only the performance tasks with full credit in an exam as solved', async () => {
  const storage = await study('earlier');
  const rooms = { 'task-solved': 100, 'task-failed': 0, 'task-earlier': 100, '01-first-cluster': 100 };
  await recordSolvedExamTasks(storage, { rooms });
  expect((await openSolvedTasks(storage)).get()).toEqual(['task-earlier', 'task-solved']);
});
