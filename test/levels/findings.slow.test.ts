import { afterAll, describe, expect, it } from 'vitest';
import { listMistakenStates, type MistakenState } from '#authoring';
import { describeFinding, joinFindingText } from '#content';
import { listBuiltInLevelIds } from '#courseware';
import { createTranslator } from '#courseware/translate';
import { WRAP_UP_MS } from '#domain/selectors';
import { translatedLanguageIds } from '#i18n/languages';
import { exhaust, minutes, ms } from '#kernel';
import {
  analyzeRunStepwise,
  createSession,
  type Finding,
  followHelp,
  getLevelActivity,
  runScript,
  runScriptAsTrainee,
  type Session,
} from '#session';
import { isFullSweep, sample } from '../support/sample.ts';
import { getBuiltInLevel } from './support.ts';

const listFaultyRuns = (id: string, seed = 1) =>
  listMistakenStates(getBuiltInLevel(id), seed).filter(({ kind }) => kind === 'faulty');

const analyze = (session: Session) => exhaust(analyzeRunStepwise(session));

function finish({ create }: MistakenState) {
  const session = create();
  runScript(session, [], session.level.setup.deadlineMs + WRAP_UP_MS + 1);
  return { session, findings: analyze(session).findings };
}

const play = (id: string, name: string, seed = 1) =>
  finish(listFaultyRuns(id, seed).find((one) => one.name === name) ?? expect.fail(name));

const write = (finding: Finding, language: (typeof translatedLanguageIds)[number] = 'en') =>
  joinFindingText(
    describeFinding(finding, {
      translate: createTranslator(language),
      formatTime: String,
      formatUserMinutes: String,
      nameObjective: String,
      nameCause: String,
    }),
  );

const MEDALS = ['none', 'bronze', 'silver', 'gold'];

/** Retries a finding as the debrief offers, with Help. Returns whether the medal is better or the finding is gone. */
function isBetterOnRetry(session: Session, finding: Finding): boolean {
  const { at, logLength } = finding.retryFrom ?? expect.fail();
  const retried = followHelp(session.fork(ms(at), logLength)).session;
  const [before, after] = [session, retried].map((one) => MEDALS.indexOf(one.report().medal)) as [
    number,
    number,
  ];
  const listIds = () => analyze(retried).findings.map(({ id }) => id);
  return after > before || (after === before && !listIds().includes(finding.id));
}

describe('the first finding names the mistake, and not what followed from it (F1, F5)', () => {
  it.each([
    ['00', 'cables-the-wrong-device', 'wiring.network', /you connected NIC1 of NODE2 to NIC2 of DC1/],
    ['01', 'one-feed', 'unfinished.step.connectCable', /^NODE1 has no second power feed/],
    ['01', 'no-heartbeat', 'unfinished.step.connectCable', /^No crossover cable connects NODE1 and NODE2/],
    ['01', 'tidies-cables', 'outage.disconnectCable', /did not need this outage/],
    ['02', 'forgets-the-array', 'unfinished.weakness.singleFeed', /power supply 2 of ARRAY1/],
    ['02', 'same-power-strip', 'wiring.power', /Both power supplies of NODE1 are on PDU-A/],
    [
      '03',
      'the-other-network',
      'unfinished.weakness.heartbeatsOff',
      /“Public” network carries no heartbeats/,
    ],
    ['05', 'reads-for-long', 'waiting', /Find the cause sooner/],
    ['06', 'overlooks-exchange', 'unfinished.cause.no-exchange', /Install Exchange on NODE2/],
    ['08', 'forgets-the-domain', 'unfinished.step.joinDomain', /^NODE2 is not in the domain/],
    ['08', 'forgets-the-forest', 'notBegun.step.prepareForest', /ForestPrep/],
    ['10', 'two-editions', 'step.installWindows', /\(Enterprise Edition\) on NODE2/],
    [
      '11',
      'deletes-what-it-should-remove',
      'deadEnd.deleteResource',
      /this step: Remove the Exchange Virtual/,
    ],
    ['12', 'dismounts-first', 'outage.dismountStore', /did not need this outage/],
    ['24', 'offline-first', 'overrun.offlineGroup', /Prepare everything/],
    ['16', 'one-owner-only', 'undone.pairs', /Disk S: to NODE1\./],
    ['21', 'one-step-ahead', 'outage.setGroupProperties', /preferred owners of EVS1 to NODE1, NODE3\./],
    ['23', 'takes-a-local-quorum', 'conflict.wrongQuorum', /quorum.*Q:/],
    ['43', 'deletes-logs', 'mailLoss.deletedLogs', /Move logs instead/],
    ['44', 'restores-in-place', 'step.moveDataFile', /service sooner/],
    ['51', 'one-feed', 'wiring.power', /Both power supplies of NODE1 are on PDU-A/],
    ['61', 'pulls-the-wrong-drive', 'unsafe.unprotectedPart', /drive 4 of ARRAY1/],
    ['75', 'repairs-adapter-first', 'repairOrder', /DNS server down/],
  ])('in level %s, %s', (number, name, id, text) => {
    const level = listBuiltInLevelIds().find((one) => one.startsWith(number)) ?? expect.fail(number);
    const first = play(level, name).findings[0] ?? expect.fail('no finding');
    expect([first.id, write(first)]).toEqual([id, expect.stringMatching(text)]);
  });
});

