import { join as joinPath } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { LabResults } from '#api';
import { type Command, type Design, readDesign } from '#domain';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { getDesignKey, getDesignScores, rememberDesignScores } from '#session';
import { buildAttemptTable } from '../../../src/app/classroom/instructor/course/gradebook-export.ts';
import { buildClassResultsTable } from '../../../src/app/classroom/instructor/results/results.ts';
import { readExamLabIfEligible } from '../../../src/courseware/questions/read-exams.ts';
import type { VerifierRequest } from '../../../src/server/verifier/verifier-requests.ts';
import { getBuiltInLevel, readLevelFile } from '../../levels/support.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import {
  InProcessVerifier,
  outcomeOf,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';
import {
  getFaultyDesign,
  getGoldDesign,
  loadDesign,
  SMALL_CHALLENGE,
  SUBMIT_DESIGN,
  TEST_DESIGN,
  varyDesign,
} from '../../support/designs/challenge-runs.ts';
import { createTempDataFolder } from '../cli/data-folder.ts';

const POLL = { timeout: 60_000 };
const level = getBuiltInLevel(SMALL_CHALLENGE);
const gold = getGoldDesign();

/** Records the designs that are evaluated, and lets a test delay their evaluation. */
class ObservedVerifier extends InProcessVerifier {
  evaluated: Design[] = [];
  private gate = Promise.resolve();

  /** Holds evaluations until the returned function is called. */
  hold(): () => void {
    let release = () => {};
    this.gate = new Promise((resolve) => {
      release = resolve;
    });
    this.evaluated = [];
    onTestFinished(release);
    return release;
  }

  override async request<T>(question: VerifierRequest): Promise<T> {
    if (question.t === 'design') {
      this.evaluated.push(question.design);
      await this.gate;
    }
    return super.request(question);
  }
}

const verifier = new ObservedVerifier();
let server: TestServer;
beforeAll(async () => {
  server = await startTestServer({ verifier });
  await initI18n('en');
  await loadTranslations();
});
afterAll(() => server.close());

async function send(client: DeskClient, ...commands: readonly Command[]): Promise<void> {
  const { session } = client.desk;
  for (const command of commands) expect(session.submit(command).ok).toBe(true);
  client.play({ entries: [], endMs: 0 });
  await expect.poll(() => server.store.state(client.seat.id), POLL).toMatchObject({ hash: session.hash() });
}

async function join(pin: string, name: string): Promise<DeskClient> {
  const client = await DeskClient.join(server.trainer, server.url, pin, name);
  onTestFinished(() => client.close());
  return client;
}

const createClass = () =>
  server.trainer.createClass({ levelId: SMALL_CHALLENGE, level: undefined, clock: 'class' });

it('has no shared clock, faults or scheduled messages, but delivers a message', async () => {
  const { id, settings } = await createClass();
  expect(settings).toMatchObject({ isChallenge: true, clock: 'own' });
  const fault = { fault: 'power', target: { kind: 'device', device: 'DC1' } } as const;
  const outcomes = [
    server.trainer.sendCommand(id, { id: 'a', to: 'all', at: null, do: { type: 'injectFault', ...fault } }),
    server.trainer.sendCommand(id, { id: 'r', to: 'all', at: null, do: { type: 'healFault', ...fault } }),
    server.trainer.sendCommand(id, { id: 'b', to: 'all', at: 60_000, say: 'Later' }),
    CourseClient.create(server.trainer, [{ lab: SMALL_CHALLENGE, lesson: [{ minute: 1, ...fault }] }]),
    server.trainer.sendCommand(id, { id: 'c', to: 'all', at: null, say: 'Now' }),
  ].map(outcomeOf);
  expect(await Promise.all(outcomes)).toEqual([...Array(4).fill('400 notInChallenge'), 'ok']);
});

it('is never an exam lab, even if a custom level asks for it', () => {
  const yaml = readLevelFile('level', SMALL_CHALLENGE).replace('examLab: false', 'examLab: true');
  const listLabs = (text: string) => {
    const { folder } = createTempDataFolder({ [`${SMALL_CHALLENGE}/level.yaml`]: text });
    return readExamLabIfEligible(joinPath(folder, SMALL_CHALLENGE));
  };
  expect(listLabs(yaml)).toEqual([]);
  expect(listLabs(yaml.replace(/^challenge:/m, 'other:'))).toHaveLength(1);
});

