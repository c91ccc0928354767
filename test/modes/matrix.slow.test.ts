import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { levelIndex, loadLevel } from 'virtual:levels';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { CLOSING_MS, type Command, type ScoreReport, WRAP_UP_MS } from '#domain';
import { gradeRun, isPerformanceTask } from '#exam';
import { initI18n } from '#i18n';
import type { CompiledLevel } from '#levels';
import { openAnySave } from '#released';
import { type Database, openDataFolderDatabase } from '#server';
import {
  createSession,
  filterByVariants,
  getOutcome,
  instantiateLevel,
  playYear,
  runScript,
  type Session,
  scriptedOperator,
  toYearLevelId,
} from '#session';
import { openServices } from '../../src/app/platform/services.ts';
import { createInMemoryStore, type KeyValueStore } from '../../src/app/platform/store/key-value-store.ts';
import { readCurrentRun, writeCurrentRun } from '../../src/app/platform/store/runs.ts';
import { findPackageContent } from '../../src/cli/scorm-content.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { mailboxStore } from '../support/backup-template.ts';
import { diagnosedSolutionOf, unclosedSolutionOf } from '../support/cases.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { LtiPlatform } from '../support/class/lti-platform.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { labRunOf, play, type Solution, splitSolution } from '../support/class/solution.ts';
import {
  questionBank,
  startSeededExam,
  startTestServer,
  type TestServer,
} from '../support/class/test-server.ts';
import { playWithColleague } from '../support/coached-run.ts';
import { findFreePort } from '../support/free-port.ts';
import { MockBrowser } from '../support/lms/mock-browser.ts';
import { MoodleActivity } from '../support/lms/moodle-activity.ts';
import { savePackageRun } from '../support/lms/package-run.ts';
import { closeWithCorrectReport, playShift } from '../support/real-time-shift.ts';
import { isSampled, sample, sampleCovering } from '../support/sample.ts';
import { getYearLevel, LAW_FIRM } from '../support/years.ts';

const SEED = 7;
const POLL = { timeout: 60_000 };
const levelIds = levelIndex.map(({ id }) => id);
const folder = mkdtempSync(join(tmpdir(), 'cluster-room-'));
let server: ServerProcess;
let platform: LtiPlatform;
let instructor: InstructorClient;
let database: Database;

