import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import type { ClassFindings } from '#classroom';
import type { Command } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS, ms } from '#kernel';
import {
  listCommonFindings,
  listNotBegun,
  nameCommonFinding,
} from '../../../src/app/classroom/instructor/findings/common-findings.ts';
import { nameFinding } from '../../../src/app/classroom/instructor/findings/finding-name.ts';
import { buildFindingsTable } from '../../../src/app/classroom/instructor/findings/findings-export.ts';
import {
  listAnsweredTopics,
  listTopicResults,
} from '../../../src/app/classroom/instructor/findings/topic-results.ts';
import { loadTopicSlide } from '../../../src/app/platform/progress/find-topic.ts';
import type { VerifierRequest } from '../../../src/server/verifier/verifier-requests.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { Candidate } from '../../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { InstructorClient } from '../../support/class/instructor-client.ts';
import {
  InProcessVerifier,
  outcomeOf,
  questionBank,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

class CountingVerifier extends InProcessVerifier {
  analyses = 0;
  isBroken = false;

  override async request<T>(question: VerifierRequest): Promise<T> {
    if (question.t !== 'analyze') return super.request(question);
    this.analyses += 1;
    if (this.isBroken) throw new Error('The verifier process exited');
    return super.request(question);
  }
}

let verifier: CountingVerifier;
let server: TestServer;
let course: CourseClient;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});
beforeEach(async () => {
  verifier = new CountingVerifier();
  server = await startTestServer({ verifier });
  course = await CourseClient.create(server.trainer, [
    '02-two-of-everything',
    { quiz: 'Quiz', topics: ['70-284.protocols', '70-284.storage'], questions: 6, minutes: 10 },
  ]);
  await course.setState(0, 'current');
});
afterEach(() => server.close());

const join = (name: string) => CourseTrainee.join(server.url, course.record.pin, name);

type Port = `${string}/${string}`;

const cable = (cableKind: 'power' | 'fc', from: Port, to: Port): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});
const FEEDS = [cable('power', 'NODE2/psu2', 'UPS-A/out4'), cable('power', 'ARRAY1/psu2', 'UPS-A/out5')];
const UPS = cable('power', 'NODE1/psu2', 'UPS-A/out3');
const PATH = cable('fc', 'NODE1/hba2', 'ARRAY1/b0');
const LAST_PATH = cable('fc', 'NODE2/hba2', 'ARRAY1/b1');
const WORK = {
  correct: [UPS, ...FEEDS, PATH, LAST_PATH],
  oneFeed: [cable('power', 'NODE1/psu2', 'PDU-A/out8'), ...FEEDS, PATH, LAST_PATH],
  onePath: [UPS, ...FEEDS, PATH],
  powerCut: [
    { type: 'disconnectCable', port: 'NODE1/psu1' },
    cable('power', 'NODE1/psu1', 'PDU-A/out8'),
    { type: 'pressPowerButton', device: 'NODE1' },
    ...[UPS, ...FEEDS, PATH, LAST_PATH],
  ],
} satisfies Record<string, readonly Command[]>;

/** Submits a command every 10 seconds, and then either lets the run end or leaves it unfinished. */
async function work(trainee: CourseTrainee, commands: readonly Command[], ends: boolean, restarts = 0) {
  const { token } = await trainee.enter(course.activities[0]);
  const client = await DeskClient.open(server.url, token, {
    orders: [],
    have: 0,
    restarts,
    round: restarts + 1,
  });
  const { session, timed } = client.desk;
  for (const command of commands) {
    // A server needs time to start.
    const hasStarted = session.log().at(-1)?.command.type === 'pressPowerButton';
    timed.advanceTo(ms(session.frame().world.now + (hasStarted ? 300_000 : 10_000)));
    expect(session.submit(command)).toMatchObject({ ok: true });
  }
  client.play({ entries: [], endMs: session.frame().world.now + (ends ? DAY_MS : 1000) });
  await expect
    .poll(() => server.store.state(client.seat.id), { timeout: 60_000 })
    .toMatchObject({ attempt: restarts + 1, hash: session.hash() });
  client.close();
}

const summarize = ({ labs }: ClassFindings) =>
  listCommonFindings(labs).map(({ kind, example, topic, occurrences, participants }) => ({
    kind,
    name: nameFinding(example.finding),
    topic,
    trainees: occurrences.map(({ name }) => name),
    participants,
  }));