it('evaluates submissions first, each design once, and only the latest design of a desk', async () => {
  const { id, pin } = await createClass();
  const [anna, ben, cem] = [await join(pin, 'Anna'), await join(pin, 'Ben'), await join(pin, 'Cem')];
  const [first, skipped, latest, submitted] = [0, 1, 2, 3].map((index) => varyDesign(gold, index));
  const release = verifier.hold();
  for (const design of [first, skipped, latest]) {
    await send(anna, loadDesign(design ?? gold), TEST_DESIGN);
    expect((await server.trainer.desks(id))[0]?.row).toMatchObject({
      design: null,
      withoutMail: 0,
      users: 0,
    });
  }
  for (const client of [ben, cem]) await send(client, loadDesign(submitted ?? gold), SUBMIT_DESIGN);
  expect((await server.trainer.desks(id, '?live'))[1]).toMatchObject({ row: null, isVerifying: true });

  const other = await server.trainer.createClass();
  (await join(other.pin, 'Dana')).playSolution();
  await expect.poll(async () => (await server.trainer.desks(other.id))[0]?.row?.outcome, POLL).toBe('won');

  release();
  const design = getDesignScores(level, gold);
  await expect
    .poll(async () => (await server.trainer.desks(id)).map(({ row }) => row), POLL)
    .toMatchObject(['running', 'won', 'won'].map((outcome) => ({ outcome, design })));
  expect(verifier.evaluated.map(({ sheet }) => sheet)).toEqual(
    [first, submitted, latest].map((one) => one?.sheet),
  );
  expect(await server.store.results.ofSeat(ben.seat.id)).toMatchObject([{ row: { design } }]);
});

it('computes the scores itself, and reports a design without a medal as failed', async () => {
  const { id, pin } = await createClass();
  const anna = await join(pin, 'Anna');
  await send(anna, loadDesign(getFaultyDesign('none')));
  const design = readDesign(anna.desk.session.frame().world);
  const scores = getDesignScores(level, design);
  // The in-process verifier shares this cache with the trainee.
  rememberDesignScores(getDesignKey(level, design), { cost: 1, downtimeMinutes: 0 });
  await send(anna, SUBMIT_DESIGN);
  await expect
    .poll(async () => (await server.trainer.desks(id))[0]?.attempts, POLL)
    .toMatchObject([
      { score: { points: 0, medal: 'none' }, row: { outcome: 'lost', met: 0, design: scores } },
    ]);
  const snapshot = await server.trainer.request<LabResults>('GET', `trainer/classes/${id}/results`);
  const [headings = [], row = []] = buildClassResultsTable(snapshot, i18n.getFixedT('en', 'class'));
  expect(Object.fromEntries(headings.map((heading, index) => [heading, row[index]]))).toMatchObject({
    State: 'finished without a medal',
    'Lost user-minutes': '',
    Points: 0,
    'Cost ($)': scores.cost,
    'Expected downtime (minutes a year)': scores.downtimeMinutes,
  });
});

it('does not count a design that awaits evaluation as missing, nor one that is tested after closing', async () => {
  const course = await CourseClient.create(server.trainer, [SMALL_CHALLENGE]);
  await course.setState(0, 'open');
  const anna = await CourseTrainee.join(server.url, course.record.pin, 'Anna');
  const client = await DeskClient.open(server.url, (await anna.enter(course.activities[0])).token);
  onTestFinished(() => client.close());
  const release = verifier.hold();
  const bronze = getFaultyDesign('bronze');
  await send(client, loadDesign(bronze), TEST_DESIGN);
  await course.setState(0, 'closed');
  expect((await course.gradebook()).rows).toMatchObject([
    { cells: [{ isVerifying: true }], grades: [{ status: 'pending' }], total: null },
  ]);
  await send(client, loadDesign(gold), TEST_DESIGN);
  release();
  await expect.poll(async () => (await course.gradebook()).rows[0]?.total, POLL).toBe(70);
  const { cost, downtimeMinutes } = getDesignScores(level, bronze);
  expect(buildAttemptTable(await course.gradebook())[1]?.slice(-2)).toEqual([cost, downtimeMinutes]);
});
