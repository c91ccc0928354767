import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Adjustment, CourseCatalog, CoursePlan, PlannedQuiz } from '#classroom';
import { GRACE_MS, QUIZ_EXAM_ID, type QuestionBank } from '#exam';
import { updateActivity } from '../../../src/server/store/class-rows.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import {
  deleteClasses,
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const MINUTE_MS = 60_000;
const TOPIC = '70-284.storage';
const QUIZ: PlannedQuiz = { quiz: 'Check', topics: [TOPIC], questions: 4, minutes: 10 };

const builtIn = questionBank();
const sample = builtIn.items.find(({ study }) => study === undefined) ?? expect.fail();
const withCustomQuestions: QuestionBank = {
  ...builtIn,
  objectives: [...builtIn.objectives, { ...(builtIn.objectives[0] ?? expect.fail()), id: 'ours' }],
  items: [
    ...builtIn.items,
    { ...sample, id: 'our-storage', objective: TOPIC },
    { ...sample, id: 'our-own', objective: 'ours' },
  ],
};

let clock = Date.now();
let server: TestServer;
let course: CourseClient;

beforeAll(async () => {
  server = await startTestServer({
    now: () => ++clock,
    exams: {
      exams: () => builtIn.exams,
      getQuestionBank: (id) => (id === QUIZ_EXAM_ID ? withCustomQuestions : builtIn),
      level: () => null,
      validateQuestion: async () => null,
    },
  });
});
afterAll(() => server.close());
afterEach(() => deleteClasses(server));

async function openQuiz(changes: Partial<PlannedQuiz> = {}): Promise<void> {
  course = await CourseClient.create(server.trainer, [{ ...QUIZ, ...changes }]);
  await course.setState(0, 'open');
}

const quizId = () => course.activities[0] ?? '';
const join = (name: string) => CourseTrainee.join(server.url, course.record.pin, name);
const cellOf = async (trainee: CourseTrainee) => (await trainee.progress()).trainee.cells[0];
const reviewOf = (candidate: Candidate) => outcomeOf(candidate.result());

function wait(minutes: number): void {
  clock += minutes * MINUTE_MS + GRACE_MS;
}

/** Starts an attempt and answers that many questions correctly. */
async function begin(trainee: CourseTrainee, correct = 0, attempt?: number): Promise<Candidate> {
  const { token } = await trainee.enter(quizId(), false, attempt);
  const candidate = new Candidate(server.url, '').setToken(token);
  await candidate.begin();
  let answered = 0;
  await candidate.answerAll(0, builtIn.items, () => answered++ < correct);
  return candidate;
}

async function take(...args: Parameters<typeof begin>): Promise<Candidate> {
  const candidate = await begin(...args);
  await candidate.act(0, { act: 'finish' });
  return candidate;
}

async function adjust(trainee: CourseTrainee, adjustment: Adjustment): Promise<void> {
  const { id } = (await trainee.progress()).trainee;
  await server.trainer.request('POST', `trainer/seats/${id}/adjustments/${quizId()}`, adjustment);
}

it('grades a quiz on Server+ topics, including questions that are not simulated', async () => {
  await openQuiz({ topics: ['server-plus.backup', 'server-plus.recovery'], review: 'immediate' });
  const anna = await take(await join('Anna'), 4);
  expect((await anna.result()).evidence.result.points).toBe(1000);
});

