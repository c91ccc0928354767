import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { levelIndex, loadLevel } from 'virtual:levels';
import { afterAll, afterEach, beforeAll, expect, vi } from 'vitest';
import type { ScoreReport } from '#domain';
import { CLOSING_MS, WRAP_UP_MS } from '#domain/selectors';
import { initI18n } from '#i18n';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { type Database, openDataFolderDatabase } from '#server';
import {
  createSession,
  filterByVariants,
  getOutcome,
  instantiateLevel,
  runScript,
  type Session,
} from '#session';
import { openServices } from '../../src/app/platform/services.ts';
import { createInMemoryStore, type KeyValueStore } from '../../src/app/platform/store/key-value-store.ts';
import { readCurrentRun, writeCurrentRun } from '../../src/app/platform/store/runs.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { DeskClient } from './class/desk-client.ts';
import { InstructorClient } from './class/instructor-client.ts';
import { LtiPlatform } from './class/lti-platform.ts';
import { ServerProcess } from './class/server-process.ts';
import { play, type Solution, splitSolution } from './class/solution.ts';
import { findFreePort } from './free-port.ts';
import { MockBrowser } from './lms/mock-browser.ts';
import { MoodleActivity } from './lms/moodle-activity.ts';
import { savePackageRun } from './lms/package-run.ts';

export const SEED = 7;
export const POLL = { timeout: 60_000 };
export const levelIds = levelIndex.map(({ id }) => id);

/** The class server and the LMS that a test file plays against. */
interface ModeHost {
  readonly folder: string;
  readonly server: ServerProcess;
  readonly platform: LtiPlatform;
  readonly instructor: InstructorClient;
  readonly database: Database;
  /** The levels that the LTI mode has launched. */
  readonly launchedIds: Set<string>;
}

/** Registers the hooks that start and stop a test file's servers. Returns a getter for use in its tests. */
export function setUpModes(): () => ModeHost {
  let host: ModeHost;
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
  let server: ServerProcess;
  let platform: LtiPlatform;
  beforeAll(async () => {
    server = new ServerProcess(await findFreePort(), ['--data', folder]);
    platform = new LtiPlatform(await findFreePort(), `${server.url}/`);
    writeFileSync(join(folder, 'lti.json'), JSON.stringify(platform.settings()));
    await Promise.all([server.start(), platform.open()]);
    const instructor = new InstructorClient(server.url);
    await instructor.signIn(server.password);
    const database = await openDataFolderDatabase(folder, 'shared');
    host = { folder, server, platform, instructor, database, launchedIds: new Set() };
    await initI18n('en');
  });
  afterEach(() => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
  });
  afterAll(async () => {
    await Promise.all([server.kill(), platform.close(), host?.database.close()]);
    rmSync(folder, { recursive: true, force: true });
  });
  return () => host;
}

function saveRun(storage: KeyValueStore, session: Session): Promise<unknown> {
  const outcome = getOutcome(session);
  const save = structuredClone(session.save());
  return writeCurrentRun(storage, {
    version: 1,
    levelId: session.level.id,
    save,
    outcome,
    hints: {},
    joined: [],
    updatedAt: 1,
  });
}

async function resume(storage: KeyValueStore, id: string): Promise<Session> {
  // A year's level exists only in its save.
  const level = levelIds.includes(id) ? await loadLevel(id) : null;
  const opened = await openAnySave((await readCurrentRun(storage, id))?.save, () => level);
  return opened.ok ? opened.value : expect.fail(JSON.stringify(opened.error));
}

/** Plays a solution as a trainee and returns the report after the server has verified the result. */
export async function playAsTrainee(host: ModeHost, token: string, solution: Solution): Promise<ScoreReport> {
  // The server picks seeds at random. A fixed one keeps the test reproducible.
  await host.database.all('update seats set seed = $1', SEED);
  for (const { id, settings } of await host.database.all(
    `select * from classes where settings like '%"seed":%' or settings like '%"seedPool":%'`,
  )) {
    const seeded = String(settings)
      .replace(/"seed":\d+/, `"seed":${SEED}`)
      .replace(/"seedPool":\[[\d,]+]/, `"seedPool":[${SEED}]`);
    await host.database.all('update classes set settings = $1 where id = $2', seeded, id ?? '');
  }
  const client = await DeskClient.open(host.server.url, token);
  client.play(solution);
  const report = client.desk.session.report();
  const { medal, outcome, lostUserMs, design } = report;
  await expect
    .poll(async () => (await host.instructor.desks(client.seat.classId))[0]?.attempts, POLL)
    .toMatchObject([
      { doubt: null, score: { medal }, row: { outcome, lostUserMs, ...(design && { design }) } },
    ]);
  client.close();
  return report;
}

