import { describe, expect, it } from 'vitest';
import {
  applyExamAction,
  createExamAttempt,
  type Exam,
  type ExamAction,
  type ExamAttempt,
  isTaskComplete,
  type QuestionBank,
} from '#exam';
import { readQuestionBank } from '../../../src/courseware/questions/read-question-bank.ts';

const questionBank = readQuestionBank();
const exam: Exam = {
  id: 'trial',
  minutes: 60,
  pass: 0.65,
  attempts: { count: 2, waitHours: 24 },
  saveAndReturn: true,
  roomWorth: 5,
  tasks: [
    { objective: '70-293.plan-clusters', rooms: 2, items: 3 },
    { objective: '70-285.availability', rooms: 2, items: 2 },
  ],
  text: {},
};

const applyActions = (sitting: ExamAttempt, ...acts: readonly ExamAction[]): ExamAttempt =>
  acts.reduce((now, act, index) => applyExamAction(now, act, (index + 1) * 1000), sitting);

describe('exam tasks', () => {
  it('are determined by the seed, match the configured counts and are unique', () => {
    for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
      const { tasks } = createExamAttempt(exam, questionBank, seed);
      expect(createExamAttempt(exam, questionBank, seed).tasks).toEqual(tasks);
      expect(tasks.map(({ kind }) => kind)).toEqual([...Array(5).fill('item'), ...Array(4).fill('room')]);
      expect(new Set(tasks.map(({ id }) => id)).size).toBe(9);
    }
    const firsts = [1, 2, 3, 4, 5, 6, 7, 8].map(
      (seed) => createExamAttempt(exam, questionBank, seed).tasks[0]?.id,
    );
    expect(new Set(firsts).size).toBeGreaterThan(3);
  });

  it.each(questionBank.exams)('of $id never test a point twice, even in case studies or tasks', (one) => {
    const pointOf = new Map(questionBank.items.map(({ id, point }) => [id, point]));
    const taskPointsOf = new Map(questionBank.rooms.map(({ level, points }) => [level, points]));
    const repeats = Array.from({ length: 1000 }, (_, seed) =>
      createExamAttempt(one, questionBank, seed)
        .tasks.flatMap(({ id }) => pointOf.get(id) ?? taskPointsOf.get(id) ?? [])
        .filter((point, index, points) => points.indexOf(point) !== index),
    );
    expect(repeats.flat()).toEqual([]);
  });

  it.each([
    ['availability', '293-call-center-replacement', '293-spare-server-for-third-node'],
    ['server-plus', 'task-power-supply', 'hot-swap-power-supply'],
    ['server-plus', 'task-rack-server', 'trace-power-to-the-feed'],
    ['server-plus', 'task-raid-drive', 'failed-and-predictive-drives'],
    ['server-plus', 'task-raid-drive', 'replacement-drive-size'],
    ['planning', '285-parcel-archiving-license', '285-bank-mixed-versions'],
  ])('of %s include either %s or its twin %s, but not both', (examId, ...twins) => {
    const one = questionBank.exams.find(({ id }) => id === examId) ?? expect.fail();
    const drawn = Array.from({ length: 200 }, (_, seed) => {
      const { tasks } = createExamAttempt(one, questionBank, seed);
      return twins.filter((twin) => tasks.some(({ id }) => id === twin)).join(' and ');
    });
    expect(new Set(drawn)).toEqual(new Set(['', ...twins]));
  });

  it('repeat a point if no alternative exists', () => {
    const items = questionBank.items.map((item) => ({ ...item, point: 'the-same' }));
    expect(createExamAttempt(exam, { ...questionBank, items }, 1).tasks).toHaveLength(9);
    const twoCases = { ...exam, tasks: [{ objective: '70-285.upgrade', rooms: 0, items: 0, cases: 2 }] };
    expect(createExamAttempt(twoCases, { ...questionBank, items }, 1).tasks).toHaveLength(6);
  });

  it('keep all questions of a case study together and in order', () => {
    const objective = '70-293.plan-clusters';
    const { tasks } = createExamAttempt(
      { ...exam, tasks: [{ objective, rooms: 1, items: 2, cases: 2 }] },
      questionBank,
      3,
    );
    const studyQuestions = tasks
      .slice(2, -1)
      .map(({ id }) => questionBank.items.find((item) => item.id === id));
    const studies = [...new Set(studyQuestions.map((item) => item?.study))];
    expect(studies).toHaveLength(2);
    expect(studyQuestions).toEqual(
      studies.flatMap((study) => questionBank.items.filter((item) => item.study === study)),
    );
    const standalone = tasks.slice(0, 2).map(({ id }) => questionBank.items.find((item) => item.id === id));
    expect(standalone.map((item) => item?.study)).toEqual([undefined, undefined]);
  });

  it('do not depend on the questions available for other objectives', () => {
    const reducedBank: QuestionBank = {
      ...questionBank,
      items: questionBank.items.filter(({ objective }) => objective !== '70-284.storage'),
    };
    expect(createExamAttempt(exam, reducedBank, 5)).toEqual(createExamAttempt(exam, questionBank, 5));
  });
});

describe('candidate action', () => {
  const started = createExamAttempt(exam, questionBank, 1);

  it('answers the current task and keeps the latest answer with its timestamp', () => {
    const { tasks } = applyActions(
      started,
      { act: 'answer', answer: ['a'] },
      { act: 'goTo', task: 1 },
      { act: 'answer', answer: ['b'] },
      { act: 'answer', answer: ['c'] },
      { act: 'flag', isFlagged: true },
    );
    expect(tasks.slice(0, 2)).toMatchObject([
      { answer: ['a'], at: 1000, isFlagged: false },
      { answer: ['c'], at: 4000, isFlagged: true },
    ]);
    const singles = questionBank.items.map((item) => ({ ...item, kind: 'single' as const }));
    expect(tasks.map((task) => isTaskComplete(task, singles))).toEqual([true, true, ...Array(7).fill(false)]);
  });

  it('starts and ends a lab only once', () => {
    const acts: readonly ExamAction[] = [
      { act: 'goTo', task: 5 },
      { act: 'endRoom' },
      { act: 'beginRoom' },
      { act: 'beginRoom' },
      { act: 'endRoom' },
      { act: 'endRoom' },
    ];
    expect(applyActions(started, ...acts).tasks[5]).toMatchObject({ begunAt: 3000, endedAt: 5000 });
  });

  it('is ignored if it is invalid or the exam has ended', () => {
    expect(applyActions(started, { act: 'goTo', task: 9 }, { act: 'beginRoom' })).toEqual(started);
    const ended = applyActions(started, { act: 'finish' });
    expect(ended.finishedAt).toBe(1000);
    expect(applyActions(ended, { act: 'answer', answer: ['a'] }, { act: 'finish' })).toBe(ended);
  });
});
