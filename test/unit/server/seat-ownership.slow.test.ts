import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { PlannedActivity } from '#classroom';
import { ClassStore } from '#server';
import { createSession, sessionToRecordedRun } from '#session';
import { restoreLabRun } from '../../../src/app/classroom/hosted-exam/restore-lab-run.ts';
import { ServerScripts } from '../../../src/app/classroom/server-scripts.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { describeEachDatabase } from '../../support/class/each-database.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { TeamClient } from '../../support/class/team-client.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { typeScript } from '../../support/powershell-files.ts';

const LAB = '00-first-five-minutes';
const QUIZ = { quiz: 'Quiz', topics: ['70-223.cluster-service'], questions: 3, minutes: 10 };
const POLLING = { timeout: 20_000 };

let server: TestServer;

const as = (token = '') => new InstructorClient(server.url).setToken(token);
const join = ({ record }: CourseClient, name: string, code?: string) =>
  CourseTrainee.join(server.url, record.pin, name, code);

async function openCourse(activities: readonly (string | PlannedActivity)[], names: readonly string[] = []) {
  const course = await CourseClient.create(server.trainer, activities);
  if (names.length > 0) await server.trainer.request('POST', `${course.path}/roster`, { names });
  return course;
}

async function replaceCode(trainee: CourseTrainee): Promise<void> {
  await server.trainer.request('POST', `trainer/seats/${(await trainee.progress()).trainee.id}/code`, {});
}

/** Asks for admission, and returns a function that polls the request as the browser does. */
async function ask(pin: string, name: string) {
  const { token } = await as().request<{ token: string }>('POST', 'join', {
    pin,
    name,
    asksInstructor: true,
  });
  return () => as(token).request<{ number: string; token: string | null }>('GET', 'seat/request');
}

async function startQuiz(course: CourseClient, trainee: CourseTrainee): Promise<void> {
  await new Candidate(server.url, '').setToken((await trainee.enter(course.activities[0])).token).begin();
}

function declareRosterTests(): void {
  it('gives a roster name only to someone who has its code', async () => {
    const course = await openCourse([LAB], ['Anna', 'Ben']);
    expect(await outcomeOf(join(course, 'Anna'))).toBe('401 needsCode');
    expect(await outcomeOf(join(course, 'Anna', await course.codeOf('Ben')))).toBe('403 wrongCode');
    expect((await course.gradebook()).rows.map(({ hasJoined }) => hasJoined)).toEqual([false, false]);
    const anna = await join(course, 'anna', await course.codeOf('Anna'));
    expect((await anna.progress()).trainee).toMatchObject({ name: 'Anna', hasJoined: true });
  });

  it('admits the browser that the instructor selects, and denies the other one with that name', async () => {
    const { record } = await openCourse([LAB], ['Anna']);
    const [anna, impostor] = [await ask(record.pin, 'anna'), await ask(record.pin, 'Anna')];
    const { number, token: early } = await anna();
    const requests = await server.trainer.listRequests(record.id);
    expect([early, requests]).toMatchObject([
      null,
      Array(2).fill({ name: 'Anna', kind: 'roster', isContested: true }),
    ]);
    expect(requests.map((one) => one.number).sort()).toEqual([number, (await impostor()).number].sort());
    await server.trainer.answerRequests(
      record.id,
      true,
      requests.filter((one) => one.number === number).slice(0, 1),
    );
    const outcomes = await Promise.allSettled([anna(), impostor()]);
    const tokens = outcomes.flatMap((one) => (one.status === 'fulfilled' ? [one.value.token] : []));
    expect(tokens).toHaveLength(1);
    expect(await as(tokens[0] ?? '').request('GET', 'course')).toMatchObject({ trainee: { name: 'Anna' } });
    expect(await server.trainer.listRequests(record.id)).toEqual([]);
  });

  it("lets no other instructor see or answer a course's requests, or replace a code", async () => {
    const course = await openCourse([LAB]);
    const anna = await join(course, 'Anna');
    const other = as();
    await other.signIn((await server.trainer.addInstructor('Olga')).password, 'Olga');
    const code = other.request('POST', `trainer/seats/${(await anna.progress()).trainee.id}/code`, {});
    expect([
      await outcomeOf(code),
      await outcomeOf(other.answerRequests(course.record.id, true, [])),
    ]).toEqual(['404 noSeat', '404 noClass']);
  });

  it('points out a name that is not on the roster, and hides a request while nobody waits for it', async () => {
    const { record } = await openCourse([LAB], ['Anna']);
    const poll = await ask(record.pin, 'Ana');
    await server.store.db
      .updateTable('seat_requests')
      .set({ seen: Date.now() - 120_000 })
      .execute();
    expect(await server.trainer.listRequests(record.id)).toEqual([]);
    await poll();
    expect(await server.trainer.listRequests(record.id)).toMatchObject([{ name: 'Ana', kind: 'unlisted' }]);
  });

  it('erases the requests under the name of an erased trainee', async () => {
    const course = await openCourse([LAB], ['Anna']);
    await ask(course.record.pin, 'ANNA');
    const [row] = (await course.gradebook()).rows;
    await server.trainer.request('DELETE', `trainer/classes/${course.record.id}/trainees/${row?.id}`);
    expect(await server.trainer.listRequests(course.record.id)).toEqual([]);
  });
}

