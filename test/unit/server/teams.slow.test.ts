import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { getDeskProgress, type PlannedLab, type RemovalPreview, type TeamLineup } from '#classroom';
import { simVersion } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { ClassStore, openPostgres } from '#server';
import { createSession } from '#session';
import { gradebookTables } from '../../../src/app/classroom/instructor/course/gradebook-export.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { diagnosedSolutionOf } from '../../support/cases.ts';
import { Instructor, listGrades } from '../../support/class/archive-client.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { pollUntil } from '../../support/class/crash-test.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { play, solutionOf, splitSolution } from '../../support/class/solution.ts';
import { playAsTeam, TeamClient } from '../../support/class/team-client.ts';
import { hasPostgres, TemporaryPostgres } from '../../support/class/temporary-postgres.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { currentLabIds } from '../../support/current-labs.ts';
import { findFreePort } from '../../support/free-port.ts';

const level = getBuiltInLevel('63-dead-storage-path');
const SEED = 1;
const solution = solutionOf(level, SEED);
const UNPLUG = { type: 'disconnectCable', port: 'NODE2/psu1' } as const;
const PAUSE = { type: 'pauseNode', node: 'NODE2' } as const;

let server: TestServer;
beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
  server = await startTestServer();
});
afterAll(() => server.close());

/** Starts the first of a course's two team labs, with a fixed seed. */
async function startLab(
  names: readonly string[],
  settings: Partial<PlannedLab> = {},
  { url, store, trainer } = server,
) {
  const lab = { lab: level.id, teams: 3, ...settings } as const;
  const course = await CourseClient.create(trainer, [lab, lab]);
  const [labId = ''] = course.activities;
  const trainees = new Map<string, CourseTrainee>();
  const join = async (name: string) => {
    const trainee = await CourseTrainee.join(url, course.record.pin, name);
    // Trainees who join within the same millisecond would be in random order.
    await store.db
      .updateTable('seats')
      .set({ joined: trainees.set(name, trainee).size })
      .where('class', '=', course.record.id)
      .where('name', '=', name)
      .execute();
    return trainee;
  };
  for (const name of names) await join(name);
  await course.setState(0, 'current');
  await store.db.updateTable('seats').set({ seed: SEED }).where('class', '=', labId).execute();
  const enter = async (name: string) => (await (trainees.get(name) ?? (await join(name))).enter(labId)).token;
  const lineup = () => trainer.request<TeamLineup>('GET', `trainer/classes/${labId}/teams`);
  return {
    course,
    labId,
    join,
    enter,
    lineup,
    /** Moves a trainee to the team with this number, or to a new one. */
    async move(name: string, number?: number) {
      const trainee = (await course.gradebook()).rows.find((row) => row.name === name)?.id;
      const team = (await lineup()).teams.find((one) => one.name === `Team ${number}`)?.id ?? null;
      return outcomeOf(trainer.request('POST', `trainer/classes/${labId}/teams`, { trainee, team }));
    },
    async open(name: string, at = url) {
      const client = await TeamClient.open(at, await enter(name));
      onTestFinished(() => client.close());
      return client;
    },
    async post(name: string, action: object, fields: object = {}) {
      const client = new InstructorClient(url).setToken(await enter(name));
      return outcomeOf(
        client.request('POST', 'team/events', { id: randomUUID(), attempt: 1, action, ...fields }),
      );
    },
    /** Makes a member absent without waiting for the timeout. */
    expire: (role: 'operator' | 'lead') =>
      store.db
        .updateTable('team_members')
        .set({ seen: 1 })
        .where('class', '=', labId)
        .where('role', '=', role)
        .execute(),
    listTeams: async (id = labId) =>
      (await trainer.desks(id)).map(({ members = [] }) => members.map(({ name }) => name).join(' ')),
    listPercents: async () => (await course.gradebook()).rows.map(({ grades }) => grades[0]?.percent),
  };
}

