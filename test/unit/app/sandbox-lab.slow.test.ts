import { beforeAll, describe, expect, it } from 'vitest';
import { recordFaultyRun, recordRepair, validateLevel } from '#authoring';
import type { Command, FaultKind, FaultOnTarget, World } from '#domain';
import { freeSpaceAtPathMb, gradeDiagnosis, rows } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import {
  buildDesign,
  createSession,
  DESIGN_SEED,
  listActiveFaults,
  type Session,
  sessionToScriptTarget,
  simulateUntil,
} from '#session';
import {
  CHALLENGE_DESIGN,
  type SandboxTemplateId,
  sandboxTemplateIds,
  toSandboxLevelId,
} from '../../../src/app/platform/routes/sandbox-ids.ts';
import { injectFaults, submitFaultRepair } from '../../../src/app/sandbox/faults/fault-commands.ts';
import {
  analyzeRun,
  listUngradedStoppedServers,
  SETTLE_MS,
} from '../../../src/app/sandbox/lab/analyze-run.ts';
import { describeOversizedDesign } from '../../../src/app/sandbox/lab/lab-files.ts';
import {
  createTemplateLevel,
  createTemplateSession,
} from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { faultKindsOf2003 } from '../../support/fault-kinds.ts';
import {
  compileWithFaultyRuns,
  compileWithPlaceholders,
  createFiles,
  finishLab,
  listOffersByKind,
  openRecording,
  playRepair,
  unwrap,
  wait,
  worldOf,
} from '../../support/sandbox-lab.ts';

const MINUTE_MS = 60_000;
const starts = new Map(sandboxTemplateIds.map((id) => [id, createTemplateSession(id)]));
const start = (id: SandboxTemplateId): Session => starts.get(id)?.fork(ms(0)) as Session;
const inject = (session: Session, fault: FaultOnTarget) =>
  expect(injectFaults(session, [fault]).ok).toBe(true);
const unplug = (port: string): FaultOnTarget => ({ fault: 'cable', target: { kind: 'port', port } });

function submit(session: Session, command: Command): void {
  simulateUntil(
    sessionToScriptTarget(session),
    worldOf(session).now + 120 * MINUTE_MS,
    () => session.query(command).ok,
  );
  const verdict = session.submit(command, 'trainee:1');
  expect(verdict, JSON.stringify([command, verdict])).toMatchObject({ ok: true });
}

/** The state that must carry over from the sandbox to the lab. */
const describeState = (world: World) => ({
  cables: rows(world, 'cable').map(({ from, to }) => `${from} ${to}`),
  owners: rows(world, 'group').map(({ name, owner }) => `${name} ${owner}`),
  users: rows(world, 'evs').map(({ users }) => users),
  faults: listActiveFaults(world).map(({ fault }) => fault),
});

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('a lab from each template', () => {
  it.each(sandboxTemplateIds)('starts in the state of the %s sandbox, and can be repaired', (id) => {
    const run = start(id);
    wait(run, 90_000);
    inject(run, unplug(id === 'empty-racks' ? 'DC1/nic1' : 'NODE2/hba1'));
    const hash = run.hash();
    const analysis = analyzeRun(run);
    expect(run.hash()).toBe(hash);
    const recording = openRecording(createFiles(analysis));
    expect(describeState(worldOf(recording))).toEqual(describeState(worldOf(analysis.session)));
    const { levelId, startsAtMs, mailUsers, mailboxes, objectives, deadlineMs, ...environment } =
      run.level.setup;
    expect(recording.level.setup).toMatchObject({
      ...environment,
      startsAtMs: startsAtMs + 2 * MINUTE_MS + SETTLE_MS,
    });
    expect(recordRepair(recording)).toBeNull();
    playRepair(recording);
    expect(recordRepair(recording)?.fixes).toMatchObject({ 'cause-1': [{ type: 'connectCable' }] });
  });
});

