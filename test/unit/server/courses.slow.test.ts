import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PlannedQuiz } from '#classroom';
import { gradeLab } from '#exam';
import { DAY_MS } from '#kernel';
import { deleteExpiredClasses } from '../../../src/server/classes/retention.ts';
import { CLASS_TABLES } from '../../../src/server/store/tables.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import {
  InProcessVerifier,
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const LEVELS = ['00-first-five-minutes', '28-the-red-light'];
/** The reference solution of the case earns gold, and gives no diagnosis. */
const SOLVED = 70;

let verifier: InProcessVerifier;
let server: TestServer;
let course: CourseClient;

beforeEach(async () => {
  verifier = new InProcessVerifier();
  server = await startTestServer({ verifier });
  course = await CourseClient.create(server.trainer, LEVELS);
});
afterEach(() => server.close());

const join = (name: string, code?: string) => CourseTrainee.join(server.url, course.record.pin, name, code);

/** Plays one attempt of the second lab. Returns the points that the trainee's own session awards. */
const playAttempt = async (trainee: CourseTrainee, attempt: number, isSolved: boolean) =>
  gradeLab(await trainee.play(course.activities[1], attempt, isSolved), {
    hasDiagnosis: true,
    hasSeenAnswer: false,
  });

describe('joining a course', () => {
  it('requires the personal code for a name that is in use, even if admission is locked', async () => {
    const anna = await join('Anna');
    const { code } = (await anna.progress()).trainee;
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/admission`, { isLocked: true });
    const attempts = [join('anna'), join('Anna', 'aaaaaaaa'), join('Ana', code), join('Bert')];
    expect(await Promise.all(attempts.map(outcomeOf))).toEqual([
      '401 needsCode',
      '403 wrongCode',
      '403 wrongCode',
      '403 notOnRoster',
    ]);
    const typed = ` ${code.slice(0, 4)}-${code.slice(4)}`.toUpperCase();
    expect(await (await join('ANNA', typed)).progress()).toMatchObject({
      trainee: (await anna.progress()).trainee,
    });
    expect((await course.gradebook()).rows).toMatchObject([{ name: 'Anna', code }]);
  });

  it('adds only the new names of a roster, each of which needs its code', async () => {
    const anna = await join('Anna');
    const path = `trainer/courses/${course.record.id}/roster`;
    await server.trainer.request('POST', path, { names: ['ANNA', 'Bert', 'Cleo'] });
    expect(await outcomeOf(server.trainer.request('POST', path, { names: ['Dana', ''] }))).toBe(
      '400 malformed',
    );
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/admission`, { isLocked: true });
    const { rows } = await course.gradebook();
    expect(rows.map(({ name }) => name).sort()).toEqual(['Anna', 'Bert', 'Cleo']);
    expect(await outcomeOf(join('bert'))).toBe('401 needsCode');
    await join('Cleo', rows.find(({ name }) => name === 'Cleo')?.code);
    expect(await outcomeOf(join('Cleo'))).toBe('401 needsCode');
    expect((await anna.progress()).trainee.name).toBe('Anna');
  });

  it('matches a name that is typed on another keyboard, and keeps the grades when it is corrected', async () => {
    await server.trainer.request('POST', `${course.path}/roster`, {
      names: ['Pat O’Brien', 'Patricia O’Brien'],
      lockAdmission: false,
    });
    await join('Bert');
    const pat = await join("pat  o'brien", await course.codeOf('Pat O’Brien'));
    await course.setState(1, 'open');
    await playAttempt(pat, 1, true);
    const { id, code } = (await pat.progress()).trainee;
    const rename = (name: string) =>
      outcomeOf(server.trainer.request('POST', `trainer/seats/${id}/name`, { name }));
    expect([await rename('BERT'), await rename('Patricia O’Brien')]).toEqual(['409 nameTaken', 'ok']);
    expect((await (await join("Patricia O'Brien", code)).progress()).trainee.total).toBe(SOLVED);
    expect((await course.gradebook()).rows).toHaveLength(2);
    expect(await server.trainer.desks(course.activities[1] ?? '')).toMatchObject([
      { name: 'Patricia O’Brien' },
    ]);
  });

  it('admits a trainee only to the open labs of their own course', async () => {
    const anna = await join('Anna');
    const other = await CourseClient.create(server.trainer, LEVELS);
    await Promise.all([course.setState(0, 'open'), other.setState(0, 'open')]);
    const entries = [course.activities[0], course.activities[1], other.activities[0], course.record.id].map(
      (id) => anna.enter(id),
    );
    expect(await Promise.all(entries.map(outcomeOf))).toEqual([
      'ok',
      '403 labClosed',
      '404 noClass',
      '404 noClass',
    ]);
    const { pin } = await anna.enter(course.activities[0]);
    expect(await outcomeOf(CourseTrainee.join(server.url, pin, 'Bert'))).toBe('403 wrongPin');
  });

  it('has one current lab, and leaves the previous one open', async () => {
    const anna = await join('Anna');
    const states = async () => (await anna.progress()).activities.map(({ state }) => state);
    await course.setState(0, 'current');
    await course.setState(1, 'current');
    expect(await states()).toEqual(['open', 'current']);
    await course.setState(1, 'closed');
    await course.setState(1, 'open');
    expect(await states()).toEqual(['open', 'open']);
  });
});

