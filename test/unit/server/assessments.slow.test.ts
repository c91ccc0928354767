import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import type { CoursePlan, PlannedQuiz } from '#classroom';
import {
  type Assessment,
  assessGainCertainty,
  type CourseTestResults,
  FORM_LENGTH,
  measureGain,
} from '#exam';
import { readParallelForms } from '../../../src/courseware/questions/parallel-forms.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import {
  deleteClasses,
  outcomeOf,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const { items } = readParallelForms();
const [PRETEST, POSTTEST] = [0, 1];
const plan = (assessment: Assessment): PlannedQuiz => ({
  quiz: assessment,
  assessment,
  topics: [],
  questions: FORM_LENGTH,
  minutes: 15,
});

let clock = Date.now();
let server: TestServer;
let course: CourseClient;

beforeAll(async () => {
  server = await startTestServer({ now: () => ++clock });
});
afterAll(() => server.close());
afterEach(() => deleteClasses(server));

beforeEach(async () => {
  course = await CourseClient.create(server.trainer, [
    { ...plan('pretest'), weight: 5, review: 'immediate' },
    plan('posttest'),
  ]);
  for (const test of [PRETEST, POSTTEST]) await course.setState(test, 'open');
});

const join = (name: string) => CourseTrainee.join(server.url, course.record.pin, name);
const post = (path: string, body: object = {}) => server.trainer.request('POST', path, body);
const readResults = () => server.trainer.request<CourseTestResults>('GET', `${course.path}/test-results`);
const idOf = async (trainee: CourseTrainee) => (await trainee.progress()).trainee.id;
const erase = async (trainee: CourseTrainee) =>
  server.trainer.request('DELETE', `trainer/classes/${course.record.id}/trainees/${await idOf(trainee)}`);

/** Takes a test with that many correct answers, or without answering anything. */
async function take(trainee: CourseTrainee, test: number, correct: number | null, attempt?: number) {
  const { token } = await trainee.enter(course.activities[test] ?? '', false, attempt);
  const candidate = new Candidate(server.url, '').setToken(token);
  await candidate.begin();
  let answered = 0;
  if (correct !== null) await candidate.answerAll(0, items, () => answered++ < correct);
  await candidate.act(0, { act: 'finish' });
  return candidate;
}

it('gives each half of a class one form first and the other afterward, until trainees are erased', async () => {
  const trainees: CourseTrainee[] = [];
  for (let number = 1; number <= 10; number++) trainees.push(await join(`Trainee ${number}`));
  await Promise.all(trainees.map((one) => take(one, PRETEST, 3)));
  await Promise.all(trainees.map((one, index) => take(one, POSTTEST, index === 0 ? 12 : 6)));
  const results = await readResults();
  for (const { pretest, posttest } of results.trainees) {
    expect([pretest?.form, posttest?.form].sort()).toEqual(['A', 'B']);
    expect([pretest?.questions.length, posttest?.questions.length]).toEqual([FORM_LENGTH, FORM_LENGTH]);
  }
  expect(results.topics.map(({ titles }) => titles['en'])).toContain('Quorum');
  expect(measureGain(results.trainees)).toEqual({ pretest: 25, posttest: 55, gain: 30 });
  expect(assessGainCertainty(results.trainees)).toMatchObject({ startedWith: { A: 5, B: 5 }, isClear: true });

  await erase(trainees[0] ?? expect.fail());
  const remaining = (await readResults()).trainees;
  expect(remaining.map(({ name }) => name)).not.toContain('Trainee 1');
  expect(measureGain(remaining).gain).toBe(25);
  expect(assessGainCertainty(remaining)).toMatchObject({ paired: 9, interval: null });
});

it('switches the form even if the roster changes between the tests', async () => {
  const [anna, ben] = [await join('Anna'), await join('Ben')];
  await take(ben, PRETEST, 1);
  await erase(anna);
  await take(ben, POSTTEST, 1);
  const [{ pretest, posttest } = expect.fail()] = (await readResults()).trainees;
  expect([pretest?.form, posttest?.form].sort()).toEqual(['A', 'B']);
});

it("never reveals a pretest's keys, and reviews the posttest", async () => {
  const anna = await join('Anna');
  const pretest = await take(anna, PRETEST, 4);
  expect(JSON.stringify(await pretest.begin())).not.toMatch(/"isRight":true|form-[ab]-/);
  await course.setState(PRETEST, 'closed');
  await post(`trainer/exams/${course.activities[PRETEST]}/release`);
  expect(await outcomeOf(pretest.result())).toBe('409 reviewHeld');
  const posttest = await take(anna, POSTTEST, 4);
  await course.setState(POSTTEST, 'closed');
  expect((await posttest.result()).items).toHaveLength(FORM_LENGTH);
});

it('stays ungraded, whatever the plan or the settings say', async () => {
  await take(await join('Anna'), PRETEST, 3);
  await course.update(PRETEST, { settings: { weight: 2 } });
  const [row] = (await course.gradebook()).rows;
  expect(row).toMatchObject({
    total: null,
    grades: [{ status: 'ungraded', percent: 25 }, { status: 'ungraded' }],
  });
});

it('counts the first attempt that has an answer, and no pretest that follows the posttest', async () => {
  const [anna, ben] = [await join('Anna'), await join('Ben')];
  await post(`trainer/seats/${await idOf(anna)}/adjustments/${course.activities[PRETEST]}`, {
    extraAttempts: 2,
  });
  for (const [index, correct] of [null, 6, 12].entries()) await take(anna, PRETEST, correct, index + 1);
  await take(ben, POSTTEST, 9);
  await take(ben, PRETEST, 12);
  const { trainees } = await readResults();
  expect(Object.fromEntries(trainees.map((one) => [one.name, measureGain([one])]))).toEqual({
    Anna: { pretest: 50, posttest: null, gain: null },
    Ben: { pretest: null, posttest: 75, gain: null },
  });
});

it('leaves a withdrawn question and its counterpart out of both tests', async () => {
  const anna = await join('Anna');
  for (const test of [PRETEST, POSTTEST]) await take(anna, test, 6);
  await post(`trainer/exams/${course.activities[PRETEST]}/withdrawn`, {
    task: 'form-a-arbitration',
    why: 'Skipped',
  });
  const [{ pretest, posttest } = expect.fail()] = (await readResults()).trainees;
  expect([pretest?.questions.length, posttest?.questions.length]).toEqual([FORM_LENGTH - 1, FORM_LENGTH - 1]);
});

it('adds a pretest at the beginning of a course, and exports both tests in its plan', async () => {
  course = await CourseClient.create(server.trainer, ['00-first-five-minutes']);
  for (const test of ['pretest', 'posttest'] as const) await post(`${course.path}/activities`, plan(test));
  const { activities } = await server.trainer.request<CoursePlan>('GET', `${course.path}/plan`);
  expect(activities).toMatchObject([plan('pretest'), { lab: '00-first-five-minutes' }, plan('posttest')]);
});

it('lists the questions of the posttest among what to teach again, but not those of the pretest', async () => {
  const anna = await join('Anna');
  await take(anna, PRETEST, 3);
  expect((await course.findings()).questions).toEqual([]);
  await take(anna, POSTTEST, 3);
  expect((await course.findings()).questions).not.toEqual([]);
});