beforeAll(async () => {
  server = new ServerProcess(await findFreePort(), ['--data', folder]);
  platform = new LtiPlatform(await findFreePort(), `${server.url}/`);
  writeFileSync(join(folder, 'lti.json'), JSON.stringify(platform.settings()));
  await Promise.all([server.start(), platform.open()]);
  instructor = new InstructorClient(server.url);
  await instructor.signIn(server.password);
  database = await openDataFolderDatabase(folder, 'shared');
  await initI18n('en');
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

afterAll(async () => {
  await Promise.all([server.kill(), platform.close(), database.close()]);
  rmSync(folder, { recursive: true, force: true });
});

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
async function playAsTrainee(token: string, solution: Solution): Promise<ScoreReport> {
  // The server picks seeds at random. A fixed one keeps the test reproducible.
  await database.all('update seats set seed = $1', SEED);
  for (const { id, settings } of await database.all(
    `select * from classes where settings like '%"seed":%' or settings like '%"seedPool":%'`,
  )) {
    const seeded = String(settings)
      .replace(/"seed":\d+/, `"seed":${SEED}`)
      .replace(/"seedPool":\[[\d,]+]/, `"seedPool":[${SEED}]`);
    await database.all('update classes set settings = $1 where id = $2', seeded, id ?? '');
  }
  const client = await DeskClient.open(server.url, token);
  client.play(solution);
  const report = client.desk.session.report();
  const { medal, outcome, lostUserMs, design } = report;
  await expect
    .poll(async () => (await instructor.desks(client.seat.classId))[0]?.attempts, POLL)
    .toMatchObject([
      { doubt: null, score: { medal }, row: { outcome, lostUserMs, ...(design && { design }) } },
    ]);
  client.close();
  return report;
}

/** Plays the level's first faulty run for the seed as a script. */
function playFaultyRun(id: string, seed: number): Session {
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

const toSolution = (session: Session): Solution => ({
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

const evs1 = { node: 'NODE1', server: 'EVS1' } as const;
const copy = '\\\\DC1\\Archive\\priv1.edb';
/** Harmless commands that no reference solution uses. */
const fileAndNameCommands: readonly Command[] = [
  {
    type: 'moveDataFile',
    ...evs1,
    path: 'S:\\Exchsrvr\\MDBDATA\\priv1.edb',
    destination: copy,
    copy: true,
    singleFile: true,
  },
  { type: 'runDatabaseTool', ...mailboxStore, tool: 'checksum', path: copy },
  { type: 'addDnsRecord', node: 'NODE1', name: 'webmail', address: '10.1.0.99' },
];
const spareCommands: readonly Command[] = [
  { type: 'orderPart', kind: 'drive', sizeGb: 146 },
  { type: 'removePart', part: 'NODE2/psu2' },
  { type: 'installPart', part: 'NODE2/psu2', removed: 'NODE2/psu2' },
];

/** A level's solution, played solo. */
interface SoloRun {
  readonly id: string;
  readonly halfway: Session;
  readonly finished: Session;
  /** Plays the second half of the solution. */
  finish(session: Session): Session;
}

type Solver = (level: CompiledLevel) => Solution;

const solveAfter =
  (extras: readonly Command[]): Solver =>
  (level) =>
    diagnosedSolutionOf(level, SEED, extras);

const solveWithColleague: Solver = (level) =>
  toSolution(playWithColleague(createSession({ level, seed: SEED })));

const solveInRealTime: Solver = (level) => {
  const session = playShift(createSession({ level, seed: SEED }));
  closeWithCorrectReport(session);
  return toSolution(session);
};

async function playSolo(id: string, solve: Solver): Promise<SoloRun> {
  const level = await loadLevel(id);
  return playLevel(level, solve(level));
}

function playLevel(level: CompiledLevel, solution: Solution): SoloRun {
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
async function launch(id: string): Promise<string> {
  const claims = {
    'https://purl.imsglobal.org/spec/lti/claim/custom': { level: id },
    'https://purl.imsglobal.org/spec/lti-ags/claim/endpoint': {
      lineitem: `${platform.url}/items/${id}?type=3`,
    },
  };
  return (await platform.launch({ claims })).headers.get('location')?.split('?seat=')[1] ?? '';
}

const launchedIds = new Set<string>();

/** Each check plays a level in one mode, and expects the same result as in solo play. */
const MODES: Readonly<Record<string, (run: SoloRun) => Promise<void>>> = {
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
    const { importSaveOrProgress: importFile } = await import('../../src/app/game/saves/import-file.ts');
    const imported = await importFile(JSON.stringify(finished.save()), await openServices());
    expect(imported).toEqual({ kind: 'run', levelId: id, hasEnded: true });
    expect((await resume(storage, id)).report()).toEqual(finished.report());
  },

  async class({ id, finished }) {
    const uploaded = await instructor.createClass({ levelId: id, level: { ...(await loadLevel(id)) } });
    const { pin, settings } = await instructor.createClass({ levelId: id, level: undefined });
    expect(settings.levelHash).toBe(uploaded.settings.levelHash);
    const { token } = await instructor.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
    expect((await playAsTrainee(token, toSolution(finished))).medal).toBe('gold');
  },

  async 'a faulty run in a class gets the same verdict as from a script'({ id }) {
    const script = playFaultyRun(id, SEED);
    const { pin } = await instructor.createClass({ levelId: id, level: undefined });
    const { token } = await instructor.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
    const report = await playAsTrainee(token, toSolution(script));
    expect(describeVerdict(report)).toEqual(describeVerdict(script.report()));
  },

  async LTI({ id, finished }) {
    const token = await launch(id);
    launchedIds.add(id);
    expect((await playAsTrainee(token, toSolution(finished))).medal).toBe('gold');
  },

  'SCORM 1.2': (run) => checkScorm('1.2', run),
  'SCORM 2004': (run) => checkScorm('2004', run),
};

/** A class and a SCORM package each encode the log, so they must see every type of command. */
const ENCODING_MODES = ['class', 'SCORM 1.2'];
const encodingModes = Object.entries(MODES).filter(([mode]) => ENCODING_MODES.includes(mode));
const idsWithEveryCommand = sampleCovering(levelIds, (id) =>
  getBuiltInLevel(id).reference.map(({ command }) => command.type),
);

/** The modes take turns, so that each level is played in at least one of them. */
const listModes = (id: string) =>
  Object.entries(MODES).filter(
    ([mode], index, all) =>
      isSampled(levelIds.indexOf(id), all.length, index) ||
      (ENCODING_MODES.includes(mode) && idsWithEveryCommand.includes(id)),
  );

describe.each([
  ...levelIds.map((id) => [id, id, solveAfter([]), listModes(id)] as const),
  [
    'a copied database file and a new DNS record',
    '44-dial-tone-recovery',
    solveAfter(fileAndNameCommands),
    Object.entries(MODES),
  ] as const,
  [
    'an ordered part and a reseated one',
    '63-dead-storage-path',
    solveAfter(spareCommands),
    encodingModes,
  ] as const,
  ["a colleague's work", '53-create-the-cluster', solveWithColleague, encodingModes] as const,
  ['a shift in real time', '37-half-an-hour', solveInRealTime, encodingModes] as const,
])('%s', (_name, id, solve, modes) => {
  let run: SoloRun;
  beforeAll(async () => {
    run = await playSolo(id, solve);
  });

  it('solo', () => {
    expect(run.finished.report().medal).toBe('gold');
  });

  it.each(modes)('%s', (_mode, check) => check(run));
});

// Grades are sent in the background, so they are checked together.
it('LTI returns a grade for every level that was launched', async () => {
  const grades = () => Object.fromEntries(platform.scores.map(({ link, scoreGiven }) => [link, scoreGiven]));
  expect(launchedIds.size).toBeGreaterThan(0);
  await expect.poll(grades, POLL).toEqual(Object.fromEntries([...launchedIds].map((id) => [id, 100])));
});

describe('a year in production', () => {
  const id = toYearLevelId(LAW_FIRM);
  let run: SoloRun;
  beforeAll(async () => {
    const level = getYearLevel(await loadLevel(LAW_FIRM));
    run = playLevel(level, toSolution(playYear(createSession({ level, seed: SEED }), scriptedOperator)));
  });

  it('solo', () => {
    expect(run.finished.report().medal).not.toBe('none');
  });

  const localModes = Object.entries(MODES).filter(([mode]) =>
    ['save and resume', 'export and import'].includes(mode),
  );
  it.each(localModes)('%s', (_mode, check) => check(run));

  it('class', async () => {
    const { pin } = await instructor.createClass({ levelId: id, level: undefined });
    const { token } = await instructor.request<{ token: string }>('POST', 'join', { pin, name: 'Anna' });
    expect(await playAsTrainee(token, toSolution(run.finished))).toEqual(run.finished.report());
  });

  it('LTI', async () => {
    await playAsTrainee(await launch(id), toSolution(run.finished));
    await expect
      .poll(() => platform.scores.filter(({ link }) => link === id), POLL)
      .toMatchObject([{ scoreGiven: gradeRun(run.finished.report()) }]);
  });

  it('SCORM rejects it with a reason and a remedy, and omits it from a plan with a note', () => {
    const plan = join(folder, 'plan.yaml');
    writeFileSync(plan, `title: Clustering\nactivities:\n  - lab: ${LAW_FIRM}\n  - lab: ${id}\n`);
    expect(findPackageContent(plan)).toMatchObject({
      value: { levels: [LAW_FIRM], notes: [expect.stringContaining(`${id} is omitted`)] },
    });
    expect(findPackageContent(id)).toMatchObject({
      error: {
        message: expect.stringContaining(`${id} is a year`),
        remedy: expect.stringContaining('LTI'),
      },
    });
  });
});

describe('exam lab', () => {
  const bank = questionBank();
  let examServer: TestServer;
  /** Builds a question bank with a single one-lab exam, which has the same ID as the lab's level. */
  const createBank = (id: string) => {
    const labs = bank.rooms.filter(({ level }) => level === id);
    const tasks = [{ objective: labs[0]?.objectives[0] ?? '', items: 0, rooms: 1 }];
    return {
      ...bank,
      items: [],
      rooms: labs,
      exams: bank.exams.slice(0, 1).map((exam) => ({ ...exam, id, tasks })),
    };
  };
  beforeAll(async () => {
    examServer = await startTestServer({
      exams: {
        exams: () => [],
        getQuestionBank: createBank,
        level: getBuiltInLevel,
        validateQuestion: async () => null,
      },
    });
  });
  afterAll(() => examServer.close());

  const labIds = bank.rooms.map(({ level }) => level).filter((id) => !isPerformanceTask(id));

  it.each(sample(labIds, 4))('%s', async (id) => {
    const { pin } = await examServer.trainer.createExamSession({ examId: id });
    const candidate = await startSeededExam(examServer, pin, 'Anna');
    const level = candidate.seat?.paper?.levels[0] ?? expect.fail();
    // A case counts as completed even if the candidate leaves the incident open.
    await candidate.submitLabs((_, seed) =>
      labRunOf(play(createSession({ level, seed }), unclosedSolutionOf(getBuiltInLevel(id), seed))),
    );
    await candidate.act(0, { act: 'finish' });
    expect((await candidate.result()).evidence.result).toMatchObject({ points: 1000, rooms: { [id]: 100 } });
  });

  it.each(sample(labIds, 4, 2))('a faulty run of %s gets the same grade as from a script', async (id) => {
    const { pin } = await examServer.trainer.createExamSession({ examId: id });
    const candidate = await startSeededExam(examServer, pin, 'Anna');
    const level = candidate.seat?.paper?.levels[0] ?? expect.fail();
    let grade = Number.NaN;
    await candidate.submitLabs((_, seed) => {
      const script = playFaultyRun(id, seed);
      grade = gradeRun(script.report());
      return labRunOf(play(createSession({ level, seed }), toSolution(script)));
    });
    await candidate.act(0, { act: 'finish' });
    expect((await candidate.result()).evidence.result).toMatchObject({ rooms: { [id]: grade } });
  });
});