describe('the gradebook', () => {
  it('keeps every attempt, and grades the one that the rule selects without replaying it', async () => {
    const [anna] = [await join('Anna'), await join('Bert')];
    await course.setState(1, 'open');
    const points = [];
    for (const [index, isSolved] of [false, true, false].entries())
      points.push(await playAttempt(anna, index + 1, isSolved));
    expect(points[1]).toBe(SOLVED);
    const replays = vi.spyOn(verifier, 'request');
    for (const [rule, attempt] of Object.entries({ best: 2, first: 1, latest: 3 })) {
      await course.setRule(rule);
      const { rows } = await course.gradebook();
      expect(rows.map(({ cells }) => cells.map((cell) => cell?.counted ?? null))).toEqual([
        [null, attempt],
        [null, null],
      ]);
      expect(rows[0]?.cells[1]?.attempts.map(({ score }) => score?.points)).toEqual(points);
      expect((await anna.progress()).trainee).toEqual(rows[0]);
    }
    expect(replays).not.toHaveBeenCalled();
  });

  it('forgets the attempts of a seat that was removed from a lab', async () => {
    const anna = await join('Anna');
    await course.setState(1, 'open');
    await playAttempt(anna, 1, false);
    await server.trainer.request('DELETE', `trainer/seats/${(await anna.progress()).trainee.cells[1]?.seat}`);
    await playAttempt(anna, 1, true);
    expect((await anna.progress()).trainee.total).toBe(SOLVED);
  });

  it('verifies an attempt whose result was not stored', async () => {
    const anna = await join('Anna');
    await course.setState(1, 'open');
    await playAttempt(anna, 1, true);
    const before = await course.gradebook();
    await server.store.database.all('delete from attempt_results');
    expect(await course.gradebook()).toEqual(before);
  });
});

