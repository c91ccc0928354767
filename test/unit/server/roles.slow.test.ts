import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { FastifyInstance } from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ClassRecord, getLevelStorageKey } from '#classroom';
import { simVersion } from '#domain';
import { InstructorAccounts } from '#server';
import type { Lab } from '../../../src/server/classes/class-kinds.ts';
import { DATA_TABLES } from '../../../src/server/store/tables.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import { outcomeOf, startTestServer, type TestServer } from '../../support/class/test-server.ts';

interface Route {
  readonly method: 'GET' | 'POST' | 'DELETE';
  readonly url: string;
}

/** One instructor's course, class and exam session, and the credentials of everyone in them. */
interface Tenant {
  readonly tokens: Readonly<
    Record<'instructor' | 'trainee' | 'desk' | 'candidate' | 'classMember' | 'teammate', string>
  >;
  /** Every ID that a route could be asked about. */
  readonly ids: readonly string[];
  readonly classes: readonly string[];
  readonly seats: readonly string[];
  readonly course: CourseClient;
}

const VICTIM = 'Victoria';
const PUBLIC_ROUTES = [
  'GET /class/about',
  'GET /class/health',
  'GET /class/key',
  'GET /class/withheld',
  'GET /class/certificates/:code',
  'POST /class/join',
  'POST /class/trainer',
  'GET /class/sign-in',
  // These two answer only the server's own computer.
  'POST /class/level-transfer',
  'GET /class/level-transfer/:key',
  'DELETE /class/trainer/session',
];
const POLL = { module: 'quorum', screen: 'first', options: ['a', 'b'] };
const VOTE = { module: 'quorum', screen: 'first', choice: 'a' };
/** The bodies that a route's owner could send. Other routes accept an empty object or reject it after the access check. */
const BODIES = [{}, { state: 'closed' }, { seats: [] }, { name: 'Mallory' }, POLL, VOTE];

const TEAM_BODIES = [{ simVersion }, { id: 'one', attempt: 1, action: { kind: 'message', text: 'Hello' } }];

const listBodies = ({ method, url }: Route) =>
  method !== 'POST' ? [{}] : url.startsWith('/class/team/') ? TEAM_BODIES : BODIES;

const routes: Route[] = [];
let server: TestServer;
let victim: Tenant;
let other: Tenant;
let administrator: string;
let lmsTeacher: string;

async function createTenant(name: string, levelId: string, teamLevelId: string): Promise<Tenant> {
  const account = await server.trainer.addInstructor(name);
  const api = new InstructorClient(server.url);
  const instructor = await api.signIn(account.password, name.toUpperCase());
  const quiz = { quiz: name, topics: ['70-284.storage'], questions: 2, minutes: 10 };
  const course = await CourseClient.create(api, [levelId, quiz, { lab: teamLevelId, teams: 2 }]);
  await Promise.all(course.activities.map((_, index) => course.setState(index, 'open')));
  const trainee = await CourseTrainee.join(server.url, course.record.pin, name);
  await api.request('POST', `${course.path}/poll`, POLL);
  await trainee.play(course.activities[0], 1, true);
  const [desk, candidate] = [
    await trainee.enter(course.activities[0]),
    await trainee.enter(course.activities[1]),
  ];
  const teammate = await trainee.enter(course.activities[2]);
  const paper = new Candidate(server.url, name).setToken(candidate.token);
  await paper.begin();
  await paper.act(1000, { act: 'finish' });
  const single = await api.createClass({ title: name });
  const member = await api.request<{ token: string }>('POST', 'join', { pin: single.pin, name });
  await Candidate.start(server.url, (await api.createExamSession({ title: name })).pin, name);
  await course.gradebook();
  const classes = (await server.store.classes()).filter(({ owner }) => owner === account.id);
  const seats = await Promise.all(classes.map(({ id }) => server.store.seatsOf(id)));
  const lab = classes.find(({ id }) => id === course.activities[0]) as Lab;
  return {
    tokens: {
      instructor,
      trainee: trainee.token,
      desk: desk.token,
      candidate: candidate.token,
      classMember: member.token,
      teammate: teammate.token,
    },
    ids: [
      account.id,
      getLevelStorageKey(lab),
      lab.levelHash,
      ...[...classes, ...seats.flat()].map(({ id }) => id),
    ],
    classes: classes.map(({ id }) => id),
    seats: seats.flat().map(({ id }) => id),
    course,
  };
}

