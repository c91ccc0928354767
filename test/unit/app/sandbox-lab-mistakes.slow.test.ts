import { beforeAll, describe, expect, it } from 'vitest';
import { planWeaknessChange, recordRepair, validateLevel } from '#authoring';
import { getLevelDisclosure } from '#cluster-view';
import { type Command, type WeaknessId, weaknessIds } from '#domain';
import { gradeDiagnosis, isPossibleCause } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { MINUTE_MS, ms } from '#kernel';
import { parseClusterDescription } from '#levels';
import {
  createClusterLevel,
  createObjectiveTracker,
  createRunbook,
  createSession,
  findManualRecoveries,
  followHelp,
  getClues,
  listOpenRisks,
  SANDBOX_SEED,
  type Session,
} from '#session';
import { listOutages, withManualRecoveries } from '../../../src/app/play/debrief/timeline-model.ts';
import { injectFaults } from '../../../src/app/sandbox/faults/fault-commands.ts';
import { analyzeRun, type RunAnalysis } from '../../../src/app/sandbox/lab/analyze-run.ts';
import { mistakeKinds } from '../../../src/app/sandbox/lab/mistake-kinds.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { planHelp } from '../../../src/session/help/plan-help.ts';
import {
  compileWithFaultyRuns,
  createFiles,
  finishLab,
  openRecording,
  playRepair,
  repairWeaknesses,
  submitWhenAllowed,
  unwrap,
  wait,
  worldOf,
} from '../../support/sandbox-lab.ts';

const sandboxesByGeneration = [
  (['active-passive', 'backups', 'nlb'] as const).map((id) => createTemplateSession(id)),
  [createTemplateSession('file-server')],
] as const;
const start = (sandbox = sandboxesByGeneration[0][0]): Session =>
  sandbox?.fork(ms(0)) ?? expect.unreachable();

function submit(session: Session, ...commands: readonly Command[]): void {
  for (const command of commands) expect(submitWhenAllowed(session, command), command.type).toBe(true);
}

/** Introduces a weakness in each generation's first sandbox in which that is possible. */
function makeMistake(kind: Exclude<WeaknessId, 'planDeviation'>) {
  const made = sandboxesByGeneration.flatMap((sandboxes) => {
    for (const run of sandboxes.map(start)) {
      const [commands, repair] = planWeaknessChange(worldOf(run), kind);
      if (commands.length === 0 || !commands.every((command) => submitWhenAllowed(run, command))) continue;
      const analysis = analyzeRun(run);
      if (analysis.causes.length + analysis.ungraded.length > 0) return { run, analysis, repair };
    }
    return [];
  });
  expect(made.length).toBeGreaterThan(0);
  return made;
}

