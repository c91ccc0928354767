import { beforeAll, describe, expect, it } from 'vitest';
import { compileParsedLevel, editYaml, findSilverAndBronzeRuns, validateLevel } from '#authoring';
import type { Command, FaultKind } from '#domain';
import { countAllAffectedUsers, getRaidState, isDeviceOn, listRaidDisks } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { minutes, ms } from '#kernel';
import { createSession, listActiveFaults, type Session } from '#session';
import { injectFaults, submitFaultRepair } from '../../../src/app/sandbox/faults/fault-commands.ts';
import { listFaultOffers, listPartFaults } from '../../../src/app/sandbox/faults/fault-offers.ts';
import {
  findManualRepair,
  getRepairResult,
  listRemainingSteps,
} from '../../../src/app/sandbox/faults/repair-results.ts';
import { analyzeRun } from '../../../src/app/sandbox/lab/analyze-run.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import {
  compileWithPlaceholders,
  createFiles,
  finishLab,
  openRecording,
  parseFiles,
  unwrap,
  wait,
  worldOf,
} from '../../support/sandbox-lab.ts';

const template = createTemplateSession('active-passive');

function startWith(fault: FaultKind, ...parts: readonly string[]): Session {
  const session = template.fork(ms(0));
  for (const part of parts)
    expect(injectFaults(session, [{ fault, target: { kind: 'part', part } }]).ok).toBe(true);
  wait(session, minutes(1));
  return session;
}

const getFault = (session: Session) =>
  listActiveFaults(worldOf(session))[0] ?? expect.fail('No fault is active.');

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('part faults in the sandbox', () => {
  it('are offered once for a device, with the parts that still work as choices', () => {
    const world = worldOf(startWith('part', 'ARRAY1/bay3'));
    const offers = listFaultOffers(world, { kind: 'device', id: 'dev:ARRAY1' });
    expect(offers.flatMap(([{ fault, target }]) => (target.kind === 'part' ? fault : []))).toEqual([
      'part',
      'predictive',
    ]);
    expect(listPartFaults(world, { kind: 'disk', id: 'disk:2' }, 'part').map(({ target }) => target)).toEqual(
      ['ARRAY1/bay4', 'ARRAY1/bay5'].map((part) => ({ kind: 'part', part })),
    );
  });

  it.each([
    ['ARRAY1/bay4', ['part', 'predictive']],
    ['ARRAY1/bay3', []],
    ['LAN-SW1/2/cable', ['part']],
  ])('are the only faults on the selected part %s', (id, faults) => {
    const offers = listFaultOffers(worldOf(startWith('part', 'ARRAY1/bay3')), { kind: 'part', id });
    expect(offers).toEqual(faults.map((fault) => [{ fault, target: { kind: 'part', part: id } }]));
  });

  it('turn a server back on when its only power supply is repaired', () => {
    const session = startWith('part', 'DC1/psu1');
    expect(submitFaultRepair(session, getFault(session)).ok).toBe(true);
    expect(isDeviceOn(worldOf(session), 'dev:DC1')).toBe(true);
  });

  it('are left to the user once the part has been removed', () => {
    const session = startWith('part', 'NODE1/hba1/cable');
    session.submit({ type: 'removePart', part: 'NODE1/hba1/cable' });
    expect(findManualRepair(worldOf(session), getFault(session))).toBe('finishReplacement');
    session.submit({ type: 'installPart', part: 'NODE1/hba1/cable' });
    wait(session, minutes(1));
    expect(listActiveFaults(worldOf(session))).toEqual([]);
  });

  it('report that a new drive does not restore a failed RAID set', () => {
    const session = startWith('part', 'ARRAY1/bay3', 'ARRAY1/bay4');
    const fault = getFault(session);
    submitFaultRepair(session, fault);
    expect(listRaidDisks(worldOf(session)).map((disk) => getRaidState(worldOf(session), disk))).toEqual([
      'Ok',
      'Failed',
    ]);
    expect(getRepairResult(worldOf(session), fault)).toBe('raidStillFailed');
  });
});