describe('a lab from each fault', () => {
  /** The faults that cannot be graded immediately after their injection. */
  const ungraded: Readonly<Record<string, readonly FaultKind[]>> = {
    notActive: ['serviceCrash', 'monitorCrash', 'mtaAlert'],
    clearsAutomatically: ['serviceHang', 'sick', 'crash', 'controllerRestart', 'mailLoop'],
    noRepair: ['site', 'utility', 'switch'],
    noSymptoms: [
      ...(['dirty', 'signature', 'firewall', 'hangs', 'duplicateName', 'dns', 'passwordChanged'] as const),
      ...([
        'quorumLogCorrupt',
        'quorumLogMissing',
        'staticWins',
        'badPage',
        'tapeDrive',
        'replay',
        'oldServer',
      ] as const),
    ],
  };
  const offers = (['nlb', 'majority-node-set'] as const).map((id) => ({
    id,
    byKind: listOffersByKind(worldOf(start(id))),
  }));

  it.each(faultKindsOf2003)('grades %s or explains why it cannot', (kind) => {
    const { id, byKind } = offers.find((one) => one.byKind.has(kind)) ?? expect.unreachable();
    const run = start(id);
    injectFaults(run, byKind.get(kind) ?? expect.unreachable());
    const analysis = analyzeRun(run);
    const reason = analysis.causes.length > 0 ? undefined : (analysis.ungraded[0]?.reason ?? 'notActive');
    expect(reason).toBe(Object.keys(ungraded).find((key) => ungraded[key]?.includes(kind)));
    if (reason !== undefined) return;
    const level = compileWithPlaceholders(createFiles(analysis));
    expect(level.setup.causes?.[0]).toMatchObject({ role: 'root', fixed: [{ faultKind: kind }] });
    expect(level.clues?.['cause-1']?.length).toBeGreaterThan(0);
  });

  it('grades a latent fault once a move has exposed it', () => {
    const run = start('active-passive');
    inject(run, { fault: 'signature', target: { kind: 'resource', resource: 'Disk S:' } });
    submit(run, { type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    const analysis = analyzeRun(run);
    expect(analysis.causes).toMatchObject([{ components: ['Disk S:', 'EVS1'] }]);
    expect(analysis.causes[0]?.clues).toContainEqual({ kind: 'event', id: 1034 });
    expect(describeState(worldOf(openRecording(createFiles(analysis), 2))).faults).toEqual(['signature']);
  });
});

describe('a sandbox lab', () => {
  it('passes validation with two faults, and grades the diagnosis of either', () => {
    const run = start('active-passive');
    inject(run, { fault: 'hang', target: { kind: 'node', node: 'NODE2' } });
    for (const fault of listActiveFaults(worldOf(run))) submitFaultRepair(run, fault);
    wait(run, 30 * MINUTE_MS);
    expect(run.submit({ type: 'moveGroup', group: 'Missing', to: '' }, 'trainee:1').ok).toBe(false);
    inject(run, { fault: 'nic', target: { kind: 'port', port: 'NODE1/nic1' } });
    inject(run, { fault: 'cacheBattery', target: { kind: 'device', device: 'ARRAY1' } });
    const files = createFiles(analyzeRun(run));
    const recording = openRecording(files);
    playRepair(recording);
    const level = compileWithFaultyRuns(finishLab(files, recording));
    expect(validateLevel(level, { seeds: 3, deepSeeds: 1 })).toMatchObject({ faults: [], remarks: [] });
    const grade = (component: string, cause: 'hardwareFailure' | 'windowsHang') => {
      const trainee = recording.fork(worldOf(recording).now);
      submit(trainee, { type: 'closeIncident', component, cause });
      return gradeDiagnosis(worldOf(trainee))?.grade;
    };
    expect([grade('NODE1', 'hardwareFailure'), grade('ARRAY1', 'hardwareFailure')]).toEqual([
      'correct',
      'correct',
    ]);
    expect(grade('NODE2', 'windowsHang')).toBe('incorrect');
  });

  it('accepts any switch port for a cable that was unplugged at the switch', () => {
    const run = start('active-passive');
    inject(run, unplug('LAN-SW1/3'));
    const recording = openRecording(createFiles(analyzeRun(run)));
    submit(recording, { type: 'connectCable', cableKind: 'lan', from: 'NODE2/nic1', to: 'LAN-SW1/9' });
    wait(recording, 10 * MINUTE_MS);
    expect(recordRepair(recording)?.steps).toHaveLength(1);
  });

  it('keeps the cluster that was built in the empty racks', () => {
    const run = start('empty-racks');
    const { setup, past } = createTemplateLevel('active-passive');
    const servers = ['NODE1', 'NODE2'];
    for (const [index, name] of [...servers, 'ARRAY1'].entries()) {
      const model = servers.includes(name) ? 'server-2u' : 'storage-array';
      submit(run, { type: 'placeDevice', name, model, rack: 'B', unit: 5 + 2 * index });
      for (const [feed, source] of ['PDU-B', 'UPS-B'].entries())
        submit(run, {
          type: 'connectCable',
          cableKind: 'power',
          from: `${source}/out${index + 1}`,
          to: `${name}/psu${feed + 1}`,
        });
      submit(run, { type: 'pressPowerButton', device: name });
    }
    for (const cable of setup.cables.filter(({ from }) => from.startsWith('NODE')))
      submit(run, { type: 'connectCable', ...cable } as Command);
    const commands = (past?.steps ?? []).map(({ command }) => command);
    for (const command of commands.filter(({ type }) => type === 'configureConnection')) submit(run, command);
    for (const node of servers) submit(run, { type: 'joinDomain', node, domain: 'corp.example' });
    for (const node of servers) submit(run, { type: 'restartComputer', node });
    wait(run, 30 * MINUTE_MS);
    for (const command of commands.filter(({ type }) => type !== 'configureConnection')) submit(run, command);
    wait(run, 30 * MINUTE_MS);
    inject(run, { fault: 'power', target: { kind: 'node', node: 'NODE1' } });
    const analysis = analyzeRun(run);
    const state = describeState(worldOf(openRecording(createFiles(analysis), 2)));
    expect(state).toEqual(describeState(worldOf(analysis.session)));
    expect(state).toMatchObject({ users: [300], faults: ['power'] });
  });

  it('requires a front-end server to run again, although the others serve its users', () => {
    const run = start('nlb');
    inject(run, { fault: 'power', target: { kind: 'node', node: 'WEB1' } });
    const recording = openRecording(createFiles(analyzeRun(run)));
    submit(recording, { type: 'connectCable', cableKind: 'power', from: 'PDU-B/out1', to: 'WEB1/psu1' });
    wait(recording, 10 * MINUTE_MS);
    expect(recordRepair(recording)).toBeNull();
    submit(recording, { type: 'pressPowerButton', device: 'WEB1' });
    wait(recording, 10 * MINUTE_MS);
    expect(recordRepair(recording)?.fixes['cause-1']).toHaveLength(2);
  });

  it('names a server that was stopped before the fault, which no objective restores', () => {
    const run = start('nlb');
    submit(run, { type: 'deleteNlbHost', node: 'WEB2' });
    submit(run, { type: 'holdPowerButton', device: 'WEB2' });
    wait(run, MINUTE_MS);
    inject(run, { fault: 'power', target: { kind: 'node', node: 'WEB1' } });
    expect(listUngradedStoppedServers(analyzeRun(run))).toEqual(['WEB2']);
  });

  it('records a faulty run with the same result whether or not its incident was closed', () => {
    const run = start('active-passive');
    inject(run, unplug('NODE2/hba1'));
    const recording = openRecording(createFiles(analyzeRun(run)));
    playRepair(recording);
    const readResult = () => recordFaultyRun(recording, 'mistake-1', []).mistake.expect;
    const beforeClosing = readResult();
    submit(recording, { type: 'closeIncident' });
    expect(beforeClosing).toMatchObject({ outcome: 'won' });
    expect(beforeClosing).toEqual(readResult());
  });

  it('keeps a design that was built for a challenge', () => {
    const challenge = getBuiltInLevel('55-design-small-office');
    const setup = { ...challenge.setup, levelId: toSandboxLevelId(CHALLENGE_DESIGN) };
    const command = challenge.reference[0]?.command;
    const level = unwrap(
      buildDesign(
        { ...challenge, setup },
        command?.type === 'loadDesign' ? command.design : expect.unreachable(),
      ),
    );
    // A run that was restored from a save has a copy of its level.
    const run = createSession({ level: structuredClone(level), seed: DESIGN_SEED });
    inject(run, { fault: 'power', target: { kind: 'node', node: 'NODE1' } });
    const analysis = analyzeRun(run);
    const recording = openRecording(createFiles(analysis));
    expect(recording.level.setup.devices).toEqual(level.setup.devices);
    expect(createFiles(analysis)['text.en.yaml']).toContain('title: Cluster incident');
    expect(describeState(worldOf(recording))).toEqual(describeState(worldOf(analysis.session)));
  });

  it('explains that a design has too many servers or devices', () => {
    const { setup } = createTemplateLevel('eight-nodes');
    expect(describeOversizedDesign(setup)).toBeNull();
    const computers = [...setup.computers, ...setup.computers.slice(0, 1)];
    expect(describeOversizedDesign({ ...setup, computers })).toMatch(/has 9 servers.* at most 8\./);
    const devices = Array.from({ length: 41 }, () => setup.devices.slice(0, 1)).flat();
    expect(describeOversizedDesign({ ...setup, devices })).toMatch(/has 41 devices.* at most 40\./);
  });

  it('keeps the transaction logs that accumulated in the sandbox', () => {
    const run = start('backups');
    inject(run, { fault: 'tapeDrive', target: { kind: 'evs', evs: 'EVS1' } });
    wait(run, 48 * 60 * MINUTE_MS);
    const analysis = analyzeRun(run);
    const recording = openRecording(createFiles(analysis));
    const freeMb = (session: Session) => freeSpaceAtPathMb(worldOf(session), 'L:\\');
    expect(freeMb(recording)).toBeLessThan(freeMb(start('backups')) - 500);
    expect(freeMb(recording)).toBeCloseTo(freeMb(analysis.session), -1);
  });
});