function declareTokenTests(): void {
  it('ends every earlier token and connection with a replaced code, and keeps the work', async () => {
    const course = await openCourse([LAB, QUIZ]);
    for (const index of [0, 1]) await course.setState(index, 'open');
    const anna = await join(course, 'Anna');
    const former = await course.codeOf('Anna');
    const second = await join(course, 'Anna', former);
    await anna.play(course.activities[0], 1, true);
    const [lab, quiz] = [await anna.enter(course.activities[0]), await second.enter(course.activities[1])];
    const desk = await DeskClient.open(server.url, lab.token, { orders: [], have: 0, restarts: 1 });
    onTestFinished(() => desk.close());
    desk.simulateActivity(1000);
    await expect.poll(async () => (await server.store.state(desk.seat.id))?.attempt, POLLING).toBe(2);
    await replaceCode(anna);

    for (const token of [anna.token, second.token, lab.token, quiz.token])
      for (const variant of [token, token.split('.')[0]])
        expect(await outcomeOf(as(variant).request('GET', 'seat'))).toBe('404 noSeat');
    await expect.poll(() => desk.over, POLLING).toBe('unknown');
    expect(await outcomeOf(join(course, 'Anna', former))).toBe('403 wrongCode');
    const returned = await join(course, 'Anna', await course.codeOf('Anna'));
    expect((await returned.progress()).trainee.grades[0]?.percent).toBe(100);
  });

  it("ends the token of a team's desk when its host's code is replaced", async () => {
    const course = await openCourse([{ lab: '63-dead-storage-path', teams: 2 }]);
    const trainees = [await join(course, 'Anna'), await join(course, 'Ben')];
    await course.setState(0, 'open');
    const visits: TeamClient[] = [];
    for (const one of trainees)
      visits.push(await TeamClient.open(server.url, (await one.enter(course.activities[0])).token));
    onTestFinished(() => visits.forEach((visit) => void visit.close()));
    const host = visits.findLastIndex(({ visit }) => visit.deskToken !== null);
    const desk = as(visits[host]?.visit.deskToken ?? '');
    expect(await outcomeOf(desk.request('GET', 'seat/grading'))).toBe('ok');
    await replaceCode(trainees[host] ?? expect.fail());
    expect(await outcomeOf(desk.request('GET', 'seat/grading'))).toBe('404 noSeat');
  });
}

function declareSessionTests(): void {
  it("ends only this browser's tokens at sign-out", async () => {
    const course = await openCourse([LAB]);
    await course.setState(0, 'open');
    const atSchool = await join(course, 'Anna');
    const atHome = await join(course, 'Anna', await course.codeOf('Anna'));
    const labs = [await atSchool.enter(course.activities[0]), await atHome.enter(course.activities[0])];
    await as(atSchool.token).request('DELETE', 'seat/session');
    const tokens = [atSchool.token, labs[0]?.token, atHome.token, labs[1]?.token];
    const outcomes = await Promise.all(tokens.map((token) => outcomeOf(as(token).request('GET', 'seat'))));
    expect(outcomes).toEqual(['404 noSeat', '404 noSeat', 'ok', 'ok']);
  });

  it("keeps a trainee's scripts for their own browsers only", async () => {
    const course = await openCourse([LAB]);
    await course.setState(0, 'open');
    const enter = async (name: string, code?: string) =>
      as((await (await join(course, name, code)).enter(course.activities[0])).token);
    const [anna, ben] = [await enter('Anna'), await enter('Ben')];
    const scriptsWith = (text: string) => ({
      files: [],
      drafts: [{ node: 'NODE1', path: 'C:\\a.ps1', text }],
    });
    for (const text of ['first', 'second'])
      await anna.request('POST', `seat/scripts/${LAB}`, scriptsWith(text));
    const atHome = await enter('Anna', await course.codeOf('Anna'));
    expect(await atHome.request('GET', `seat/scripts/${LAB}`)).toEqual(scriptsWith('second'));
    expect(await ben.request('GET', `seat/scripts/${LAB}`)).toBeNull();
    expect(await outcomeOf(anna.request('POST', 'seat/scripts/other', scriptsWith('')))).toBe('404 noSeat');
    expect(await outcomeOf(anna.request('POST', `seat/scripts/${LAB}`, { files: 1 }))).toBe('400 malformed');
  });

  it("does not open a seat with a classmate's session", async () => {
    const course = await openCourse([LAB]);
    const [anna, ben] = [await join(course, 'Anna'), await join(course, 'Ben')];
    const mixed = `${anna.token.split('.')[0]}.${ben.token.split('.')[1]}`;
    expect(await outcomeOf(as(mixed).request('GET', 'course'))).toBe('404 noSeat');
  });
}