/** Records the repair, validates the lab, and plays it by following Help. */
function expectWorkingLab(analysis: RunAnalysis, repair: readonly Command[] = []): void {
  const files = createFiles(analysis);
  const recording = openRecording(files);
  expect(worldOf(recording).goal.objectives.filter(({ metAt }) => metAt !== null)).toEqual([]);
  submit(recording, ...repair);
  wait(recording, 5 * MINUTE_MS);
  repairWeaknesses(recording);
  playRepair(recording);
  const level = compileWithFaultyRuns(finishLab(files, recording));
  expect(validateLevel(level, { seeds: 1, deepSeeds: 1 }).faults).toEqual([]);
  expect(followHelp(createSession({ level, seed: 2 })).session.report().medal).toBe('gold');
  for (const {
    kinds: [cause = 'falseAlarm'],
    components: [component = ''],
    isAdditional,
  } of analysis.causes) {
    const trainee = recording.fork(worldOf(recording).now);
    expect(isPossibleCause(worldOf(trainee), cause)).toBe(true);
    submit(trainee, { type: 'closeIncident', component, cause });
    expect(gradeDiagnosis(worldOf(trainee))).toMatchObject(
      isAdditional ? { namedRole: 'contributing' } : { grade: 'correct' },
    );
  }
}

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('a lab from each mistake', () => {
  const kinds = weaknessIds.filter((kind) => kind !== 'planDeviation');

  it.each(kinds.filter((kind) => kind in mistakeKinds))('grades %s', (kind) => {
    for (const { run, repair, ...made } of makeMistake(kind)) {
      const isGuessable = made.analysis.ungraded[0]?.reason === 'guessable';
      if (isGuessable)
        submit(run, { type: 'setGroupProperties', group: 'Cluster Group', failoverThreshold: 0 });
      const analysis = isGuessable ? analyzeRun(run) : made.analysis;
      expect(analysis.causes.flatMap(({ fixed }) => fixed)).toContainEqual(
        expect.objectContaining(kind === 'resourceOffline' ? { kind: 'groupOnline' } : { weakness: kind }),
      );
      expectWorkingLab(analysis, repair);
    }
  });

  it.each([
    ['resourceOffline', 'guessable'],
    ['nodeEvicted', 'unsupported'],
    ['circularLogging', 'unsupported'],
    ['partOutOfService', 'unsupported'],
    ['dnsRecordMissing', 'clearsAutomatically'],
  ] as const)('explains why it cannot grade %s', (kind, reason) => {
    expect(makeMistake(kind)[0]?.analysis).toMatchObject({ causes: [], ungraded: [{ reason }] });
  });
});

describe('the causes of a lab', () => {
  const pause: Command = { type: 'pauseNode', node: 'NODE2' };

  it.each([
    [0, 'EVS1'],
    [1, 'FS1'],
  ] as const)('include a group that was taken offline (%i, %s)', (generation, group) => {
    const run = start(sandboxesByGeneration[generation][0]);
    submit(run, pause, { type: 'offlineGroup', group });
    const analysis = analyzeRun(run);
    expect(analysis.causes).toMatchObject([
      { kinds: ['takenOffline'], fixed: [{ group }] },
      { kinds: ['nodePaused'], isAdditional: true },
    ]);
    expectWorkingLab(analysis, [{ type: 'onlineGroup', group }]);
  });

  it('leave out a mistake that was undone', () => {
    const run = start();
    submit(run, pause, { type: 'resumeNode', node: 'NODE2' });
    expect(analyzeRun(run)).toMatchObject({ causes: [], ungraded: [] });
  });

  it('attribute the weaknesses of a fault to it, even if they appear after a later mistake', () => {
    const run = start();
    injectFaults(run, [{ fault: 'power', target: { kind: 'node', node: 'NODE2' } }]);
    submit(run, { type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 });
    const analysis = analyzeRun(run);
    expect(analysis.causes.map(({ kinds }) => kinds[0])).toEqual(['powerLoss', 'restartPolicy']);
    expect(analysis.ungraded).toEqual([]);
    expectWorkingLab(analysis);
  });

  it('include the restart policy that turned a crash into an outage, and the ticket says who is affected', () => {
    const run = start();
    const resource = 'Exchange Information Store Instance - (EVS1)';
    submit(run, { type: 'setResourceProperties', resource, restartAction: 'doNotRestart' });
    expect(createFiles(analyzeRun(run))['text.en.yaml']).toContain('No users are affected');
    injectFaults(run, [{ fault: 'crash', target: { kind: 'resource', resource } }]);
    wait(run, 5 * MINUTE_MS);
    const analysis = analyzeRun(run);
    expect(analysis.causes).toMatchObject([{ kinds: ['restartPolicy'] }]);
    expect(createFiles(analysis)['text.en.yaml']).not.toMatch(/No users/);
    expectWorkingLab(analysis);
  });
});