describe('the review of a quiz', () => {
  it.each([
    [{}, '409 reviewHeld'],
    [{ weight: 0 }, 'ok'],
    [{ review: 'immediate' }, 'ok'],
    [{ weight: 0, review: 'afterClose' }, '409 reviewHeld'],
  ] as const)('with %j is %s while the quiz is open', async (settings, outcome) => {
    await openQuiz(settings);
    const anna = await take(await join('Anna'), 4);
    expect(await reviewOf(anna)).toBe(outcome);
    expect(await anna.request('GET', 'exam/score')).toEqual({ points: 1000, isPassed: true });
  });

  it('is also withheld under grading version 1', async () => {
    await openQuiz();
    await updateActivity(server.store.db, quizId(), (quiz) => ({ ...quiz, grading: { openedAt: clock } }));
    const anna = await take(await join('Anna'));
    expect(await reviewOf(anna)).toBe('409 reviewHeld');
  });

  it('follows the due date, closing and reopening until it is released', async () => {
    await openQuiz();
    const anna = await take(await join('Anna'));
    const steps = [
      [() => course.update(0, { settings: { dueAt: clock + MINUTE_MS } }), '409 reviewHeld'],
      [() => wait(1), 'ok'],
      [() => course.update(0, { settings: {} }), '409 reviewHeld'],
      [() => course.setState(0, 'closed'), 'ok'],
      [() => course.setState(0, 'open'), '409 reviewHeld'],
      [() => server.trainer.request('POST', `trainer/exams/${quizId()}/release`, {}), 'ok'],
      [() => course.update(0, { settings: { review: 'afterClose' } }), 'ok'],
    ] as const;
    for (const [step, outcome] of steps) {
      await step();
      expect(await reviewOf(anna), String(step)).toBe(outcome);
    }
  });
});

describe('custom questions', () => {
  const listPool = async (): Promise<string[]> => {
    const exams = server.store.db.selectFrom('exams').select('paper').where('class', '=', quizId());
    const { stock } = JSON.parse((await exams.executeTakeFirstOrThrow()).paper);
    return stock.items.map(({ id }: { id: string }) => id);
  };

  it.each([
    [{ topics: [TOPIC] }, [], true],
    [{ topics: [TOPIC], source: 'all' }, ['our-storage'], true],
    [{ topics: [TOPIC], source: 'custom' }, ['our-storage'], false],
    [{ topics: ['ours'] }, ['our-own'], false],
    [{ topics: [], questionIds: ['our-own', 'our-storage'] }, ['our-storage', 'our-own'], false],
  ] satisfies [Partial<PlannedQuiz>, string[], boolean][])(
    '%j draws from %j, also in a copy of the course',
    async (selection, custom, hasBuiltIn) => {
      await openQuiz({ ...selection, questions: 1, review: 'immediate' });
      const pool = await listPool();
      expect(pool.filter((id) => id.startsWith('our-'))).toEqual(custom);
      expect(pool.length > custom.length).toBe(hasBuiltIn);
      const plan = await server.trainer.request<CoursePlan>('GET', `${course.path}/plan`);
      expect(plan.activities).toMatchObject([{ ...selection, review: 'immediate' }]);
      course = await CourseClient.create(server.trainer, plan.activities);
      expect(await listPool()).toEqual(pool);
    },
  );

  it('are listed in the catalog', async () => {
    expect(
      (await server.trainer.request<CourseCatalog>('GET', 'trainer/catalog')).customQuestions,
    ).toMatchObject([
      { id: 'our-storage', topic: TOPIC, titles: { en: sample.text['en']?.question } },
      { id: 'our-own', topic: 'ours' },
    ]);
  });
});