it('lists the remaining steps after a destroyed RAID set until each is done', () => {
  const session = createTemplateSession('backups');
  const listSteps = () => listRemainingSteps(worldOf(session));
  const follow = (step: RegExp, ...commands: readonly Command[]) => {
    expect(listSteps()[0]).toMatch(step);
    for (const command of commands) {
      expect(session.submit(command), command.type).toMatchObject({ ok: true });
      wait(session, minutes(120));
    }
  };
  injectFaults(session, [{ fault: 'raidFailure', target: { kind: 'disk', letter: 'S' } }]);
  wait(session, minutes(10));
  submitFaultRepair(session, getFault(session));
  const disk = { node: 'NODE1', disk: 2 };
  follow(
    /is empty/,
    { type: 'initialiseDisk', ...disk },
    { type: 'formatVolume', ...disk, fileSystem: 'NTFS', label: '', letter: 'S' },
  );
  const [, signature = ''] = /dumpcfg -s(\w+)/.exec(listSteps().join()) ?? [];
  follow(/signature/, { type: 'writeDiskSignature', ...disk, signature });
  follow(/Bring the group online/, { type: 'onlineGroup', group: 'EVS1' });
  for (const name of ['Mailbox Store', 'Public Folder Store']) {
    const store = {
      node: 'NODE1',
      server: 'EVS1',
      storageGroup: 'First Storage Group',
      store: `${name} (EVS1)`,
    };
    follow(
      new RegExp(`^${name}`),
      { type: 'setStoreProperties', ...store, canBeOverwritten: true },
      {
        type: 'restoreStore',
        ...store,
        folder: 'S:\\Restore',
        lastRestoreSet: true,
        mountAfterRestore: true,
      },
    );
  }
  expect([listSteps(), countAllAffectedUsers(worldOf(session))]).toEqual([[], 0]);
});

it('lists a group that has stayed failed after its fault was repaired', () => {
  const session = template.fork(ms(0));
  injectFaults(session, [{ fault: 'disk', target: { kind: 'disk', letter: 'S' } }]);
  wait(session, minutes(20));
  submitFaultRepair(session, getFault(session));
  wait(session, minutes(5));
  expect(listRemainingSteps(worldOf(session))).toEqual([expect.stringContaining('EVS1')]);
});

describe('a lab from a part fault', () => {
  const swap = (part: string): readonly Command[] => [
    { type: 'removePart', part },
    { type: 'installPart', part },
  ];

  it.each<[FaultKind, string, readonly Command[]]>([
    ['part', 'ARRAY1/bay3', swap('ARRAY1/bay3')],
    ['predictive', 'ARRAY1/bay4', swap('ARRAY1/bay4')],
    ['part', 'NODE1/hba1/cable', swap('NODE1/hba1/cable')],
    [
      'part',
      'NODE2/hba1',
      [
        { type: 'shutDownComputer', node: 'NODE2' },
        ...swap('NODE2/hba1'),
        { type: 'pressPowerButton', device: 'NODE2' },
      ],
    ],
  ])('validates and is won by hand: %s on %s', (fault, part, repair) => {
    const files = createFiles(analyzeRun(startWith(fault, part)));
    const recording = openRecording(files);
    for (const command of repair) {
      expect(recording.submit(command), command.type).toMatchObject({ ok: true });
      wait(recording, minutes(4));
    }
    wait(recording, minutes(360));
    const finished = finishLab(files, recording);
    const blunders = editYaml(
      '',
      ['blunders'],
      findSilverAndBronzeRuns(unwrap(compileParsedLevel(parseFiles(finished)))),
    );
    const level = unwrap(compileParsedLevel(parseFiles({ ...finished, 'blunders.yaml': blunders })));
    expect(validateLevel(level, { seeds: 1, deepSeeds: 1 }).faults).toEqual([]);
  });

  it('can come from any other kind of part', () => {
    for (const part of [
      'NODE1/psu1',
      'NODE2/nic2',
      'ARRAY1/controllerA',
      'ARRAY1/battery',
      'ARRAY1/bay6',
      'LAN-SW1/psu1',
      'ARRAY1/psu2/cable',
    ])
      expect(analyzeRun(startWith('part', part)).causes, part).toMatchObject([{ injected: { hit: part } }]);
  });

  it('keeps ratings and zoning', () => {
    const { level } = createTemplateSession('n-plus-one');
    const extras: Readonly<Record<string, object>> = {
      'PDU-A': { ratingWatts: 3_000 },
      'FC-SW1': { zonesByWwn: true },
    };
    const devices = level.setup.devices.map((device) => ({ ...device, ...extras[device.name] }));
    const run = createSession({
      level: { ...level, hash: 'rated', setup: { ...level.setup, devices } },
      seed: 1,
    });
    injectFaults(run, [{ fault: 'part', target: { kind: 'part', part: 'ARRAY1/bay1' } }]);
    expect(compileWithPlaceholders(createFiles(analyzeRun(run))).setup.devices).toEqual(devices);
  });
});