describe('a lab with an outage and a harmless mistake', () => {
  const resume: Command = { type: 'resumeClusterNode', node: 'HAM-FS3' };
  const online: Command = { type: 'onlineGroup', group: 'HOMES' };

  function record(pauseMs: number) {
    const nodes = ['HAM-FS1', 'HAM-FS2', 'HAM-FS3'];
    const description = { generation: 'current', nodes, services: [{ name: 'HOMES', users: 1200 }] };
    const level = createClusterLevel(unwrap(parseClusterDescription(description)), 'sandbox.own-1');
    const run = createSession({ level, seed: SANDBOX_SEED });
    submit(
      run,
      { type: 'pauseNode', node: 'HAM-FS3' },
      { type: 'offlineResource', resource: 'Cluster Disk 2' },
    );
    const files = createFiles(analyzeRun(run));
    const recording = openRecording(files);
    for (const command of [resume, online]) {
      wait(recording, pauseMs);
      submit(recording, command);
    }
    wait(recording, MINUTE_MS);
    return { files, recording };
  }

  it.each([0, 20_000])(
    'begins with the outage, and gives each cause its own repair (%i ms apart)',
    (pauseMs) => {
      const { files, recording } = record(pauseMs);
      expect(worldOf(recording).goal.incident?.causes).toMatchObject([
        { role: 'root', kind: 'takenOffline' },
        { role: 'contributing', kind: 'nodePaused' },
      ]);
      expect(recordRepair(recording)?.fixes).toEqual({ 'cause-1': [online], 'cause-2': [resume] });
      const level = compileWithFaultyRuns(finishLab(files, recording));
      expect(validateLevel(level, { seeds: 1, deepSeeds: 1 }).faults).toEqual([]);
      const objectives = level.texts['en']?.objectives;
      expect(objectives?.['repair-1']?.hints[0]).toContain('before the outage');
      expect(objectives?.['repair-2']?.hints[0]).toContain('did not cause the outage');
      const { steps } = planHelp(createSession({ level, seed: 1 }), { focus: 'repair-1' });
      expect(steps[0]?.command).toEqual(online);
    },
  );

  it('neither blames the repair for the outage nor calls it automatic', () => {
    const { recording } = record(20_000);
    const { lostUserMs, causes } = recording.report();
    expect(createRunbook(recording)).toMatchObject({
      lostUserMs,
      entries: [
        { kind: 'existing', interruptions: [{ users: 1200, userMs: lostUserMs }] },
        { command: resume, interruptions: [] },
        { command: online, interruptions: [] },
      ],
    });
    const manual = [...findManualRecoveries(recording, causes).keys()];
    const phases = withManualRecoveries(listOutages(worldOf(recording)), manual);
    expect([...new Set(phases.map(({ kind }) => kind))]).toEqual(['diagnosis', 'manual']);
  });

  it('keeps a mistake as a root cause if it turns a failure into an outage', () => {
    const run = start();
    submit(run, { type: 'pauseNode', node: 'NODE2' });
    injectFaults(run, [{ fault: 'power', target: { kind: 'node', node: 'NODE1' } }]);
    expect(analyzeRun(run).causes.map(({ isAdditional }) => isAdditional)).toEqual([undefined, undefined]);
  });
});

describe('the start of a lab', () => {
  const pause: Command = { type: 'pauseNode', node: 'NODE2' };
  const unplug: Command = { type: 'disconnectCable', port: 'NODE2/hba1' };
  const turnOff: Command = { type: 'holdPowerButton', device: 'NODE1' };

  function open(...commands: readonly Command[]) {
    const run = start();
    submit(run, ...commands);
    const session = openRecording(createFiles(analyzeRun(run)));
    return { session, text: session.level.texts['en'] ?? expect.fail() };
  }

  it('does not show that a node is paused, but keeps the alarms for other causes', () => {
    const readStatus = ({ session }: ReturnType<typeof open>) => ({
      showsStates: getLevelDisclosure(session.level, false).clusterStates,
      risks: listOpenRisks(session, worldOf(session)).length,
    });
    expect(readStatus(open(pause))).toEqual({ showsStates: false, risks: 0 });
    expect(readStatus(open(unplug))).toEqual({ showsStates: true, risks: 1 });
  });

  it('has a ticket that fits the number of problems', () => {
    expect(open(pause).text.briefing.join()).toMatch(/Find the problem/);
    for (const second of [unplug, turnOff]) {
      const { summary, briefing } = open(pause, second).text;
      expect(briefing.join()).toMatch(/more than one problem/);
      expect([summary, ...briefing].join()).not.toMatch(/the (problem|(root )?cause)\b/);
    }
  });

  it('has a different first hint for each objective', () => {
    const hints = Object.values(open(pause, unplug, turnOff).text.objectives).map(({ hints }) => hints[0]);
    expect(hints).toEqual([...new Set(hints)]);
  });

  it("does not quote one problem's risk in the hint for another (H7)", () => {
    const listHintKinds = ({ session }: ReturnType<typeof open>) =>
      createObjectiveTracker(session)
        .objectives()
        .filter(({ id }) => id.startsWith('repair-'))
        .map((view) => getClues(session, view, null)?.symptoms.map(({ kind }) => kind));
    expect(listHintKinds(open(unplug))).toEqual([['risk']]);
    expect(listHintKinds(open(turnOff, unplug))).toEqual([[], []]);
  });
});

