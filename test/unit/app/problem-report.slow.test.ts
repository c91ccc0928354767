import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { PlannedLab } from '#classroom';
import { initI18n } from '#i18n';
import { ms } from '#kernel';
import { createSession, playYear, runScript, type Session, scriptedOperator } from '#session';
import { formatProductVersion } from '#version';
import type { ModeId } from '../../../src/app/game/modes.ts';
import { toDamagedRunSource } from '../../../src/app/game/reported-run.ts';
import type { AnyRequest } from '../../../src/app/game/run-request.ts';
import type { AppServices } from '../../../src/app/platform/services.ts';
import { storeSeatToken } from '../../../src/app/platform/store/stored-seat.ts';
import { createProblemReport } from '../../../src/app/shell/problem/create-report.ts';
import type { Problem } from '../../../src/app/shell/problem/problem-store.ts';
import { redact, toSecretPattern } from '../../../src/app/shell/problem/redact.ts';
import { EngineError } from '../../../src/session/engine-error.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { runSimOnFile } from '../../support/class/evidence-command.ts';
import { submitInRole, TeamClient } from '../../support/class/team-client.ts';
import { startTestServer, type TestServer } from '../../support/class/test-server.ts';
import { openBrowser, stubBrowser } from '../../support/stub-browser.ts';
import { startYear } from '../../support/years.ts';

const CASE = '63-dead-storage-path';
const NAMES = ['Zoë Quintero', 'Ravi Okonkwo'];
const PAUSE = { type: 'pauseNode', node: 'NODE2' } as const;
const UNPLUG = { type: 'disconnectCable', port: 'NODE2/psu1' } as const;
const BROWSER = 'Mozilla/5.0 Firefox/140.0';

// The router reads `location` when it is imported.
const loadModules = async () => ({
  ...(await import('../../../src/app/classroom/trainee/find-seat.ts')),
  ...(await import('../../../src/app/classroom/trainee/seat-request.ts')),
  ...(await import('../../../src/app/classroom/trainee/team/team-request.ts')),
  ...(await import('../../../src/app/game/run-actor.ts')),
  ...(await import('../../../src/app/game/solo-run.ts')),
});

let app: Awaited<ReturnType<typeof loadModules>>;
let server: TestServer;
let services: AppServices;

beforeAll(async () => {
  await initI18n('en');
  server = await startTestServer();
  stubBrowser();
  vi.stubGlobal('navigator', { userAgent: BROWSER, languages: ['en'] });
  const { fetch } = globalThis;
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => fetch(new URL(url, server.url), init));
  app = await loadModules();
});
beforeEach(async () => {
  services = await openBrowser();
});
afterEach(() => app.closeGame(services));
afterAll(async () => {
  await server.close();
  vi.unstubAllGlobals();
});

async function open(request: AnyRequest): Promise<Session> {
  await app.openInAdvance(services, request);
  return app.findOpenGame(services)?.session ?? expect.fail('The game did not open');
}

const openSession = (mode: ModeId, session: Session) =>
  open({ mode, key: session.level.id, restore: async () => ({ ok: true, value: { session } }) });

const startCase = () => createSession({ level: getBuiltInLevel(CASE), seed: 1 });
const report = (problem: Problem = {}) => createProblemReport(services, 'play', problem);

const replay = (file: unknown, ...flags: string[]) => runSimOnFile('replay', file, ...flags);

/** Starts a lab for both trainees, and stores the first one's seat in the browser. */
async function joinLab(settings: Partial<PlannedLab>) {
  const course = await CourseClient.create(server.trainer, [{ lab: CASE, ...settings }]);
  const trainees: CourseTrainee[] = [];
  for (const name of NAMES) trainees.push(await CourseTrainee.join(server.url, course.record.pin, name));
  await course.setState(0, 'current');
  const seats = await Promise.all(trainees.map((one) => one.enter(course.activities[0])));
  const [{ pin, token } = expect.fail()] = seats;
  await storeSeatToken(services.storage, pin, token);
  return { pin, token, tokens: seats.map((seat) => seat.token) };
}

async function openLab(settings: Partial<PlannedLab>) {
  const seat = await joinLab(settings);
  const found = await app.findSeat(services.storage, seat.pin);
  if (found.kind !== 'lab') expect.fail(found.kind);
  return { ...seat, session: await open(app.createSeatRequest(seat.pin, found)) };
}

/** Reports an error that contains every secret, and expects a file without them that replays the run. */
async function expectCleanReplay(session: Session, mode: ModeId, secrets: readonly string[]): Promise<void> {
  expect(session.log().length).toBeGreaterThan(0);
  const file = await report({ error: new Error(`Cannot show ${secrets.join(' and ')}`) });
  const words = secrets.flatMap((secret) => secret.split(' '));
  const found = (word: string) => new RegExp(`(?<!\\d)${word}(?!\\d)`, 'i').test(JSON.stringify(file));
  expect(words.filter(found)).toEqual([]);
  expect(JSON.parse((await replay(file, '--json')).text)).toMatchObject({
    hash: session.hash(),
    commands: session.log().length,
    problem: { product: formatProductVersion(), browser: BROWSER, run: { mode } },
  });
}

const UNGRADED = { weight: 0 };