describe('forming teams', () => {
  it('places everyone when the lab starts, adds latecomers, and rotates the roles in the next lab', async () => {
    const { course, enter, listTeams } = await startLab(['A', 'B', 'C', 'D', 'Team 1']);
    expect(await listTeams()).toEqual(['A B C', 'D Team 1']);
    await enter('F');
    await course.setState(1, 'current');
    expect(await listTeams(course.activities[1])).toEqual(['B C A', 'Team 1 F D']);
    for (const name of ['G', 'H', 'G']) await enter(name);
    await course.setState(0, 'current');
    expect(await listTeams()).toEqual(['A B C', 'D Team 1 F', 'G H']);
    expect((await course.gradebook()).rows[0]?.grades[0]?.status).toBe('ungraded');
  });

  it('lets a member swap with the incident lead, together with their messages, until the run begins', async () => {
    const { enter, open, post, listTeams } = await startLab(['A', 'B', 'C']);
    const swap = async (name: string) =>
      outcomeOf(
        new InstructorClient(server.url).setToken(await enter(name)).request('POST', 'team/lead', {}),
      );
    await post('A', { kind: 'message', text: 'I have only a phone' });
    expect([await swap('A'), await listTeams()]).toEqual(['ok', ['C B A']]);
    expect((await open('C')).events).toMatchObject([{ member: 'lead' }]);
    await post('B', { kind: 'command', command: UNPLUG });
    expect(await swap('B')).toBe('409 rolesFixed');
  });

  it('lets the instructor place a latecomer and move the host in a running lab', async () => {
    const { join, open, post, move, lineup, listTeams } = await startLab(['A', 'B', 'C', 'D', 'E']);
    const [operator, technician] = [await open('A'), await open('B')];
    await technician.submit(UNPLUG);
    const api = new InstructorClient(server.url).setToken((await join('F')).token);
    expect((await lineup()).unplaced).toMatchObject([{ name: 'F' }]);
    expect(await api.request('GET', 'course/current')).not.toHaveProperty('isAwaited');
    expect([await move('F', 1), await move('A', 2), await move('F', 1)]).toEqual([
      '409 teamFull',
      'ok',
      'ok',
    ]);
    expect([await listTeams(), (await lineup()).unplaced]).toEqual([['F B C', 'D E A'], []]);
    expect(await api.request('GET', 'course/current')).toMatchObject({ isAwaited: true });
    await pollUntil(() => operator.ended === 'outdated', 'the move');
    expect(await post('A', { kind: 'ready' }, { teamId: operator.visit.teamId })).toBe('409 moved');
    const latecomer = await open('F');
    expect(latecomer.session.log()).toMatchObject([{ command: UNPLUG }]);
    expect(latecomer.events.at(-1)).toMatchObject({
      member: 'operator',
      action: { kind: 'left', name: 'A' },
    });
    expect([(await open('A')).visit.member, latecomer.host === null]).toEqual(['lead', false]);
  });

  it('gives a restored trainee a free role if their own has been filled', async () => {
    const { course, join, move, listTeams } = await startLab(['A', 'B']);
    const { id } = course.record;
    await server.trainer.request('DELETE', `trainer/seats/${(await course.gradebook()).rows[0]?.id}`);
    for (const name of ['C', 'D']) await join(name).then(() => move(name, 1));
    const restore = () =>
      outcomeOf(server.trainer.request('POST', `trainer/classes/${id}/history/1/restore`, {}));
    expect([await restore(), await move('D'), await restore()]).toEqual(['409 teamFull', 'ok', 'ok']);
    expect(await listTeams()).toEqual(['C B A', 'D']);
  });

  it('is offered only for a suitable lab that has no trainees yet', async () => {
    const { course } = await startLab(['A']);
    expect(await outcomeOf(course.update(0, { settings: {} }))).toBe('409 teamsFixed');
    expect(await outcomeOf(course.update(1, { settings: {} }))).toBe('ok');
    const creating = CourseClient.create(server.trainer, [{ lab: '00-first-five-minutes', teams: 2 }]);
    expect(await outcomeOf(creating)).toBe('400 teamsNeedCase');
  });
});