beforeAll(async () => {
  const collect = (message: unknown) =>
    void (message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
      if (method !== 'HEAD') routes.push({ method, url } as Route);
    });
  subscribe('fastify.initialization', collect);
  server = await startTestServer();
  unsubscribe('fastify.initialization', collect);
  victim = await createTenant(VICTIM, '00-first-five-minutes', '62-degraded-array');
  other = await createTenant('Oscar', '02-two-of-everything', '63-dead-storage-path');
  administrator = await server.trainer.signIn(server.password);
  lmsTeacher = await new InstructorAccounts(server.store.database).startSession('an-lms-course');
});
afterAll(() => server.close());

/** Returns the rows that belong to the victim. */
async function readVictimRows(): Promise<readonly string[]> {
  const tables = await Promise.all(
    DATA_TABLES.map((table) => server.store.database.all(`select * from ${table}`)),
  );
  return tables
    .flat()
    .map((row) => JSON.stringify(row))
    .filter((row) => victim.ids.some((id) => row.includes(id)));
}

/** Fills a route's parameters in every way that names one of the victim's IDs. */
function listUrls({ url }: Route): readonly string[] {
  const [first, second] = url.match(/:\w+/g) ?? [];
  if (first === undefined) return [url];
  const fill = (one: string, two: string) => url.replace(first, one).replace(second ?? /$^/, two);
  const own = second === undefined ? [] : other.ids;
  return victim.ids.flatMap((id) => [
    fill(id, second === ':activity' ? (victim.course.activities[0] ?? '') : '1'),
    ...own.map((parent) => fill(parent, id)),
  ]);
}

async function send({ method }: Route, url: string, token: string, body = {}) {
  const headers = { authorization: `Bearer ${token}` };
  const response = await server.app.inject({ method, url, headers, ...(method === 'POST' ? { body } : {}) });
  return { status: response.statusCode, text: response.body };
}

const nameOf = ({ method, url }: Route) => `${method} ${url}`;
const privateRoutes = () => routes.filter((route) => !PUBLIC_ROUTES.includes(nameOf(route)));
const isInstructorRoute = ({ url }: Route) => url.startsWith('/class/trainer/');
const DENIED = /"code":"(notTrainer|notAdministrator|noClass|noSeat)"/;