/** Plays the level's first faulty run for the seed as a script. */
export function playFaultyRun(id: string, seed: number): Session {
  const level = getBuiltInLevel(id);
  const { drawn = [] } = instantiateLevel(level, seed);
  const [run = expect.fail(`${id} has no faulty run`)] = filterByVariants(drawn, level.blunders);
  const session = createSession({ level, seed });
  runScript(
    session,
    filterByVariants(drawn, run.script),
    level.setup.deadlineMs + WRAP_UP_MS + CLOSING_MS + 1,
  );
  return session;
}

export const toSolution = (session: Session): Solution => ({
  entries: session.log(),
  endMs: session.frame().world.now,
});

const describeVerdict = ({ outcome, medal, design, assessment, causes }: ScoreReport) => ({
  design,
  outcome,
  medal,
  assessment,
  categories: causes.map(({ kind, userMs }) => ({ kind, userMs })),
});

/** A level's solution, played solo. */
export interface SoloRun {
  readonly id: string;
  readonly halfway: Session;
  readonly finished: Session;
  /** Plays the second half of the solution. */
  finish(session: Session): Session;
}

export function playLevel(level: CompiledLevel, solution: Solution): SoloRun {
  const [first, rest] = splitSolution(solution);
  const finish = (session: Session) => play(session, rest);
  const halfway = play(createSession({ level, seed: SEED }), first);
  return { id: level.id, halfway, finished: finish(halfway.fork(halfway.frame().world.now)), finish };
}

async function checkScorm(
  version: '1.2' | '2004',
  { id, halfway, finished, finish }: SoloRun,
): Promise<void> {
  const activity = new MoodleActivity(version);
  const content = { levels: [id], exam: null, grading: 2 } as const;
  const [first, second] = [new MockBrowser(), new MockBrowser()];
  await savePackageRun(await first.open(activity, content), halfway);
  await first.dispatch('pagehide');
  const storage = await second.open(activity, content);
  const session = finish(await resume(storage, id));
  expect(session.hash()).toBe(finished.hash());
  await savePackageRun(storage, session, 'resumed');
  await second.dispatch('pagehide');
  expect(activity.result).toEqual({ score: '100', status: 'passed' });
}

/** Launches a level from the LMS, and returns the token of the learner's seat. */
export async function launch(host: ModeHost, id: string): Promise<string> {
  const claims = {
    'https://purl.imsglobal.org/spec/lti/claim/custom': { level: id },
    'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
      lineitem: `${host.platform.url}/items/${id}?type=3`,
    },
  };
  return (await host.platform.launch({ claims })).headers.get('location')?.split('?seat=')[1] ?? '';
}

/** Each check plays a level in one mode, and expects the same result as in solo play. */
export const MODES: Readonly<Record<string, (run: SoloRun, host: ModeHost) => Promise<void>>> = {
  async 'save and resume'({ id, halfway, finished, finish }) {
    const storage = createInMemoryStore();
    await saveRun(storage, halfway);
    expect(finish(await resume(storage, id)).hash()).toBe(finished.hash());
  },

  async 'export and import'({ id, finished }) {
    const storage = createInMemoryStore();
    vi.stubGlobal('window', { clusterRoomKeeper: storage });
    vi.stubGlobal('location', { hash: '' });
    vi.stubGlobal('document', { documentElement: { dataset: {} } });
    // Each import has its own browser, which does not share locks with that of an earlier test.
    vi.stubGlobal('navigator', { locks: { request: async (_name: string, hold: () => unknown) => hold() } });
    const { importSaveOrProgress: importFile } = await import('../../src/app/game/saves/import-file.ts');
    const imported = await importFile(JSON.stringify(finished.save()), await openServices());
    expect(imported).toEqual({ kind: 'run', levelId: id, hasEnded: true });
    expect((await resume(storage, id)).report()).toEqual(finished.report());
  },

  async class({ id, finished }, host) {
    const uploaded = await host.instructor.createClass({ levelId: id, level: { ...(await loadLevel(id)) } });
    const { pin, settings } = await host.instructor.createClass({ levelId: id, level: undefined });
    expect(settings.levelHash).toBe(uploaded.settings.levelHash);
    const { token } = await host.instructor.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
    expect((await playAsTrainee(host, token, toSolution(finished))).medal).toBe('gold');
  },

  async 'a faulty run in a class gets the same verdict as from a script'({ id }, host) {
    const script = playFaultyRun(id, SEED);
    const { pin } = await host.instructor.createClass({ levelId: id, level: undefined });
    const { token } = await host.instructor.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
    const report = await playAsTrainee(host, token, toSolution(script));
    expect(describeVerdict(report)).toEqual(describeVerdict(script.report()));
  },

  async LTI({ id, finished }, host) {
    const token = await launch(host, id);
    host.launchedIds.add(id);
    expect((await playAsTrainee(host, token, toSolution(finished))).medal).toBe('gold');
  },

  'SCORM 1.2': (run) => checkScorm('1.2', run),
  'SCORM 2004': (run) => checkScorm('2004', run),
};