it.each(currentLabIds)('%s is verified and graded in a course, in a team and alone', async (id) => {
  const { course, labId, open, listPercents } = await startLab(['A', 'B', 'C'], { lab: id, weight: 1 });
  const team = [await open('A'), await open('B'), await open('C')];
  await playAsTeam(team, diagnosedSolutionOf(getBuiltInLevel(id), SEED));
  expect(await listPercents()).toEqual([100, 100, 100]);

  const soloId = course.activities[1] ?? '';
  await course.update(1, { state: 'current', settings: {} });
  await (await CourseTrainee.join(server.url, course.record.pin, 'D')).play(soloId, 1, true);
  for (const lab of [labId, soloId])
    expect(await server.trainer.desks(lab)).toMatchObject([
      { doubt: null, attempts: [{ score: { medal: 'gold' } }] },
    ]);
});

describe('the server', () => {
  it('rejects a command outside the sender’s role or team, and stores a repeated request once', async () => {
    const { labId, open, post } = await startLab(['A', 'B', 'C', 'D', 'E']);
    const [other] = await server.trainer.desks(labId);
    const fault = { type: 'injectFault', fault: 'hang', target: { kind: 'node', node: 'NODE1' } };
    const unplug = { kind: 'command', command: UNPLUG };
    expect(await post('C', unplug)).toBe('403 notInRole');
    expect(await post('B', { kind: 'command', command: PAUSE })).toBe('403 notInRole');
    expect(await post('A', { kind: 'command', command: fault })).toBe('403 notInRole');
    expect(await post('B', { kind: 'command', command: { type: 'disconnectCable' } })).toBe('400 malformed');
    expect(await post('E', unplug, { team: other?.id })).toBe('400 malformed');
    expect(await post('E', { kind: 'message', text: 'x'.repeat(501) })).toBe('400 malformed');
    for (const _ of [1, 2]) expect(await post('E', unplug, { id: 'same' })).toBe('ok');
    expect((await open('A')).events).toEqual([]);
    expect((await open('D')).session.log()).toMatchObject([{ command: UNPLUG }]);
  });

  it.each([
    ['is outside the host’s role', UNPLUG, 'trainee:operator'],
    ['names another member', PAUSE, 'trainee:lead'],
    ['names no member', PAUSE, 'trainee:1'],
    ['was never sent', UNPLUG, 'trainee:technician/9'],
    ['differs from the one that was sent', UNPLUG, 'trainee:technician/2'],
    ['has already been executed', UNPLUG, 'trainee:technician/1'],
  ] as const)('does not store an uploaded command that %s', async (_, command, actor) => {
    const { open, post } = await startLab(['A', 'B', 'C']);
    const [operator, technician] = [await open('A'), await open('B')];
    await technician.submit(UNPLUG);
    operator.connection.close();
    await post('B', { kind: 'command', command: { ...UNPLUG, port: 'NODE1/psu1' } });
    operator.session.submit(command, actor);
    operator.host?.sync();
    await pollUntil(() => operator.host?.over === 'unknown', 'the rejection');
    expect((await open('C')).session.log()).toHaveLength(1);
  });

  it('does not store half of a forwarded action, and has the next host execute all of it', async () => {
    const { open, post } = await startLab(['A', 'B']);
    const host = await open('A');
    host.connection.close();
    const other = { ...UNPLUG, port: 'NODE1/psu1' };
    expect(await post('B', { kind: 'command', command: UNPLUG, following: [PAUSE] })).toBe('403 notInRole');
    expect(await post('B', { kind: 'command', command: UNPLUG, following: [other] })).toBe('ok');
    expect(await post('B', { kind: 'rejected', event: 1, reason: '', params: {} })).toBe('403 notInRole');
    host.session.submit(UNPLUG, 'trainee:technician/1');
    host.host?.sync();
    await pollUntil(() => host.host?.over === 'unknown', 'the rejection of half an action');
    expect((await open('A')).session.log()).toMatchObject([{ command: UNPLUG }, { command: other }]);
  });

  it('stores nothing from a host after the next one has read the log', async () => {
    const { open, enter } = await startLab(['A', 'B']);
    const earlier = await open('A');
    earlier.connection.close();
    await earlier.submit(PAUSE);
    await pollUntil(() => earlier.host?.isFullyAcknowledged() === true, 'the acknowledgment');
    await new InstructorClient(server.url)
      .setToken(await enter('A'))
      .request('POST', 'team/visits', { simVersion });
    await earlier.submit({ ...PAUSE, type: 'resumeNode' });
    await pollUntil(() => earlier.host?.over === 'unknown', 'the rejection');
    expect((await open('B')).session.log()).toMatchObject([{ command: PAUSE }]);
  });

  it('ends a member’s earlier visit', async () => {
    const { open } = await startLab(['A', 'B']);
    const first = await open('B');
    await open('B');
    await expect.poll(() => first.ended, { timeout: 30_000 }).toBe('elsewhere');
  });
});