function declareExamScriptTests(): void {
  it("restores the scripts of an exam's lab for their author, and for no other candidate", async () => {
    const { pin } = await server.trainer.createExamSession({ examId: 'availability' });
    const enroll = async (name: string) =>
      (await as().request<{ token: string }>('POST', 'join', { pin, name })).token;
    const [anna, ben] = [await enroll('Anna'), await enroll('Ben')];
    const begin = (token: string) => new Candidate(server.url, '').setToken(token).begin();
    const [{ paper }] = [await begin(anna), await begin(ben)];
    const level = paper?.levels[0] ?? expect.fail();
    const session = createSession({ level, seed: 1 });
    typeScript(session, 'C:\\a.ps1', 'Get-Service');
    // The browser requests paths on its own origin.
    const { fetch } = globalThis;
    vi.stubGlobal('fetch', (path: string, init: RequestInit) => fetch(new URL(path, server.url), init));
    onTestFinished(() => void vi.unstubAllGlobals());
    await new Promise((stored) => new ServerScripts(anna, level.id, stored).save(session.workspace.get()));

    const scripts = await new ServerScripts(anna, level.id).fetch();
    const restored = await restoreLabRun(level, 1, sessionToRecordedRun(session), scripts);
    expect(restored?.save).toMatchObject({
      workspace: { files: [{ name: 'a.ps1', lines: ['Get-Service'] }] },
    });
    expect(await as(ben).request('GET', `seat/scripts/${level.id}`)).toBeNull();
    expect(await outcomeOf(as(anna).request('POST', `seat/scripts/${LAB}`, scripts))).toBe('404 noSeat');
  });
}

function declarePaperTests(): void {
  it('draws a shared paper and a shared lab from a secret, and not from the PIN', async () => {
    const exam = await server.trainer.createExamSession({ draw: 'same' });
    const candidates = ['Anna', 'Ben', 'Cleo'].map((name) => new Candidate(server.url, name));
    await Promise.all(candidates.map((one) => one.join(exam.pin)));
    const rows = await server.store.db
      .selectFrom('exam_seats')
      .select('seed')
      .where('class', '=', exam.id)
      .execute();
    expect(new Set(rows.map(({ seed }) => seed)).size).toBe(1);
    expect(rows[0]?.seed).not.toBe(Number(exam.pin));

    const lab = await server.trainer.createClass({ seeds: 'same' });
    await Promise.all(['Anna', 'Ben'].map((name) => as().request('POST', 'join', { pin: lab.pin, name })));
    const labSeeds = (await server.store.seatsOf(lab.id)).map(({ seed }) => seed);
    expect(new Set(labSeeds).size).toBe(1);
    expect(labSeeds).not.toContain(Number(lab.pin));
  });

  it('locks an exam session when its first candidate starts, and lets the instructor admit a latecomer', async () => {
    const { id, pin } = await server.trainer.createExamSession({ draw: 'own' });
    const ben = new Candidate(server.url, 'Ben');
    await ben.join(pin);
    await Candidate.start(server.url, pin, 'Anna');
    expect(await outcomeOf(new Candidate(server.url, 'Spare').join(pin))).toBe('403 admissionLocked');

    const late = await ask(pin, 'Cleo');
    expect(await server.trainer.listRequests(id)).toMatchObject([{ name: 'Cleo', kind: 'new' }]);
    await server.trainer.answerRequests(id, true);
    expect(
      (await new Candidate(server.url, '').setToken((await late()).token ?? '').begin()).paper,
    ).not.toBeNull();

    await server.trainer.unlock(id);
    await ben.begin();
    expect(await outcomeOf(new Candidate(server.url, 'Dora').join(pin))).toBe('ok');
  });

  it('locks a course when a graded quiz starts, and still admits a roster code', async () => {
    const course = await openCourse([QUIZ]);
    await server.trainer.request('POST', `${course.path}/roster`, { names: ['Ben'], lockAdmission: false });
    await course.setState(0, 'open');
    await startQuiz(course, await join(course, 'Anna'));
    expect(await outcomeOf(join(course, 'Spare'))).toBe('403 notOnRoster');
    await startQuiz(course, await join(course, 'Ben', await course.codeOf('Ben')));
  });

  it('keeps a course without a roster open during an ungraded quiz', async () => {
    const course = await openCourse([{ ...QUIZ, weight: 0 }]);
    await course.setState(0, 'open');
    await startQuiz(course, await join(course, 'Anna'));
    expect(await outcomeOf(join(course, 'Ben'))).toBe('ok');
  });
}

describeEachDatabase('seats', (open) => {
  beforeAll(async () => {
    server = await startTestServer({ store: await ClassStore.open(await open()) });
  });
  afterAll(() => server.close());
  declareRosterTests();
  declareTokenTests();
  declareSessionTests();
  declareExamScriptTests();
  declarePaperTests();
});