it('names a mistake that the trainee repaired after its outage', () => {
  const state = listFaultyRuns('02-two-of-everything').find(({ name }) => name === 'same-power-strip');
  const { session } = followHelp(state?.create() ?? expect.fail());
  const [first] = analyze(session).findings;
  expect(session.report()).toMatchObject({ outcome: 'won', medal: 'silver' });
  expect(write(first ?? expect.fail())).toMatch(
    /were on PDU-A\..* You corrected this at \d+\. A timely fix saves/,
  );
});

it('names a step that came only after the next failure, and a retry from there is better', () => {
  const state = listFaultyRuns('07-three-and-one').find(({ name }) => name === 'leaves-the-node-dead');
  const { session } = followHelp(state?.create() ?? expect.fail());
  const [first = expect.fail()] = analyze(session).findings;
  expect(write(first)).toMatch(/A step that would have reduced the downtime was still open when .*NODE1/);
  expect(isBetterOnRetry(session, first)).toBe(true);
});

it.each([
  ['02-two-of-everything', 100, ['singleFeed', 'singleFeed', 'singleFeed', 'singlePath', 'singlePath']],
  ['03-one-road-too-few', 90, ['heartbeatsOff']],
])('names every gap that was left in %s, and not the lab’s own failure', (id, minute, gaps) => {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  session.advanceTo(ms(minutes(minute)));
  const ids = analyze(session).findings.map((one) => one.id);
  expect(ids.slice(0, gaps.length).sort()).toEqual(gaps.map((gap) => `notBegun.weakness.${gap}`));
  expect(ids.filter((one) => one.includes('fault.'))).toEqual([]);
});

it('gives the same mistake the same ID on every seed (F4)', () => {
  const ids = [1, 2, 3].map(
    (seed) => play('02-two-of-everything', 'moves-the-only-plug', seed).findings[0]?.id,
  );
  expect(ids).toEqual(Array(3).fill('unsafe.powerCut'));
});

it.each([
  ['02-two-of-everything', 'forgets-the-array', { view: 'rack', part: 'ARRAY1/psu2', isPowerButton: false }],
  ['00-first-five-minutes', 'switches-off-the-wrong-server', { device: 'dev:NODE1', isPowerButton: true }],
  ['61-replace-a-drive', 'pulls-the-wrong-drive', { view: 'rack', part: 'ARRAY1/bay4' }],
  ['03-one-road-too-few', 'the-other-network', { view: 'console', id: expect.stringMatching(/^net:/) }],
])('shows the first finding of %s, %s, where it happened (F3)', (id, name, place) => {
  expect(play(id, name).findings[0]?.scene?.place).toMatchObject(place);
});

it.each([
  ['02-two-of-everything', /singleFeed.*ARRAY1/],
  ['05-a-log-that-lies', /^\[\{"fact":\{"kind":"cause","cause":"quorum-log".*\/resetquorumlog/],
  ['51-cable-the-cluster', /^\[\]$/],
])('lists what the solution of %s finds and fixes (F3)', (id, fixes) => {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  runScriptAsTrainee(session, session.level.reference, session.level.setup.deadlineMs + 1);
  expect(JSON.stringify(analyze(session).fixes)).toMatch(fixes);
});

const states = listBuiltInLevelIds()
  .filter((id) => getLevelActivity(getBuiltInLevel(id)).score === 'downtime')
  .flatMap((id) =>
    listMistakenStates(getBuiltInLevel(id), 1).map(
      (state) => [`${id.slice(0, 2)}, ${state.kind} ${state.name}`, state] as const,
    ),
  );

describe('a result below gold has a finding (F1), whose advice makes the run better (F2)', () => {
  const results: { readonly name: string; readonly isBetter: boolean }[] = [];
  afterAll(() => {
    const others = results.filter(({ isBetter }) => !isBetter).map(({ name }) => name);
    if (isFullSweep())
      console.info(`Not better: ${others.length} of ${results.length}. ${others.join('; ')}`);
  });

  it.each(sample(states, 37))('in level %s', (name, state) => {
    const { session, findings } = finish(state);
    for (const language of translatedLanguageIds)
      for (const finding of findings) expect(write(finding, language)).toMatch(/^(?!.*(\{\{|\w:\w+\.\w)).+/);
    if (session.report().medal === 'gold') return;
    const first = findings[0] ?? expect.fail('no finding');
    const isBetter = first.cost !== undefined || isBetterOnRetry(session, first);
    results.push({ name: `${name} (${first.id})`, isBetter });
    // The other advice is a rule in words, which Help does not always follow.
    if (session.report().outcome !== 'won') expect(isBetter).toBe(true);
  });
});

describe('a run that is completed after a mistake has a finding unless it earns gold (F1)', () => {
  it.each(sample(states, 37))('in level %s', (_, state) => {
    const { session } = followHelp(state.create());
    const findings = analyze(session).findings;
    if (session.report().medal !== 'gold') expect(findings).not.toEqual([]);
  });
});