describe('a lab on a described cluster', () => {
  const nodes = ['LON-SRV-01', 'LON-SRV-02', 'LON-SRV-03'] as const;
  const [first, second, third] = nodes;

  function open(fields: object): Session {
    const description = {
      domain: 'ad.fabrikam.test',
      network: { subnet: '172.20.5.0/24' },
      controllers: [{ name: 'LON-DC-01' }],
      cluster: { name: 'LON-CLU-01' },
      nodes: nodes.map((name) => ({ name })),
      services: [{ name: 'LON-DATA-01', users: 800, owners: [first, third] }],
      ...fields,
    };
    const level = createClusterLevel(unwrap(parseClusterDescription(description)), 'sandbox.own-london');
    return createSession({ level, seed: SANDBOX_SEED });
  }

  it.each([
    ['2003', { powerFeeds: 1 }, /NODE\d|EVS\d|corp\.example/],
    ['2003', { switches: 2 }, /NODE\d|EVS\d|corp\.example/],
    ['current', { powerFeeds: 1 }, /NODE\d|EVS\d|corp\.example|Exchange |mailbox |Cluster Administrator/],
    ['current', { switches: 2 }, /NODE\d|EVS\d|corp\.example|Exchange |mailbox |Cluster Administrator/],
  ])('has a fault and a mistake in the %s generation with %j', (generation, redundancy, foreignNames) => {
    const run = open({ generation, redundancy });
    submit(run, { type: 'pauseNode', node: third });
    injectFaults(run, [{ fault: 'cable', target: { kind: 'port', port: `${second}/nic1` } }]);
    const analysis = analyzeRun(run);
    expect(analysis.causes.map(({ kinds }) => kinds[0])).toEqual(['nodePaused', 'cableUnplugged']);
    expect(Object.values(createFiles(analysis)).join()).not.toMatch(foreignNames);
    expectWorkingLab(analysis);
  });

  it.each(['2003', 'current'])('works with a single node in the %s generation', (generation) => {
    const run = open({ generation, nodes: [{ name: first }], services: [{ name: 'LON-DATA-01' }] });
    submit(run, { type: 'setGroupProperties', group: 'LON-DATA-01', failoverThreshold: 0 });
    injectFaults(run, [{ fault: 'cable', target: { kind: 'port', port: `${first}/nic1` } }]);
    expectWorkingLab(analyzeRun(run));
  });

  it('requires the possible owners that the description gave a group', () => {
    const run = open({});
    const change = { type: 'setResourceProperties', resource: 'LON-DATA-01 Network Name' } as const;
    submit(run, { ...change, possibleOwners: [first] });
    const analysis = analyzeRun(run);
    expect(analysis.causes).toMatchObject([
      { kinds: ['possibleOwners'], fixed: [{ value: [first, third] }] },
    ]);
    expectWorkingLab(analysis, [{ ...change, possibleOwners: [first, third] }]);
  });
});