describe('homework', () => {
  const gradeOf = async (trainee: CourseTrainee) => (await trainee.progress()).trainee.cells[1]?.percent;
  const outlookOf = async (trainee: CourseTrainee) => {
    const desk = new InstructorClient(server.url).setToken((await trainee.enter(course.activities[1])).token);
    const { notice, attemptsLeft } = await desk.request<{ notice?: string; attemptsLeft?: number }>(
      'GET',
      'seat',
    );
    return notice ?? attemptsLeft;
  };

  it('does not grade an attempt over the limit until the limit is raised', async () => {
    const anna = await join('Anna');
    await course.update(1, { state: 'open', settings: { attempts: 1 } });
    expect(await outlookOf(anna)).toBe(1);
    const first = await playAttempt(anna, 1, false);
    expect(await outlookOf(anna)).toBe('attemptLimit');
    await playAttempt(anna, 2, true);
    expect(await gradeOf(anna)).toBe(first);
    await course.update(1, { settings: { attempts: 2 } });
    expect(await gradeOf(anna)).toBe(SOLVED);
  });

  it.each([
    ['overdue', () => ({ settings: { dueAt: Date.now() } }), { settings: {} }],
    ['closed', () => ({ state: 'closed' }) as const, { state: 'open' }],
  ] as const)('grades only the attempts that ended before the lab was %s', async (notice, end, extend) => {
    const anna = await join('Anna');
    await course.setState(1, 'open');
    const first = await playAttempt(anna, 1, false);
    await course.update(1, end());
    expect(await outlookOf(anna)).toBe(notice);
    await playAttempt(anna, 2, true);
    expect(await gradeOf(anna)).toBe(first);
    await course.update(1, extend);
    expect(await gradeOf(anna)).toBe(SOLVED);
  });
});

