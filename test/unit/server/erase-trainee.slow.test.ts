import { randomUUID } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { PlannedActivity, StoredTrainee } from '#classroom';
import { initI18n, loadTranslations } from '#i18n';
import { ClassStore, openPostgres, openSqlite } from '#server';
import { storeVote } from '../../../src/server/votes/vote-store.ts';
import { Instructor } from '../../support/class/archive-client.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { findInTables } from '../../support/class/find-in-tables.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { TeamClient } from '../../support/class/team-client.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { findFreePort } from '../../support/free-port.ts';

const LAB = '00-first-five-minutes';
const QUIZ = { quiz: 'Check', topics: ['70-284.storage'], questions: 2, minutes: 10 };
const NAME = 'Zelda Quist';

describe.each(['SQLite', ...(hasPostgres() ? ['PostgreSQL'] : [])])('erasing a trainee on %s', (kind) => {
  let folder: string;
  let postgres: TemporaryPostgres | undefined;
  let server: TestServer;

  beforeAll(async () => {
    await initI18n('en');
    await loadTranslations();
    folder = mkdtempSync(join(tmpdir(), 'cluster-room-erase-'));
    if (kind === 'PostgreSQL') postgres = new TemporaryPostgres(await findFreePort());
    const database = postgres ? await openPostgres(postgres.address) : openSqlite(join(folder, 'class.db'));
    const store = await ClassStore.open(database);
    server = { ...(await startTestServer({ store })), store };
  });
  afterAll(async () => {
    await server.close();
    postgres?.close();
    rmSync(folder, { recursive: true });
  });

  const post = (path: string, body: object = {}) => server.trainer.request('POST', `trainer/${path}`, body);
  const remove = (path: string) => server.trainer.request('DELETE', `trainer/${path}`);
  const list = async (id: string) =>
    (await server.trainer.request<{ trainees: StoredTrainee[] }>('GET', `trainer/classes/${id}/trainees`))
      .trainees;
  const idOf = async (classId: string, name = NAME) =>
    (await list(classId)).find((one) => one.name === name)?.id ?? expect.fail();
  const erase = async (classId: string) => remove(`classes/${classId}/trainees/${await idOf(classId)}`);
  /** Returns the trainee's name and the IDs of all their seats. */
  const listTraces = async () => {
    const seats = await server.store.db.selectFrom('seats').select('id').where('name', '=', NAME).execute();
    return [NAME, ...seats.map(({ id }) => id.split('/').at(-1) ?? id)];
  };
  const expectNoTrace = async (traces: readonly string[]) => {
    expect(await findInTables(server.store, traces)).toEqual([]);
    for (const file of readdirSync(folder))
      expect(readFileSync(join(folder, file)).includes(NAME), file).toBe(false);
  };
  const startCourse = async (plan: readonly (string | PlannedActivity)[], ...names: string[]) => {
    const course = await CourseClient.create(server.trainer, plan);
    const trainees: CourseTrainee[] = [];
    for (const name of names) trainees.push(await CourseTrainee.join(server.url, course.record.pin, name));
    for (const index of plan.keys()) await course.setState(index, 'open');
    return { course, id: course.record.id, trainees };
  };

  it('leaves no trace in a course, even in removed work and activities, and changes nobody else', async () => {
    const { course, id, trainees } = await startCourse([LAB, QUIZ, LAB, QUIZ], NAME, 'Ben');
    const [zelda = expect.fail(), ben = expect.fail()] = trainees;
    const [lab = '', quiz, removedLab, unusedQuiz] = course.activities;
    const trainee = await idOf(id);
    const details = { name: NAME, studentId: 'student-4711', email: 'zq@example.org' };
    await post(`courses/${id}/roster`, { names: [], details: [details] });
    // A simulation command stores the attempt and the seed of each run in progress under its seat's ID.
    const desks = await Promise.all(
      trainees.map(async (one) => DeskClient.open(server.url, (await one.enter(lab)).token)),
    );
    const closeDesks = () => void desks.map((desk) => desk.close());
    onTestFinished(closeDesks);
    const [own = '', other = ''] = desks.map(({ seat }) => seat.id);
    await pollUntil(async () => (await server.store.states(lab)).size === 2, 'both runs');
    // The runs count as in progress a little longer, but must not log the command before they are played below.
    closeDesks();
    const action = { type: 'pauseNode', node: 'NODE2' } as const;
    await server.trainer.sendCommand(lab, { id: 'action', to: 'all', at: null, do: action });
    const [{ attempts, seeds } = expect.fail()] = await server.trainer.listCommands(lab);
    for (const bySeat of [attempts, seeds])
      expect(bySeat).toEqual({ [own]: expect.any(Number), [other]: expect.any(Number) });
    for (const one of trainees) for (const activity of [lab, removedLab]) await one.play(activity, 1, true);
    await server.trainer.sendCommand(lab, { id: 'private', to: [own], at: null, say: `Well done, ${NAME}` });
    await server.trainer.sendCommand(lab, { id: 'shared', to: [own, other], at: null, say: 'Take a break' });
    await remove(`seats/${own}?reason=private-reason`);
    await zelda.play(lab, 1, true);
    const candidate = new Candidate(server.url, NAME).setToken((await zelda.enter(quiz)).token);
    await candidate.begin();
    await candidate.act(1000, { act: 'finish' });
    for (const activity of [quiz, unusedQuiz])
      await post(`seats/${trainee}/adjustments/${activity}`, { override: 80, reason: 'private-reason' });
    await storeVote(server.store.db, trainee, { module: 'm', screen: 's', choice: 'a' });
    const before = await course.gradebook();
    for (const activity of [removedLab, unusedQuiz]) await remove(`classes/${activity}`);
    const traces = [...(await listTraces()), details.studentId, details.email, 'private-reason'];
    expect(await findInTables(server.store, traces)).toEqual(
      expect.arrayContaining([
        'adjustments',
        'exam_results',
        'history',
        'orders',
        'pieces',
        'trainee_details',
        'votes',
      ]),
    );

    await erase(lab);
    await expectNoTrace(traces);
    expect(await outcomeOf(zelda.progress())).toBe('404 noSeat');
    expect(await server.trainer.listCommands(lab)).toMatchObject([
      { id: 'action', to: [other], attempts: { [other]: 1 }, seeds: { [other]: seeds?.[other] } },
      { id: 'shared', to: [other] },
    ]);
    for (const n of [3, 2]) await post(`classes/${id}/history/${n}/restore`);
    const after = await course.gradebook();
    expect(after.rows).toEqual(before.rows.filter(({ name }) => name === 'Ben'));
    expect(after.history?.at(-1)).toMatchObject({
      kind: 'traineeErased',
      n: 4,
      by: 'admin',
      canRestore: false,
    });
    await ben.play(lab, 2, true);
  });

  it('erases a member of a team and of a former team, and keeps a run only for the other members', async () => {
    const teamLab = { lab: '63-dead-storage-path', teams: 2 } as const;
    const { course, id, trainees } = await startCourse([teamLab], NAME, 'Ben');
    const [lab = ''] = course.activities;
    const open = async (trainee: CourseTrainee | undefined) => {
      const client = await TeamClient.open(server.url, (await trainee?.enter(lab))?.token ?? '');
      onTestFinished(() => client.close());
      return client;
    };
    const say = async (trainee: CourseTrainee | undefined, text: string) =>
      new InstructorClient(server.url)
        .setToken((await trainee?.enter(lab))?.token ?? '')
        .request('POST', 'team/events', { id: randomUUID(), attempt: 1, action: { kind: 'message', text } });
    const [zelda, ben] = trainees;
    const first = [await open(zelda), await open(ben)];
    const command = { type: 'pauseNode', node: 'NODE2' } as const;
    const pause = async (host: TeamClient | undefined) => {
      await host?.submit(command);
      await pollUntil(
        async () => (await server.store.state(host?.visit.teamId ?? ''))?.seq === 1,
        'the upload',
      );
    };
    await pause(first.find(({ host }) => host !== null));
    await say(ben, `Thanks, ${NAME}`);
    await post(`classes/${lab}/teams`, { trainee: await idOf(id), team: null });
    const alone = await open(zelda);
    await pause(alone);
    await say(zelda, 'private-message');
    const traces = [...(await listTraces()), 'private-message'];
    expect(await findInTables(server.store, [NAME])).toEqual(['history', 'seats', 'team_events']);

    await erase(id);
    await pollUntil(() => alone.ended !== null, 'the end of the visit');
    await expectNoTrace(traces);
    expect(await findInTables(server.store, [alone.visit.teamId])).toEqual(['seats', 'teams']);
    expect(await server.trainer.desks(lab)).toMatchObject([{ members: [{ name: 'Ben' }], doubt: null }]);
    expect((await open(ben)).session.log()).toMatchObject([{ command }]);
  });

  it('erases a removed trainee from a class, and only for the owner of the class', async () => {
    const { id, pin } = await server.trainer.createClass();
    const desk = await DeskClient.join(server.trainer, server.url, pin, NAME);
    onTestFinished(() => desk.close());
    await server.trainer.sendCommand(id, { id: 'private', to: [desk.seat.id], at: null, say: 'Hello' });
    await remove(`seats/${desk.seat.id}`);
    await post(`classes/${id}/history/1/purge`);
    expect(await list(id)).toEqual([{ id: desk.seat.id, name: NAME, removedAt: expect.any(Number) }]);
    const path = `trainer/classes/${id}/trainees/${desk.seat.id}`;
    const colleague = new InstructorClient(server.url);
    await colleague.signIn((await server.trainer.addInstructor('colleague')).password, 'colleague');
    expect(await outcomeOf(colleague.request('DELETE', path))).toBe('404 noClass');
    await erase(id);
    await expectNoTrace([NAME, desk.seat.id]);
    expect(await outcomeOf(server.trainer.request('DELETE', path))).toBe('404 noSeat');
  });

  it('erases a candidate with their appeal and certificate', async () => {
    const { id, pin } = await server.trainer.createExamSession();
    const candidate = new Candidate(server.url, NAME);
    await candidate.join(pin);
    await candidate.begin();
    await candidate.act(1000, { act: 'finish' });
    const { code, evidence } = await candidate.result();
    const task = evidence.sitting.tasks[0]?.id;
    await candidate.request('POST', 'exam/appeals', { task, said: 'private-appeal' });
    const verify = () => outcomeOf(candidate.request('GET', `certificates/${code}`));
    expect(await verify()).toBe('ok');
    const traces = [...(await listTraces()), code, 'private-appeal'];
    await erase(id);
    await expectNoTrace(traces);
    expect(await verify()).toMatch(/noCertificate/);
  });

  it('does not touch the original course when a trainee is erased from a loaded archive', async () => {
    const { course, id, trainees } = await startCourse([LAB], NAME);
    await trainees[0]?.play(course.activities[0], 1, true);
    const trainee = await idOf(id);
    await post(`seats/${trainee}/adjustments/${course.activities[0]}`, {
      override: 80,
      reason: 'Oral check',
    });
    const { rows } = await course.gradebook();
    await remove(`seats/${trainee}`);
    const instructor = new Instructor(server.url, await server.trainer.signIn(server.password));
    const { class: copy } = await instructor.load(await instructor.download(course.record));
    await post(`classes/${id}/history/1/restore`);
    await erase(copy.id);
    expect([await list(copy.id), (await course.gradebook()).rows]).toEqual([[], rows]);
  });
});