describe('every route', () => {
  it('is public only if it is listed here', async () => {
    expect(routes.length).toBeGreaterThan(60);
    expect(routes.map(nameOf)).toEqual(expect.arrayContaining(PUBLIC_ROUTES));
    const open = [];
    for (const route of privateRoutes())
      if ((await send(route, listUrls(route)[0] ?? '', '', { name: 'Mallory' })).status < 400)
        open.push(nameOf(route));
    // Canceling a seat request that does not exist succeeds without any effect.
    expect(open).toEqual(['DELETE /class/seat/request']);
  });

  it.each(['trainee', 'desk', 'candidate', 'classMember', 'teammate'] as const)(
    'for instructors rejects their own %s',
    async (role) => {
      for (const route of privateRoutes().filter(isInstructorRoute))
        expect([
          nameOf(route),
          (await send(route, listUrls(route)[0] ?? '', victim.tokens[role])).status,
        ]).toEqual([nameOf(route), 403]);
    },
  );

  it.each([
    'nobody',
    'lmsTeacher',
    'instructor',
    'trainee',
    'desk',
    'candidate',
    'classMember',
    'teammate',
  ] as const)('hides and protects a course from an outside %s', async (role) => {
    const token = { ...other.tokens, nobody: '', lmsTeacher }[role];
    const before = await readVictimRows();
    const secrets = [VICTIM, ...victim.ids];
    for (const route of privateRoutes())
      for (const url of listUrls(route))
        for (const body of listBodies(route)) {
          const { status, text } = await send(route, url, token, body);
          const request = `${route.method} ${url}`;
          expect(
            secrets.filter((secret) => text.includes(secret)),
            request,
          ).toEqual([]);
          expect(status, request).toBeLessThan(500);
          if (namesVictim(route, url)) expect(text, request).toMatch(DENIED);
        }
    expect(await readVictimRows()).toEqual(before);
  });

  it.each(['instructor', 'administrator'] as const)('that reads a course admits its %s', async (role) => {
    const token = role === 'instructor' ? victim.tokens.instructor : administrator;
    for (const route of privateRoutes().filter(
      (one) => one.method === 'GET' && isInstructorRoute(one) && one.url.includes(':id'),
    )) {
      const responses = await Promise.all(listUrls(route).map((url) => send(route, url, token)));
      expect(
        responses.map(({ status }) => status),
        nameOf(route),
      ).toContain(200);
    }
  });
});

/** Whether the `:id` in a URL is one of the victim's classes or seats, whichever the route expects. */
function namesVictim({ url: pattern }: Route, url: string): boolean {
  if (!/^\/class\/trainer\/\w+\/:id/.test(pattern)) return false;
  const id = url.split('/')[4] ?? '';
  return (/\/(seats|candidates)\//.test(pattern) ? victim.seats : victim.classes).includes(id);
}

describe('instructor accounts', () => {
  const titlesFor = async (token: string) => {
    const { classes } = await new InstructorClient(server.url)
      .setToken(token)
      .request<{ classes: ClassRecord[] }>('GET', 'trainer/classes');
    return [...new Set(classes.map(({ settings }) => settings.title))].sort();
  };

  it('list only their own classes, and the administrator lists all', async () => {
    expect(await titlesFor(victim.tokens.instructor)).toEqual(['Clustering', VICTIM]);
    expect(await titlesFor(administrator)).toEqual(['Clustering', 'Oscar', VICTIM]);
    expect(await titlesFor(lmsTeacher)).toEqual([]);
  });

  it('are required for creating a class, a course or an exam session, and for loading an archive', async () => {
    for (const kind of ['classes', 'courses', 'exams', 'archives'])
      expect((await send({ method: 'POST', url: '' }, `/class/trainer/${kind}`, lmsTeacher)).text).toContain(
        'managedByLms',
      );
  });

  it('have unique names and their own passwords, and a reset or removal ends only their sessions', async () => {
    for (const name of ['victoria', ' Admin'])
      expect(await outcomeOf(server.trainer.addInstructor(name))).toBe('409 userNameTaken');
    const { id, password } = await server.trainer.addInstructor('Nina');
    const nina = new InstructorClient(server.url);
    const wrong = [
      nina.signIn(password),
      nina.signIn(server.password, 'Nina'),
      nina.signIn(password, 'Nobody'),
    ];
    expect(new Set(await Promise.all(wrong.map(outcomeOf)))).toEqual(new Set(['403 wrongPassword']));
    await nina.signIn(password, 'nina');
    const reset = await server.trainer.request<{ password: string }>(
      'POST',
      `trainer/instructors/${id}/password`,
      {},
    );
    expect(await outcomeOf(nina.request('GET', 'trainer/classes'))).toBe('403 notTrainer');
    await nina.signIn(reset.password, 'Nina');
    await server.trainer.request('DELETE', `trainer/instructors/${id}`);
    expect(await outcomeOf(nina.request('GET', 'trainer/classes'))).toBe('403 notTrainer');
    expect(await titlesFor(victim.tokens.instructor)).toContain(VICTIM);
  });
});