/** The operator loses their connection halfway, while a command is waiting for them. */
async function expectTakeover(first: TestServer, secondUrl: string): Promise<void> {
  const { labId, open, post, expire } = await startLab(['A', 'B', 'C'], {}, first);
  const [operator, technician, lead] = [await open('A'), await open('B', secondUrl), await open('C')];
  const [waiting = expect.fail(), ...entries] = solution.entries.slice(1);
  await playAsTeam([operator, technician, lead], {
    entries: solution.entries.slice(0, 1),
    endMs: waiting.at,
  });
  operator.connection.close();
  expect(await post('B', { kind: 'command', command: waiting.command })).toBe('ok');
  await pollUntil(
    () => expire('operator').then(() => technician.ended === 'outdated'),
    'the change of roles',
  );
  const successor = await open('B', secondUrl);
  await operator.submit(PAUSE);
  await playAsTeam([successor, lead], { ...solution, entries });
  const solo = play(createSession({ level, seed: SEED }), solution);
  expect(lead.session.log().map(({ command }) => command)).toEqual(solo.log().map(({ command }) => command));
  expect(await first.trainer.desks(labId)).toMatchObject([
    { doubt: null, row: getDeskProgress(solo), attempts: [{ score: { medal: 'gold' } }] },
  ]);
}

describe('another member takes over without losing acknowledged work', () => {
  it('on SQLite', () => expectTakeover(server, server.url));

  it.runIf(hasPostgres())('across two servers on PostgreSQL', async () => {
    const postgres = new TemporaryPostgres(await findFreePort());
    onTestFinished(() => postgres.close());
    const start = async () => {
      const store = await ClassStore.open(await openPostgres(postgres.address));
      const started = await startTestServer({ store });
      onTestFinished(() => started.close());
      return { ...started, store };
    };
    await expectTakeover(await start(), (await start()).url);
  });
});

