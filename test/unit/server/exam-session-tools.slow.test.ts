import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import {
  type CandidatePaperReview,
  type CertificateLookupResult,
  type IssuedCertificate,
  isCorrectAnswer,
  type OpenExamResponse,
  type QuestionAnalysis,
} from '#exam';
import { getBuiltInLevel } from '../../levels/support.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient } from '../../support/class/course.ts';
import { runEvidenceCommand } from '../../support/class/evidence-command.ts';
import type { InstructorClient } from '../../support/class/instructor-client.ts';
import { solvedLab } from '../../support/class/solution.ts';
import {
  deleteClasses,
  outcomeOf,
  questionBank,
  startSeededExam,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const { items } = questionBank();
let now = Date.now();
let server: TestServer;
beforeAll(async () => {
  server = await startTestServer({ now: () => now });
});
afterAll(() => server.close());
afterEach(() => deleteClasses(server));

const get = <T>(path: string) => server.trainer.request<T>('GET', `trainer/${path}`);
const lookUp = (code: string) =>
  server.trainer.request<CertificateLookupResult>('GET', `certificates/${code}`);
const pointsOf = async (candidate: Candidate) => (await candidate.result()).evidence.result.points;

/** Opens a 30-minute exam for an hour. */
async function openSession(options: Parameters<InstructorClient['createExamSession']>[0] = {}) {
  const { id, pin } = await server.trainer.createExamSession({
    from: now,
    until: now + 60 * MINUTE,
    ...options,
  });
  const row = async (name: string) =>
    (await server.trainer.getExamSession(id)).candidates.find((one) => one.name === name) ?? expect.fail();
  return {
    id,
    pin,
    row,
    start: (name: string) => startSeededExam(server, pin, name),
    post: (route: string, body = {}) => server.trainer.request('POST', `trainer/exams/${id}/${route}`, body),
    extend: async (name: string, minutes: number) =>
      server.trainer.request('POST', `trainer/candidates/${(await row(name)).id}/extra`, { minutes }),
  };
}

describe('closing and reopening', () => {
  it('keeps answers in transit and individual extra time, but ends shared extra time', async () => {
    const { start, post, extend, row, pin } = await openSession();
    const [anna] = [await start('Anna'), await start('Bert')];
    await post('extra', { minutes: 30 });
    await extend('Bert', 5);
    now += MINUTE;
    await post('close');
    expect([(await row('Anna')).now.endsAt, (await row('Bert')).now.endsAt]).toEqual([now, now + 5 * MINUTE]);
    now += 15_000;
    await anna.answerAll(MINUTE, items);
    now += 10_000;
    expect(await pointsOf(anna)).toBe(1000);
    expect(await outcomeOf(Candidate.start(server.url, pin, 'Cleo'))).toBe('409 examClosed');
  });

  it('admits new candidates but never resumes an exam whose answer key was available', async () => {
    const { start, post, extend, row } = await openSession({ holdReview: true });
    const anna = await start('Anna');
    await post('close');
    now += MINUTE;
    const { code } = await anna.result();
    await post('reopen', { until: now + 60 * MINUTE });
    await post('extra', { minutes: 60 });
    expect(await outcomeOf(extend('Anna', 60))).toBe('409 examEnded');
    expect(await anna.answerAll(MINUTE, items)).toMatchObject({ isOver: true, late: 16 });
    expect(await outcomeOf(anna.result())).toBe('409 reviewHeld');
    await start('Bert');
    expect((await row('Bert')).now.endsAt).toBe(now + 90 * MINUTE);
    expect(await lookUp(code)).toMatchObject({ isChanged: false, points: 0 });
  });

  it('extends the retention period with the closing time, and never shortens it', async () => {
    const { start, post } = await openSession({ keptDays: 10 });
    const anna = await start('Anna');
    await anna.act(0, { act: 'finish' });
    const { code } = await anna.result();
    await post('close');
    await post('reopen', { until: now + MINUTE });
    expect((await lookUp(code)).keptUntil).toBe(now + 60 * MINUTE + 10 * DAY);
    await post('reopen', { until: now + 30 * DAY });
    expect((await lookUp(code)).keptUntil).toBe(now + 40 * DAY);
    expect(await outcomeOf(post('reopen', { until: now }))).toBe('400 wrongWindow');
  });

  it('is left to the course if the session is one of its activities', async () => {
    const { activities, record } = await CourseClient.create(server.trainer, [{ exam: 'clusters-in-brief' }]);
    const id = activities[0] ?? '';
    expect((await server.trainer.getExamSession(id)).course).toEqual({
      courseId: record.id,
      coursePin: record.pin,
    });
    expect(await outcomeOf(server.trainer.request('POST', `trainer/exams/${id}/close`, {}))).toBe(
      '409 controlledByCourse',
    );
  });
});

describe('extra time for everyone', () => {
  it('covers later candidates, yields valid evidence and leaves earlier results unchanged', async () => {
    const { start, post, row } = await openSession();
    const anna = await start('Anna');
    await anna.act(0, { act: 'finish' });
    const { code } = await anna.result();
    await post('extra', { minutes: 10 });
    const bert = await start('Bert');
    expect((await row('Bert')).now.endsAt).toBe(now + 40 * MINUTE);
    now += 39 * MINUTE;
    await bert.answerAll(39 * MINUTE, items);
    // Taking the time away again must not make the stored answers late.
    await post('extra', { minutes: 0 });
    now += MINUTE;
    const { evidence } = await bert.result();
    expect(evidence.result.points).toBe(1000);
    expect(await runEvidenceCommand(evidence, server.url)).toMatch(/^0 /);
    expect((await anna.result()).code).toBe(code);
  });
});

it('delivers simultaneous announcements to the lobby and to candidates who are working', async () => {
  const { start, post, pin } = await openSession();
  const anna = await start('Anna');
  await Promise.all(['One', 'Two', 'Three'].map((text) => post('announcements', { text })));
  const bert = new Candidate(server.url, 'Bert');
  await bert.join(pin);
  const { announcements = [] } = (await anna.send(0)).session ?? {};
  expect(announcements.map(({ id }) => id)).toEqual([1, 2, 3]);
  expect(announcements.map(({ text }) => text).sort()).toEqual(['One', 'Three', 'Two']);
  expect((await bert.request<OpenExamResponse>('GET', 'exam')).now.session).toMatchObject({ announcements });
  expect(await outcomeOf(post('announcements', { text: ' ' }))).toMatch(/^400 /);
});

it('shows a paper in progress with the same answers and lab grades as the signed result', async () => {
  const { start, row } = await openSession({ examId: 'availability' });
  const anna = await start('Anna');
  await anna.answerAll(0, items);
  await anna.submitLabs((id, seed) => solvedLab(getBuiltInLevel(id), seed));
  const path = `candidates/${(await row('Anna')).id}/paper`;
  const during = await get<CandidatePaperReview>(path);
  const answerTo = (id: string) =>
    during.sitting.tasks.flatMap((task) => (task.id === id && task.kind === 'item' ? task.answer : []));
  expect(during.items.filter((item) => isCorrectAnswer(item, answerTo(item.id)))).toHaveLength(
    during.sitting.tasks.length - 5,
  );
  expect(Object.values(during.labs).map(({ grade }) => grade)).toEqual([100, 100, 100, 100, 100]);
  expect(during.score).toBeNull();
  await anna.act(0, { act: 'finish' });
  const after = await get<CandidatePaperReview>(path);
  expect([after.sitting.tasks, after.labs]).toEqual([during.sitting.tasks, during.labs]);
  expect(after.score).toEqual({ points: 1000, isPassed: true });
});

it('lists certificates and analyzes questions for graded papers only', async () => {
  const { id, start, post } = await openSession();
  const [anna, bert, cleo] = [await start('Anna'), await start('Bert'), await start('Cleo')];
  await Promise.all([anna, cleo].map((one) => one.answerAll(0, items)));
  await Promise.all([anna, bert].map((one) => one.act(0, { act: 'finish' })));
  await post('center', { name: ' Contoso Academy ' });
  const { code } = await anna.result();
  const { certificates } = await get<{ certificates: IssuedCertificate[] }>(`exams/${id}/certificates`);
  expect(certificates).toMatchObject([{ name: 'Anna', code, points: 1000 }]);
  expect((await lookUp(code)).center).toBe('Contoso Academy');
  const { papers, questions } = await get<QuestionAnalysis>(`exams/${id}/analysis`);
  expect(papers).toBe(2);
  expect(questions).toMatchObject(Array(16).fill({ asked: 2, correct: 1, unanswered: 1 }));
});
