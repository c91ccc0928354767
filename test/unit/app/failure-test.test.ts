import { beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { countAllAffectedUsers, listParts, lostUserMs } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { hours, minutes, ms } from '#kernel';
import {
  createSession,
  forkForFailureTest,
  getLevelActivity,
  listFailures,
  readRiskIndicator,
  runTrial,
  TRIAL_LIMIT_MS,
  type Trial,
} from '#session';
import { isLockedDuringExams } from '../../../src/app/platform/routes/locked-routes.ts';
import { allowsFailureTest, offersFailureTest } from '../../../src/app/play/failure-test/availability.ts';
import {
  createPlayback,
  findPartHardware,
  LEAD_IN_MS,
  listHighlights,
} from '../../../src/app/play/failure-test/playback.ts';
import { describeResult, formatPart } from '../../../src/app/play/failure-test/trial-text.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';

const template = createTemplateSession('active-passive');
const healthy = forkForFailureTest(template.frame().world);

function after(waitMs: number, ...commands: readonly Command[]): World {
  const session = template.fork(ms(0));
  for (const command of commands) expect(session.submit(command, 'instructor')).toMatchObject({ ok: true });
  session.advanceTo(ms(waitMs));
  return forkForFailureTest(session.frame().world);
}

function trialOf(fork: World, name: string, limitMs = TRIAL_LIMIT_MS): Trial {
  const failure = listFailures(fork).find(({ part }) => formatPart(fork, part) === name);
  if (failure === undefined) throw new Error(`There is no failure for ${name}.`);
  return runTrial(fork, failure, limitMs);
}

const runAll = (fork: World) => listFailures(fork).map((one) => runTrial(fork, one, TRIAL_LIMIT_MS));
const switchFault = {
  type: 'injectFault',
  fault: 'switch',
  target: { kind: 'device', device: 'LAN-SW1' },
} as const;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('a trial', () => {
  it.each([
    ['NODE2', /^No interruption$/, null],
    ['NODE1', /^Recovers in 2 min/, expect.stringMatching(/^EVS1: 300 users, 6\d\d user-minutes$/)],
    ['LAN-SW1', /^Down until repaired$/, 'EVS1: 300 users, 18,000 user-minutes in 1 h 00 min'],
    ['DC1', /^Degraded until repaired$/, expect.stringMatching(/^EVS1: 30 users/)],
  ])('says who loses service when %s fails', (name, text, detail) => {
    expect(describeResult(healthy, trialOf(healthy, name))).toMatchObject({
      text: expect.stringMatching(text),
      detail,
    });
  });

  it('counts an existing outage from the start of the trial', () => {
    const down = after(minutes(30), switchFault);
    expect(lostUserMs(down)).toBe(0);
    expect(trialOf(down, 'NODE2', minutes(10))).toMatchObject({ recovered: false, lostUserMinutes: 3000 });
  });

  it('is not affected by the deadline or the planned faults of a level', () => {
    const { world } = createSession({ level: getBuiltInLevel('02-two-of-everything'), seed: 1 }).frame();
    const fork = forkForFailureTest(world);
    expect(Object.keys(world.entities.fault)).not.toEqual([]);
    expect(trialOf(fork, 'NODE2', hours(72))).toMatchObject({ recovered: true, lostUserMs: 0 });
  });

  it('fails a disk that has only a mount point', () => {
    const [quorum, data] = Object.values(healthy.entities.disk);
    if (quorum === undefined || data?.volume == null) throw new Error('The template has no data disk.');
    const volume = { ...data.volume, letter: '', mountedAt: { disk: quorum.id, folder: 'Data' } };
    const disk = { ...healthy.entities.disk, [data.id]: { ...data, volume } };
    const fork = { ...healthy, entities: { ...healthy.entities, disk } };
    const playback = createPlayback(fork, trialOf(fork, 'Disk Q:\\Data'));
    expect(playback.worldAt(0).entities.disk[data.id]?.broken).toBe(true);
  });
});

describe('the playback', () => {
  it.each(['NODE1', 'NODE2', 'DC1', 'ARRAY1'])('reaches the result for %s in under 30 seconds', (name) => {
    const trial = trialOf(healthy, name);
    const playback = createPlayback(healthy, trial);
    let steps = 0;
    for (let at = -LEAD_IN_MS; at < playback.lengthMs; at = playback.stepFrom(at)) steps += 1;
    expect(steps).toBeLessThan(300);
    const end = playback.worldAt(playback.lengthMs);
    expect([lostUserMs(end), countAllAffectedUsers(end) === 0]).toEqual([trial.lostUserMs, trial.recovered]);
    expect(lostUserMs(playback.worldAt(0))).toBe(0);
  });

  it('highlights a cable and both of its devices', () => {
    const { part } = trialOf(healthy, 'Crossover cable NODE1 · NIC2 to NODE2 · NIC2');
    expect(findPartHardware(healthy, part)).toEqual({
      devices: ['dev:NODE1', 'dev:NODE2'],
      cables: [expect.stringMatching(/^cable:/)],
    });
  });
});

describe('the risk indicator', () => {
  it('accepts the parts of which the active/passive template has only one', () => {
    const { fixable, accepted } = readRiskIndicator(healthy, 'full', runAll(healthy));
    expect([fixable, accepted.toSorted()]).toEqual([[], ['domainController', 'power', 'storage', 'switch']]);
  });

  it('finds a fixable risk that no redundancy requirement covers, unless monitoring is reduced', () => {
    const fork = after(0, { type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 });
    const trials = runAll(fork);
    expect(readRiskIndicator(fork, 'full', null)).toEqual({
      fixable: [],
      accepted: [],
      otherwise: 'noAlerts',
    });
    expect(readRiskIndicator(fork, 'full', trials).fixable).toEqual(['network']);
    expect(readRiskIndicator(fork, 'alarms', trials)).toEqual({
      fixable: [],
      accepted: [],
      otherwise: 'noAlerts',
    });
  });
});

describe('the availability of the failure test', () => {
  const level = getFirstLevel();
  const finished: World = { ...healthy, goal: { ...healthy.goal, outcome: 'won' } };

  it('excludes every case, even one that an author files under a build chapter', () => {
    const cases = listBuiltInLevelIds()
      .map(getBuiltInLevel)
      .filter((level) => getLevelActivity(level).kind === 'case');
    expect(cases.length).toBeGreaterThan(20);
    for (const one of cases)
      expect(allowsFailureTest({ ...one, showsInternals: true, monitoring: 'full' }), one.id).toBe(false);
    expect(allowsFailureTest({ ...level, monitoring: 'alarms' })).toBe(false);
    expect(allowsFailureTest(template.level)).toBe(true);
  });

  it.each([
    ['solo', [true, true]],
    ['editor', [true, true]],
    ['class', [false, true]],
    ['lms', [false, true]],
    ['exam', [false, false]],
  ] as const)('in %s mode depends on whether the run has ended', (mode, expected) => {
    expect([healthy, finished].map((world) => offersFailureTest(level, world, mode))).toEqual(expected);
  });

  it('locks the pages that offer it during a hosted exam', () => {
    const exams = [{ pin: '123456' }];
    expect(isLockedDuringExams({ screen: 'sandbox', sandboxId: 'active-passive' }, exams)).toBe(true);
    expect(isLockedDuringExams({ screen: 'debrief', levelId: level.id }, exams)).toBe(true);
  });
});

describe('replaceable parts', () => {
  const failures = listFailures(healthy);
  const getResult = ({ lostUserMs, recovered }: Trial) => ({ lostUserMs, recovered });

  it('have one trial each, or the same result as the trial that covers them', () => {
    const tested = failures.flatMap(({ part, covers = [] }) =>
      part.kind === 'part' ? [part.name, ...covers] : covers,
    );
    const inUse = listParts(healthy).filter(({ kind, name }) => kind !== 'cable' && name !== 'DC1/nic2');
    expect(tested.toSorted()).toEqual(inUse.map(({ name }) => name).toSorted());
    for (const failure of failures)
      for (const part of failure.covers ?? []) {
        const own = runTrial(
          healthy,
          { ...failure, fault: 'part', target: { kind: 'part', part } },
          TRIAL_LIMIT_MS,
        );
        expect(getResult(own), part).toEqual(getResult(runTrial(healthy, failure, TRIAL_LIMIT_MS)));
      }
  });

  it('show that a degraded RAID set cannot lose another drive', () => {
    expect(trialOf(healthy, 'Drive 3 of ARRAY1').outages).toEqual([]);
    const fail = (part: string) =>
      ({ type: 'injectFault', fault: 'part', target: { kind: 'part', part } }) as const;
    const degraded = after(minutes(1), fail('ARRAY1/bay6'), fail('ARRAY1/bay3'));
    expect(trialOf(degraded, 'Drive 4 of ARRAY1')).toMatchObject({
      recovered: false,
      covers: ['ARRAY1/bay5'],
    });
  });
});

it('selects highlights of different kinds, from the worst failure to one that the cluster handles', () => {
  const highlights = listHighlights(runAll(healthy));
  expect(highlights.map(({ recovered }) => recovered)).toEqual([false, false, false, false, true]);
  expect(highlights.at(-1)?.lostUserMs).toBeGreaterThan(0);
});