describe('closing a quiz', () => {
  beforeEach(() => openQuiz());

  it.each([
    ['by the instructor', () => course.setState(0, 'closed')],
    ['at its due date', () => course.update(0, { settings: { dueAt: clock + MINUTE_MS } })],
  ])('%s grades the work in progress, except for a trainee with an extension', async (_, close) => {
    const [anna, bert] = [await join('Anna'), await join('Bert')];
    await adjust(bert, { extendedUntil: clock + 5 * MINUTE_MS });
    const [stopped, extended] = [await begin(anna, 4), await begin(bert)];
    await close();
    wait(1);
    expect([await cellOf(anna), await cellOf(bert)]).toMatchObject([{ percent: 100 }, { exam: 'running' }]);
    expect(await reviewOf(stopped)).toBe('409 reviewHeld');
    await extended.answerAll(0, builtIn.items);
    wait(4);
    expect([(await cellOf(bert))?.percent, await reviewOf(stopped)]).toEqual([100, 'ok']);
  });

  it('lets an absent trainee start during an extension, and withholds the review until they finish', async () => {
    const [bert, anna] = [await join('Bert'), await take(await join('Anna'))];
    await course.setState(0, 'closed');
    wait(1);
    expect([await reviewOf(anna), await outcomeOf(begin(bert))]).toEqual(['ok', '403 labClosed']);
    const until = clock + 60 * MINUTE_MS;
    await adjust(bert, { extendedUntil: until });
    expect(await server.trainer.getExamSession(quizId())).toMatchObject({
      isReviewHeld: true,
      extensions: [{ name: 'Bert', until }],
    });
    await take(bert, 4);
    expect([(await cellOf(bert))?.percent, await reviewOf(anna)]).toEqual([100, 'ok']);
  });

  it('is not undone by a later extension, and keeps the answers if an extension is removed', async () => {
    const [anna, bert] = [await join('Anna'), await join('Bert')];
    await adjust(bert, { extendedUntil: clock + 60 * MINUTE_MS });
    const [ended, extended] = [await begin(anna), await begin(bert)];
    await course.setState(0, 'closed');
    wait(1);
    await adjust(anna, { extendedUntil: clock + 60 * MINUTE_MS });
    expect(await ended.answerAll(0, builtIn.items)).toMatchObject({ isOver: true, late: 4 });
    await extended.answerAll(0, builtIn.items);
    await adjust(bert, {});
    wait(1);
    expect([await cellOf(anna), await cellOf(bert)]).toMatchObject([{ percent: 0 }, { percent: 100 }]);
  });
});

describe('an extra attempt', () => {
  beforeEach(() => openQuiz());

  it('is a second sitting with a new draw, and the rule selects the graded one', async () => {
    const anna = await join('Anna');
    await take(anna, 4);
    expect(await outcomeOf(begin(anna, 0, 2))).toBe('409 noAttempt');
    await adjust(anna, { extraAttempts: 1 });
    expect(await cellOf(anna)).toMatchObject({ sittingsLeft: 1 });
    const retake = await begin(anna, 0, 2);
    expect(await cellOf(anna)).toMatchObject({ percent: 100, sittings: [{}, { exam: 'running' }] });
    expect(await outcomeOf(anna.enter(quizId(), false, 1))).toBe('409 examInProgress');
    await retake.act(0, { act: 'finish' });
    expect(await outcomeOf(begin(anna, 0, 3))).toBe('409 noAttempt');
    const seeds = server.store.db
      .selectFrom('exam_seats')
      .select('seed')
      .distinct()
      .where('class', '=', quizId());
    expect(await seeds.execute()).toHaveLength(2);
    for (const [rule, percent] of Object.entries({ best: 100, first: 100, latest: 0 })) {
      await course.setRule(rule);
      expect((await course.gradebook()).rows).toMatchObject([{ total: percent, cells: [{ percent }] }]);
    }
    await adjust(anna, {});
    expect(await cellOf(anna)).toMatchObject({ percent: 100, sittings: [{}, { exam: { points: 0 } }] });
  });

  it('needs an extension after closing, and follows a rename and a removal', async () => {
    const anna = await join('Anna');
    await take(anna);
    await server.trainer.request('POST', `trainer/exams/${quizId()}/release`, {});
    await course.setState(0, 'closed');
    await adjust(anna, { extraAttempts: 1 });
    expect(await outcomeOf(begin(anna, 0, 2))).toBe('403 labClosed');
    await adjust(anna, { extraAttempts: 1, extendedUntil: clock + 60 * MINUTE_MS });
    const retake = await take(anna, 4, 2);
    const path = `trainer/seats/${(await anna.progress()).trainee.id}`;
    await server.trainer.request('POST', `${path}/name`, { name: 'Ada' });
    expect((await retake.result()).evidence).toMatchObject({ held: { candidate: 'Ada' } });
    expect((await server.trainer.getExamSession(quizId())).candidates).toMatchObject([
      { name: 'Ada', attempt: 1, points: 0 },
      { name: 'Ada', attempt: 2, points: 1000 },
    ]);
    await server.trainer.request('DELETE', path);
    expect((await server.trainer.getExamSession(quizId())).candidates).toEqual([]);
  });
});
