import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { ClassRecord, PlannedQuiz } from '#classroom';
import { type Assessment, FORM_LENGTH } from '#exam';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS, MINUTE_MS } from '#kernel';
import { ClassStore, openPostgres } from '#server';
import { gradebookTables } from '../../../src/app/classroom/instructor/course/gradebook-export.ts';
import { readParallelForms } from '../../../src/courseware/questions/parallel-forms.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import {
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';
import { findFreePort } from '../../support/free-port.ts';

const HELD = '409 reviewHeld';
const QUIZ: PlannedQuiz = { quiz: 'Check', topics: ['70-284.storage'], questions: 4, minutes: 10 };
const QUESTIONS = [...questionBank().items, ...readParallelForms().items];
const planTest = (assessment: Assessment): PlannedQuiz => ({
  quiz: assessment,
  assessment,
  topics: [],
  questions: FORM_LENGTH,
  minutes: 15,
});

describe.each(['SQLite', ...(hasPostgres() ? ['PostgreSQL'] : [])])('on %s', (database) => {
  let postgres: TemporaryPostgres | undefined;
  let server: TestServer;
  let clock = Date.now();

  beforeAll(async () => {
    await initI18n('en');
    await loadTranslations();
    if (database === 'PostgreSQL') postgres = new TemporaryPostgres(await findFreePort());
    const store = postgres && (await ClassStore.open(await openPostgres(postgres.address)));
    const now = () => ++clock;
    server = store ? { ...(await startTestServer({ store, now })), store } : await startTestServer({ now });
  });
  afterAll(async () => {
    await server.close();
    postgres?.close();
  });
  afterEach(async () => {
    await server.store.db.deleteFrom('classes').execute();
  });

  const post = (path: string, body = {}) => server.trainer.request('POST', `trainer/${path}`, body);
  const readHolds = () => server.trainer.request('GET', 'withheld');
  const reviewOf = (candidate: Candidate) => outcomeOf(candidate.result());
  const finish = async (candidate: Candidate) => candidate.act(0, { act: 'finish' }).then(() => candidate);

  function createSession(durationMs = 60 * MINUTE_MS): Promise<ClassRecord> {
    const settings = { title: 'June', examId: 'clusters-in-brief', password: '', draw: 'own', keptDays: 365 };
    return server.trainer.request('POST', 'trainer/exams', {
      ...settings,
      from: clock,
      until: clock + durationMs,
    });
  }

  async function openCourse(...planned: readonly PlannedQuiz[]): Promise<CourseClient> {
    const course = await CourseClient.create(server.trainer, planned);
    for (const index of planned.keys()) await course.setState(index, 'open');
    return course;
  }

  const join = (course: CourseClient, name: string) =>
    CourseTrainee.join(server.url, course.record.pin, name);

  async function begin(course: CourseClient, trainee: CourseTrainee, index = 0, correct = 0) {
    const candidate = new Candidate(server.url, '').setToken(
      (await trainee.enter(course.activities[index])).token,
    );
    await candidate.begin();
    let answered = 0;
    await candidate.answerAll(0, QUESTIONS, () => answered++ < correct);
    return candidate;
  }

  const take = async (course: CourseClient, name: string, index = 0, correct = 0) =>
    finish(await begin(course, await join(course, name), index, correct));

  describe('the review', () => {
    it('of a posttest waits until it closes, even if the pretest is still open', async () => {
      const course = await openCourse(planTest('pretest'), planTest('posttest'));
      const anna = await take(course, 'Anna', 1);
      expect(await reviewOf(anna)).toBe(HELD);
      await course.setState(1, 'closed');
      expect(await reviewOf(anna)).toBe('ok');
    });

    it('of a session that was created without `holdReview` waits until it closes', async () => {
      const { id, pin } = await createSession();
      const anna = await finish(await Candidate.start(server.url, pin, 'Anna'));
      expect(await reviewOf(anna)).toBe(HELD);
      await post(`exams/${id}/close`);
      expect(await reviewOf(anna)).toBe('ok');
    });

    it('is hidden again after its release while a trainee with an extension is answering', async () => {
      const course = await openCourse(QUIZ);
      const [bert, anna] = [await join(course, 'Bert'), await take(course, 'Anna')];
      const [quiz, { id }] = [course.activities[0], (await bert.progress()).trainee];
      await post(`exams/${quiz}/release`);
      await course.setState(0, 'closed');
      await post(`seats/${id}/adjustments/${quiz}`, { extendedUntil: clock + DAY_MS });
      const working = await begin(course, bert);
      expect(await reviewOf(anna)).toBe(HELD);
      await finish(working);
      expect(await reviewOf(anna)).toBe('ok');
    });

    it("of an ungraded quiz waits for another course's quiz only if they share questions", async () => {
      const graded = await openCourse(QUIZ);
      const practice = await openCourse(
        { ...QUIZ, weight: 0 },
        { ...QUIZ, topics: ['server-plus.backup'], weight: 0 },
      );
      const [anna, bert] = [await take(practice, 'Anna', 0), await take(practice, 'Bert', 1)];
      expect([await reviewOf(anna), await reviewOf(bert)]).toEqual([HELD, 'ok']);
      const { sharedWith } = await server.trainer.getExamSession(practice.activities[0] ?? '');
      expect(sharedWith).toEqual(['Clustering: Check']);
      await graded.setState(0, 'closed');
      expect(await reviewOf(anna)).toBe('ok');
    });

    it('waits for a session that is open all year only while someone is taking it', async () => {
      const [standing, { id, pin }] = [await createSession(365 * DAY_MS), await createSession()];
      const anna = await finish(await Candidate.start(server.url, pin, 'Anna'));
      await post(`exams/${id}/close`);
      expect(await reviewOf(anna)).toBe('ok');
      await Candidate.start(server.url, standing.pin, 'Bert');
      expect(await reviewOf(anna)).toBe(HELD);
    });
  });

  describe('the built-in keys', () => {
    it('are withheld from the opening of a quiz until its last extension has ended', async () => {
      const course = await CourseClient.create(server.trainer, [QUIZ, planTest('posttest')]);
      const { id } = (await (await join(course, 'Anna')).progress()).trainee;
      const dueAt = clock + DAY_MS;
      const extension = { extendedUntil: clock + 3 * DAY_MS };
      const steps = [
        [async () => {}, null],
        [() => course.setState(0, 'open'), { closesAt: null }],
        [() => course.update(0, { settings: { dueAt } }), { closesAt: dueAt }],
        [() => course.setState(0, 'closed'), null],
        [() => post(`seats/${id}/adjustments/${course.activities[0]}`, extension), { closesAt: null }],
        [async () => (clock += 3 * DAY_MS), null],
      ] as const;
      for (const [step, bank] of steps) {
        await step();
        expect(await readHolds(), String(step)).toEqual({ bank, forms: null });
      }
      await course.setState(1, 'open');
      expect(await readHolds()).toEqual({ bank: null, forms: { closesAt: null } });
    });

    it('are withheld for an ungraded quiz only while someone is answering it', async () => {
      const course = await openCourse({ ...QUIZ, weight: 0 });
      const anna = await begin(course, await join(course, 'Anna'));
      expect(await readHolds()).toMatchObject({ bank: { closesAt: null } });
      await finish(anna);
      expect(await readHolds()).toMatchObject({ bank: null });
    });
  });

  describe('a quiz that was answered offline and synced 30 seconds late', () => {
    async function syncLate() {
      const course = await openCourse(QUIZ);
      const anna = await begin(course, await join(course, 'Anna'));
      clock += QUIZ.minutes * MINUTE_MS + 30_000;
      await anna.answerAll(0, QUESTIONS);
      const seat = (await course.gradebook()).rows[0]?.cells[0]?.seat;
      return { course, seat };
    }

    it('is waiting in the gradebook, the exports and the preview of closing', async () => {
      const { course, seat } = await syncLate();
      const gradebook = await course.gradebook();
      expect(gradebook.rows).toMatchObject([{ total: null, grades: [{ status: 'pending', percent: null }] }]);
      expect(gradebookTables.grades(gradebook)[1]?.slice(0, 3)).toEqual([
        'Anna',
        'pending',
        'late submission waiting',
      ]);
      expect(gradebookTables.attempts(gradebook)[1]).toContain('late submission waiting');
      expect((await course.findings()).questions).toEqual([]);
      const [activity = ''] = course.activities;
      const { trainees } = await course.impact({ activities: { [activity]: { state: 'closed' } } });
      expect(trainees).toMatchObject([{ name: 'Anna', lateWork: [{ activity, seat }] }]);
    });

    it.each([
      [['late'], 100],
      [['late/decline'], 0],
      [['late/decline', 'late'], 100],
    ])('is graded after %j', async (decisions, total) => {
      const { course, seat } = await syncLate();
      for (const decision of decisions) await post(`candidates/${seat}/${decision}`);
      const [row] = (await course.gradebook()).rows;
      expect([row?.total, row?.cells[0]?.lateWork]).toEqual([total, undefined]);
    });

    it('keeps its grade if an earlier release stored it, but still offers the decision', async () => {
      const { course, seat } = await syncLate();
      await server.store.db.updateTable('exam_seats').set({ late: 0 }).execute();
      expect((await course.gradebook()).rows).toMatchObject([{ total: 0, cells: [{ lateWork: { seat } }] }]);
    });
  });

  describe('a pretest', () => {
    it('is rounded to the nearest tenth of a percent', async () => {
      const course = await openCourse(planTest('pretest'));
      for (const correct of [2, 5, 1]) await take(course, `Trainee ${correct}`, 0, correct);
      const grades = gradebookTables.grades(await course.gradebook()).slice(1);
      expect(grades.map((row) => row[2])).toEqual([8.3, 16.7, 41.7]);
    });

    it('is exported as neither graded nor failed', async () => {
      const course = await openCourse(planTest('pretest'));
      await take(course, 'Anna', 0, 2);
      const gradebook = await course.gradebook();
      const [attempt, calculation] = [gradebookTables.attempts, gradebookTables.calculation].map((build) => {
        const [headings = [], values = []] = build(gradebook);
        return Object.fromEntries(headings.map((heading, index) => [heading, values[index]]));
      });
      expect(attempt).toMatchObject({ Status: 'finished', Graded: 'no', Passed: '' });
      expect(calculation).toMatchObject({ Passed: '' });
    });
  });
});