describe('a report replays to the same hash and has no name or token', () => {
  it('from a solo run in a browser that is signed in as an instructor', async () => {
    await services.storage.write('trainer', 'instructortoken');
    const session = await open(app.createSoloRequest('00-first-five-minutes', 7));
    runScript(session, session.level.reference, session.level.horizonMs);
    await expectCleanReplay(session, 'solo', ['instructortoken']);
  });

  it('from a class', async () => {
    const { session, pin, token } = await openLab(UNGRADED);
    session.submit(PAUSE);
    session.advanceTo(ms(60_000));
    await expectCleanReplay(session, 'class', [NAMES[0] ?? '', pin, token]);
  });

  it('from a team', async () => {
    const { pin, tokens } = await joinLab({ ...UNGRADED, teams: 2 });
    const team: TeamClient[] = [];
    for (const token of tokens) team.push(await TeamClient.open(server.url, token));
    await expect.poll(() => team.flatMap(({ run }) => run.roles())).toHaveLength(3);
    for (const command of [PAUSE, UNPLUG]) await submitInRole(team, command);
    const session = await open(app.createTeamRequest(pin));
    for (const member of team) member.close();
    expect(new Set(session.log().map(({ actor }) => actor)).size).toBe(2);
    await expectCleanReplay(session, 'team', [...NAMES, pin, tokens[0] ?? '']);
  });

  it('from a year in a browser that has a seat in a class', async () => {
    const { pin, token } = await openLab(UNGRADED);
    const year = playYear(startYear(7), scriptedOperator, 30 * 24 * 3_600_000);
    await expectCleanReplay(await openSession('year', year), 'year', [NAMES[0] ?? '', pin, token]);
  });
});

describe('a report leaves out the run', () => {
  const error = new EngineError(PAUSE, 0, new Error('No such row'));

  it.each([{ weight: 1 }, { ...UNGRADED, hints: false }])('of a lab with %o until it ends', async (lab) => {
    const { session } = await openLab(lab);
    expect((await report({ error })).run).toEqual({ omitted: 'withheld' });
    session.advanceTo(ms(session.level.setup.deadlineMs + 1));
    expect((await report()).run).toHaveProperty('save.hash', session.hash());
  });

  it.each(['exam', 'task', 'watch'] as const)('in the %s mode', async (mode) => {
    await openSession(mode, startCase());
    expect((await report()).run).toEqual({ omitted: 'withheld' });
  });

  it('of an earlier game during a hosted exam', async () => {
    await openSession('solo', startCase());
    await services.examLocks.change(() => [
      { pin: '123456', token: 't', isQuiz: false, endsAt: 0, aheadMs: 0 },
    ]);
    expect((await report()).run).toEqual({ omitted: 'withheld' });
  });

  it('if a command contains the trainee’s name', async () => {
    const { session } = await openLab(UNGRADED);
    session.submit({ type: 'createGroup', group: 'QuinteroGroup', description: '', preferredOwners: [] });
    expect((await report()).run).toEqual({ omitted: 'personal' });
  });

  it('of a damaged class save, and of a game that has been closed', async () => {
    const session = await openSession('solo', startCase());
    expect((await report({ run: toDamagedRunSource('class', session.save()) })).run).toEqual({
      omitted: 'withheld',
    });
    await app.closeGame(services);
    const file = await report();
    expect(await replay(file)).toMatchObject({ code: 0, text: expect.stringContaining('No run was open.') });
  });
});

describe('sim replay', () => {
  it('prints the version, the browser, the error and the command that failed', async () => {
    const session = await openSession('solo', startCase());
    const file = await report({ error: new EngineError(PAUSE, 0, new Error('No such\u001b row')) });
    const { code, text } = await replay(file);
    expect(code).toBe(0);
    for (const part of [
      formatProductVersion(),
      BROWSER,
      'Caused by: Error: No such  row',
      JSON.stringify(PAUSE),
    ])
      expect(text).toContain(part);
    expect(text).toContain(`${session.hash()} (matches the save)`);
  });

  it('rejects a damaged save or report', async () => {
    const run = toDamagedRunSource('solo', { ...startCase().save(), seed: 9 });
    const file = await report({ error: 'Save error', run });
    expect(await replay(file)).toMatchObject({ code: 2, text: expect.stringMatching(/Save error.*seal/s) });
    for (const damaged of [{ ...file, run: {} }, JSON.stringify(file).slice(0, -9)])
      expect(await replay(damaged)).toMatchObject({
        code: 2,
        text: expect.stringMatching(/problem report is damaged/),
      });
  });
});

it.each([
  ['at f (https://lms.example/u/anna/assets/room-Ab1.js?t=x:1:20)', 'at f (room-Ab1.js:1:20)'],
  ['f@https://lms.example/?key=x#/class/123456:3:4', 'f@[removed]'],
  ['No page at #/certificate/abc', 'No page at [removed]'],
  ['Seat q3Zk-9_abcdefghijklmnA is gone', 'Seat [removed] is gone'],
  [
    'LI lists 06-somebody-elses-cluster at 120000 ms',
    '[removed] lists 06-somebody-elses-cluster at 120000 ms',
  ],
])('redacts %s', (text, expected) => {
  expect(redact(text, toSecretPattern({ names: ['Li (2)'], tokens: [''] }))).toBe(expected);
});