const listNames = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${prefix} ${index + 1}`);

it('two planted mistakes head the list of a class of 30, and an erased trainee leaves it', async () => {
  const groups = [
    [listNames('Ada', 8), WORK.correct],
    [listNames('Ben', 6), WORK.onePath],
    [listNames('Cleo', 7), WORK.powerCut],
    [listNames('Dan', 9), WORK.oneFeed],
  ] as const;
  // One group, and every second trainee of the others, is still working when the lab is closed.
  for (const [names, commands] of groups)
    for (const [index, name] of names.entries())
      await work(await join(name), commands, commands !== WORK.onePath && index % 2 === 0);
  await course.setState(0, 'closed');
  const { rows } = await course.gradebook();
  await expect.poll(() => verifier.analyses, { timeout: 30_000 }).toBe(13);

  const findings = await course.findings();
  expect(summarize(findings).filter(({ kind }) => kind === 'mistake')).toMatchObject([
    {
      name: 'Both power supplies of NODE1 were on PDU-A',
      topic: 'hardware/power',
      trainees: listNames('Dan', 9),
      participants: 30,
    },
    {
      name: 'Cut the power to a running device',
      topic: 'hardware/power',
      trainees: listNames('Cleo', 7),
      participants: 30,
    },
  ]);
  const reasons = listCommonFindings(findings.labs).flatMap(({ kind, occurrences }) =>
    kind === 'stuck' ? occurrences : [],
  );
  expect(
    reasons
      .filter(({ finding }) => /^NODE2 .* storage path/.test(nameFinding(finding)))
      .map(({ name }) => name),
  ).toEqual(listNames('Ben', 6));
  expect((await course.findings(course.activities[0])).labs).toEqual(findings.labs);
  // No run is analyzed twice.
  expect(verifier.analyses).toBe(30);
  expect((await course.gradebook()).rows).toEqual(rows);

  const erased = rows.find(({ name }) => name === 'Dan 1') ?? expect.fail();
  await server.trainer.request('DELETE', `trainer/classes/${course.record.id}/trainees/${erased.id}`);
  const remaining = await course.findings();
  expect(summarize(remaining)[0]).toMatchObject({ trainees: listNames('Dan', 9).slice(1), participants: 29 });
  expect(JSON.stringify(remaining)).not.toMatch(new RegExp(`Dan 1|${erased.cells[0]?.seat}`));
});

it('tells the mistakes of a class of 30 from its unfinished work, whether or not they were corrected (F7, F8)', async () => {
  const level = getBuiltInLevel('51-cable-the-cluster');
  course = await CourseClient.create(server.trainer, [level.id]);
  await course.setState(0, 'current');
  const steps = level.reference.map(({ command }) => command);
  const wrongPorts = {
    cord: ['NODE1/psu2', 'PDU-A/out4'],
    path: ['NODE1/hba2', 'ARRAY1/a1'],
    network: ['NODE1/nic2', 'LAN-SW1/4'],
  } as const;
  type Mistake = keyof typeof wrongPorts;
  /** Plugs each of these cables into the wrong port first. */
  const withMistakes = (corrected: readonly Mistake[], left: readonly Mistake[] = []) =>
    steps.flatMap((step): readonly Command[] => {
      const mistake = [...corrected, ...left].find(
        (one) => step.type === 'connectCable' && step.from === wrongPorts[one][0],
      );
      if (mistake === undefined || step.type !== 'connectCable') return [step];
      const wrong = {
        ...step,
        to: wrongPorts[mistake][1],
        ...(mistake === 'network' && { cableKind: 'lan' as const }),
      };
      return left.includes(mistake) ? [wrong] : [wrong, { type: 'disconnectCable', port: step.from }, step];
    });
  const upTo = (commands: readonly Command[], port: string) =>
    commands.slice(0, commands.findLastIndex((one) => one.type === 'connectCable' && one.from === port) + 1);
  const groups = {
    Flawless: [5, steps],
    Cord: [6, upTo(withMistakes([], ['cord']), 'NODE1/psu2')],
    Mended: [4, withMistakes(['cord'])],
    Three: [3, upTo(withMistakes(['network'], ['cord', 'path']), 'NODE1/hba2')],
    Paths: [2, withMistakes(['path', 'network'])],
    Slow: [4, steps.slice(0, 1)],
    Half: [2, upTo(steps, 'NODE1/hba2')],
    Idle: [2, []],
  } as const;
  const names = (...keys: (keyof typeof groups)[]) =>
    keys.flatMap((key) => listNames(key, groups[key][0])).sort();
  for (const [key, [count, commands]] of Object.entries(groups))
    for (const name of listNames(key, count))
      await work(await join(name), commands, commands.length >= steps.length);
  for (const name of listNames('Absent', 2)) await join(name);
  await course.setState(0, 'closed');
  await expect.poll(async () => (await course.findings()).pending, { timeout: 60_000 }).toBe(0);
  const { labs } = await course.findings();
  const cards = listCommonFindings(labs).map((common) => {
    const list = (isCorrected: boolean) =>
      common.occurrences.flatMap((one) => (one.isCorrected === isCorrected ? one.name : []));
    return [common.kind, nameCommonFinding(common), list(false), list(true)];
  });
  expect(cards).toEqual([
    ['mistake', 'Both power supplies of NODE1 were on PDU-A', names('Cord', 'Three'), names('Mended')],
    ['mistake', 'A storage cable of NODE1 added no independent path', names('Three'), names('Paths')],
    ['mistake', 'A network cable of NODE1 added no independent network', [], names('Three', 'Paths')],
    ['stuck', 'Cable NODE1', names('Cord', 'Slow', 'Three'), []],
    ['stuck', 'Cable NODE2 like NODE1', names('Half'), []],
  ]);
  expect(labs.map(listNotBegun)).toEqual([[...listNames('Absent', 2), ...names('Idle')]]);
  // A corrected mistake is shown while it can still be seen.
  const { finding } =
    listCommonFindings(labs)[0]?.occurrences.find(({ isCorrected }) => isCorrected) ?? expect.fail();
  expect(finding.scene).toMatchObject({
    moment: { logLength: 2 },
    place: { view: 'rack', part: 'NODE1/psu2' },
  });
});

it('marks a mistake that a later attempt corrected, and exports it', async () => {
  const anna = await join('Anna');
  // Anna restarts before she has connected the other cables, which is not a mistake.
  await work(anna, WORK.powerCut.slice(0, 3), false);
  await work(anna, WORK.correct, true, 1);
  await work(await join('Bert'), WORK.powerCut, true);
  const table = buildFindingsTable(await course.findings(), new Map([[course.activities[0] ?? '', 'Lab 1']]));
  expect(table).toEqual([
    ['Name', 'Activity', 'Attempt', 'Finding ID', 'Finding', 'Corrected', 'Status'],
    ['Anna', 'Lab 1', 1, 'unsafe.powerCut', 'Cut the power to a running device', 'yes', 'Mistake'],
    ['Bert', 'Lab 1', 1, 'unsafe.powerCut', 'Cut the power to a running device', 'no', 'Mistake'],
  ]);
});

it('counts a run that cannot be analyzed, and shows the list only to its instructor', async () => {
  verifier.isBroken = true;
  await work(await join('Anna'), WORK.oneFeed, true);
  expect(await course.findings()).toMatchObject({ failed: 1, labs: [{ runs: [{ findings: null }] }] });
  const other = new InstructorClient(server.url);
  await other.signIn((await server.trainer.addInstructor('Nina')).password, 'Nina');
  const requests = [
    other.request('GET', `trainer/classes/${course.record.id}/findings`),
    server.trainer.request('GET', 'trainer/classes/unknown/findings'),
  ];
  expect(await Promise.all(requests.map(outcomeOf))).toEqual(['404 noClass', '404 noClass']);
});

it('lists wrong predictions and missed questions under the slides that teach them', async () => {
  const poll = { module: 'hardware', screen: 'storage' };
  await server.trainer.request('POST', `${course.path}/poll`, { ...poll, options: ['stays', 'moves'] });
  const trainees = { Anna: await join('Anna'), Bert: await join('Bert'), Cleo: await join('Cleo') };
  for (const [name, { token }] of Object.entries(trainees)) {
    const vote = { ...poll, choice: name === 'Anna' ? 'stays' : 'moves' };
    await new InstructorClient(server.url).setToken(token).request('POST', 'course/vote', vote);
  }
  await course.setState(1, 'current');
  for (const name of ['Anna', 'Bert'] as const) {
    const { token } = await trainees[name].enter(course.activities[1]);
    const candidate = new Candidate(server.url, name).setToken(token);
    await candidate.begin();
    await candidate.answerAll(1000, questionBank().items, () => name === 'Bert');
    await candidate.act(2000, { act: 'finish' });
  }
  const findings = await course.findings();
  const topics = listAnsweredTopics(findings);
  const slides = new Map(
    await Promise.all(topics.map(async (one) => [one, await loadTopicSlide(one)] as const)),
  );
  const [first, ...others] = listTopicResults(findings, slides);
  expect(first).toMatchObject({
    topic: 'hardware/storage',
    prediction: { names: ['Bert', 'Cleo'], asked: 3 },
  });
  expect([first, ...others].flatMap((one) => one?.questions)).toHaveLength(6);
  for (const { quiz } of others) expect(quiz.names).toEqual(['Anna']);
  expect(others.some(({ topic }) => slides.get(topic) !== null)).toBe(true);
});