describe('a graded team lab', () => {
  async function playWithoutLead(lab: Awaited<ReturnType<typeof startLab>>, part = solution) {
    const operator = await lab.open('A');
    await lab.expire('lead');
    const team = [operator, await lab.open('B')];
    await playAsTeam(team, part);
    return team;
  }

  it('gives its points to the members who attended, and keeps them through a removal and an archive', async () => {
    const lab = await startLab(['A', 'B', 'C'], { weight: 1 });
    const { course, labId, listPercents, listTeams } = lab;
    const [operator] = await playWithoutLead(lab);
    await lab.open('C');
    expect(await listPercents()).toEqual([70, 70, null]);

    const instructor = new Instructor(server.url, await server.trainer.signIn(server.password));
    const loaded = await instructor.load(await instructor.download(course.record));
    expect(listGrades(await instructor.gradebook(loaded.class))).toEqual(
      listGrades(await course.gradebook()),
    );
    expect(await listTeams(loaded.class.settings.course?.activities[0])).toEqual(['A B C']);

    const [desk] = await server.trainer.desks(labId);
    await server.trainer.request('DELETE', `trainer/seats/${desk?.id}?grade=void`);
    expect([await listTeams(), await listPercents()]).toEqual([[], [null, null, null]]);
    await pollUntil(() => operator?.ended === 'removed', 'the end of the visit');
    await lab.enter('B');
    const { history = [] } = await course.gradebook();
    const removal = history.find(({ trainee }) => trainee?.name === 'B');
    await server.trainer.request('POST', `trainer/classes/${labId}/history/${removal?.n}/restore`, {});
    expect([await listTeams(), await listPercents()]).toEqual([['B'], [null, 70, null]]);
    await server.trainer.request('DELETE', `trainer/seats/${desk?.id}?grade=keep`);
    expect(await listPercents()).toEqual([null, 70, null]);
  });

  it('marks a dropout, keeps a grade through a move, and is removed and restored as a whole', async () => {
    const lab = await startLab(['A', 'B', 'C'], { weight: 1 });
    const { course, labId, listPercents, listTeams } = lab;
    (await lab.open('C')).close();
    await lab.post('A', { kind: 'active' });
    await playWithoutLead(lab);
    const gradebook = await course.gradebook();
    expect(await listPercents()).toEqual([70, 70, 70]);
    for (const table of ['grades', 'attempts'] as const)
      expect(gradebookTables[table](gradebook).map((row) => row.at(-1))).toEqual([
        'Took no part in',
        '',
        '',
        expect.stringContaining('Lab 1'),
      ]);
    expect((await course.findings()).labs[0]).toMatchObject({ runs: [{ trainees: ['A', 'B'] }] });
    const [team = expect.fail()] = (await lab.lineup()).teams;
    const [desk] = await server.trainer.desks(labId);
    expect(desk?.members?.map(({ tookNoPart }) => tookNoPart)).toEqual([undefined, undefined, true]);

    const preview = (seat = '') =>
      server.trainer.request<RemovalPreview>('GET', `trainer/seats/${seat}/removal`);
    expect((await preview(team.id)).members?.map(({ percent }) => percent)).toEqual([70, 70, 70]);
    await server.trainer.request('DELETE', `trainer/seats/${team.id}?grade=void`);
    expect(await listPercents()).toEqual([null, null, null]);
    await server.trainer.request('POST', `trainer/classes/${labId}/history/2/restore?team`, {});
    expect([await listTeams(), await listPercents()]).toEqual([['A B C'], [70, 70, 70]]);

    for (const name of ['B', 'C']) await lab.move(name);
    expect(await listTeams()).toEqual(['A', 'B', 'C']);
    expect(await listPercents()).toEqual([70, 70, 70]);
    const [, , idle] = (await course.gradebook()).rows;
    expect(idle?.grades[0]).toMatchObject({ isFromEarlierTeam: true, tookNoPart: true });
    await server.trainer.request('POST', `trainer/classes/${labId}/history/4/void`, {});
    expect(await listPercents()).toEqual([70, null, 70]);
  });

  it('does not credit a member with an attempt that they missed, even if they attend the next one', async () => {
    const lab = await startLab(['A', 'B', 'C'], { weight: 1 });
    const [operator] = await playWithoutLead(lab);
    const lead = await lab.open('C');
    const api = new InstructorClient(server.url).setToken(await lab.enter('C'));
    expect(await api.request('GET', 'seat/grading')).toMatchObject({ wasAbsent: true });
    const restarted = await DeskClient.open(server.url, operator?.visit.deskToken ?? '', {
      orders: [],
      have: 0,
      restarts: 1,
    });
    onTestFinished(() => restarted.close());
    await pollUntil(() => lead.ended === 'outdated', 'the second attempt');
    expect(await api.request('GET', 'seat/grading')).not.toHaveProperty('wasAbsent');
    expect(await lab.listPercents()).toEqual([70, 70, null]);
  });

  it('counts late work only for a member who has an extension', async () => {
    const lab = await startLab(['A', 'B', 'C'], { weight: 1 });
    const [before, after] = splitSolution(solution);
    const team = await playWithoutLead(lab, before);
    await lab.course.setState(0, 'closed');
    const [first] = (await lab.course.gradebook()).rows;
    const path = `trainer/seats/${first?.id}/adjustments/${lab.labId}`;
    await server.trainer.request('POST', path, { extendedUntil: Date.now() + 3_600_000 });
    await playAsTeam([...team, await lab.open('C')].reverse(), after);
    expect(await lab.listPercents()).toEqual([70, 0, null]);
  });
});