describe('quizzes and exams', () => {
  const QUIZ: PlannedQuiz = {
    quiz: 'Check',
    topics: ['70-284.storage', '70-284.protocols'],
    questions: 6,
    minutes: 10,
    review: 'immediate',
  };
  const begin = async (trainee: CourseTrainee, index: number) => {
    const candidate = new Candidate(server.url, '').setToken(
      (await trainee.enter(course.activities[index])).token,
    );
    await candidate.begin();
    return candidate;
  };
  beforeEach(async () => {
    course = await CourseClient.create(server.trainer, [
      QUIZ,
      '28-the-red-light',
      { exam: 'clusters-in-brief' },
    ]);
  });

  it('grades a quiz, and names the weak topic and the mistakes in a lab', async () => {
    const [anna, bert] = [await join('Anna'), await join('Bert')];
    await Promise.all([course.setState(0, 'current'), course.setState(1, 'open')]);
    const { items } = questionBank();
    const candidate = await begin(anna, 0);
    await candidate.answerAll(
      1000,
      items,
      (id) => items.find((item) => item.id === id)?.objective === '70-284.storage',
    );
    await candidate.act(2000, { act: 'finish' });
    const { points } = (await candidate.result()).evidence.result;
    await playAttempt(anna, 1, true);
    await playAttempt(bert, 1, false);
    const { rows } = await course.gradebook();
    expect(rows.find(({ name }) => name === 'Anna')?.cells[0]).toMatchObject({
      exam: { points, isPassed: false },
      percent: points / 10,
    });
  });

  it('never moves a trainee out of an exam, and withholds its review until it is closed', async () => {
    const [anna, bert] = [await join('Anna'), await join('Bert')];
    await course.setState(2, 'current');
    const candidate = await begin(anna, 2);
    await course.setState(1, 'current');
    const follow = (trainee: CourseTrainee) => outcomeOf(trainee.enter(course.activities[1], true));
    expect([await follow(anna), await follow(bert)]).toEqual(['409 examInProgress', 'ok']);
    await candidate.act(2000, { act: 'finish' });
    expect([await follow(anna), await outcomeOf(candidate.result())]).toEqual(['ok', '409 reviewHeld']);
    await course.setState(2, 'closed');
    expect(await outcomeOf(candidate.result())).toBe('ok');
    const entries = [anna, bert].map((trainee) => outcomeOf(trainee.enter(course.activities[2])));
    expect(await Promise.all(entries)).toEqual(['ok', '403 labClosed']);
  });

  it('keeps an open exam open for as long as its course is kept', async () => {
    await course.setState(2, 'open');
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/retention`, { keptDays: 1000 });
    const { facts } = await server.trainer.getExamSession(course.activities[2] ?? '');
    expect(facts.until).toBeGreaterThan(Date.now() + 1000 * DAY_MS);
  });

  it('lets only the instructor rename a trainee, and then reissues their result', async () => {
    const trainee = await join('#1');
    await course.setState(0, 'open');
    const candidate = await begin(trainee, 0);
    await candidate.act(2000, { act: 'finish' });
    const before = await candidate.result();
    expect(await outcomeOf(candidate.request('POST', 'seat/name', { name: 'Bert' }))).toBe('409 nameTaken');
    await server.trainer.request('POST', `trainer/seats/${(await trainee.progress()).trainee.id}/name`, {
      name: 'Ada',
    });
    const after = await candidate.result();
    expect(after.evidence).toMatchObject({ held: { candidate: 'Ada' }, result: before.evidence.result });
    await course.gradebook();
    expect((await candidate.result()).code).toBe(after.code);
  });

  it('keeps a released exam open and in the total, but admits nobody else', async () => {
    const [anna, bert] = [await join('Anna'), await join('Bert')];
    await course.setState(2, 'open');
    await (await begin(anna, 2)).act(2000, { act: 'finish' });
    await server.trainer.request('POST', `trainer/exams/${course.activities[2]}/release`, {});
    await course.setState(2, 'current');
    expect(await anna.progress()).toMatchObject({
      activities: [{}, {}, { state: 'current' }],
      trainee: { total: 0 },
    });
    expect(await outcomeOf(bert.enter(course.activities[2]))).toBe('403 labClosed');
  });

  it.each([
    [{ ...QUIZ, topics: ['70-284.protocols'], questions: 60 }, '400 noQuestions'],
    [{ ...QUIZ, topics: ['quorum'] }, '404 noTopic'],
    [{ ...QUIZ, questionIds: ['missing'] }, '404 noQuestion'],
    [{ exam: 'final' }, '404 noExam'],
    [{ lab: '99-missing' }, '404 noLevel'],
  ])('creates nothing if a plan contains %j', async (invalid, outcome) => {
    const before = await server.store.classes();
    expect(await outcomeOf(CourseClient.create(server.trainer, [QUIZ, invalid]))).toBe(outcome);
    expect(await server.store.classes()).toEqual(before);
  });
});

it('loses none of several simultaneous changes to the list of activities', async () => {
  const add = (lab: string) => server.trainer.request('POST', `${course.path}/activities`, { lab });
  await Promise.all([
    add('02-two-of-everything'),
    course.update(1, { position: 0 }),
    add('16-pairs'),
    course.setRule('first'),
  ]);
  await server.trainer.request('DELETE', `${course.path}/activities/${course.activities[0]}`);
  const { activities } = await course.gradebook();
  expect(activities[0]).toMatchObject({ levelId: LEVELS[1], grading: { rule: 'first' } });
  expect(activities.map(({ levelId }) => levelId).sort()).toEqual([
    '02-two-of-everything',
    '16-pairs',
    LEVELS[1],
  ]);
});

describe('deletion', () => {
  const countRows = async () => {
    const tables = [...CLASS_TABLES, 'classes'].map((table) =>
      server.store.database.all(`select 1 from ${table}`),
    );
    return (await Promise.all(tables)).flat().length;
  };

  it('removes a trainee from every lab, and a course with all its labs', async () => {
    await course.setState(1, 'open');
    const empty = await countRows();
    const anna = await join('Anna');
    await playAttempt(anna, 1, true);
    await server.trainer.request('DELETE', `trainer/seats/${(await anna.progress()).trainee.id}`);
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/history/1/purge`, {});
    // Only the history entry remains.
    expect(await countRows()).toBe(empty + 1);
    await server.trainer.request('DELETE', `trainer/classes/${course.record.id}`);
    expect(await countRows()).toBe(0);
  });

  it('keeps the labs as long as their course, beyond the 30 days of a class', async () => {
    await deleteExpiredClasses(server.store, server.app.log, Date.now() + 89 * DAY_MS);
    expect((await course.gradebook()).activities).toHaveLength(LEVELS.length);
    await deleteExpiredClasses(server.store, server.app.log, Date.now() + 91 * DAY_MS);
    expect(await countRows()).toBe(0);
  });
});
