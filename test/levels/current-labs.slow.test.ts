import { describe, expect, it } from 'vitest';
import { describeCommand } from '#content';
import { createTranslator } from '#courseware/translate';
import type { Command, PortId } from '#domain';
import { listIncidentComponents, listUndoneObjectiveIds, listVisibleMissingParts } from '#domain/selectors';
import { withoutPendingFixes } from '#levels';
import {
  type Advice,
  createObjectiveTracker,
  createSession,
  findCommandLines,
  findMistakes,
  findNeedlessChanges,
  getNextStep,
  type HelpPlan,
  runScript,
  type Session,
} from '#session';
import { currentLabIds } from '../support/current-labs.ts';
import { listTermIds } from '../support/glossary.ts';
import { startVariant } from '../support/level-variants.ts';
import { getBuiltInLevel } from './support.ts';
import { playTyped, type TypedStep } from './typed-run.ts';

const [PATCH, WITNESS, SITE, QUARANTINE] = [
  '70-patch-with-a-drain',
  '71-failed-witness',
  '72-lost-site',
  '73-quarantined-node',
];
const CLOUD = 'Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-Two';
const CLEAR = 'Start-ClusterNode NODE2 -ClearQuarantine';
const FORCE = 'NODE3> Start-ClusterNode -ForceQuorum';
const RESUME = 'NODE3> Resume-ClusterNode NODE4';
const VERIFY = ['Test-Cluster', 'Move-ClusterGroup FS1', 1, 'Move-ClusterGroup FS1'];
const flawless = { medal: 'gold', mistakes: [], needless: [] };

const connect = (from: PortId, to: PortId): Command => ({ type: 'connectCable', cableKind: 'lan', from, to });
const setWeight = (node: number, weight: number) =>
  `NODE3> (Get-ClusterNode NODE${node}).NodeWeight = ${weight}`;
const patchBoth = (switches: string) =>
  ['NODE1', 'NODE2'].flatMap((node) => [
    `Suspend-ClusterNode ${node} ${switches}`,
    `${node}> wusa C:\\Updates\\KB5099001.msu /quiet`,
    8,
    `Resume-ClusterNode ${node}`,
  ]);

function finish(session: Session, steps: readonly TypedStep[]) {
  playTyped(session, steps);
  runScript(session, [], session.level.setup.deadlineMs + 1);
  const mistakes = findMistakes(session);
  return { ...session.report(), mistakes, needless: findNeedlessChanges(session, mistakes) };
}

function followCoach(session: Session): void {
  let previous: HelpPlan | null = null;
  for (let turn = 0; turn < 200 && session.frame().world.goal.outcome === 'running'; turn++) {
    const { step, plan }: Advice = getNextStep(session, { previous });
    previous = plan;
    if (step.kind === 'act') {
      const typed = findCommandLines(session.frame().world, step.command);
      playTyped(session, typed?.lines.map((line) => `${typed.node}> ${line}`) ?? [step.command]);
    }
    playTyped(session, [0.5]);
  }
}

it.each<[string, string, readonly TypedStep[]]>([
  ['gold', 'draining the active node', ['Suspend-ClusterNode NODE1 -Drain -Wait']],
  ['gold', 'updating the active node', patchBoth('-Drain -Wait').slice(0, 4)],
  ['silver', 'installing without a drain', ['NODE1> wusa C:\\Updates\\KB5099001.msu /quiet /norestart']],
  ['gold', 'pausing both nodes', ['Suspend-ClusterNode NODE1, NODE2']],
])('the coach leads to %s after %s first', (medal, _, steps) => {
  const session = startVariant(PATCH);
  playTyped(session, steps);
  followCoach(session);
  expect(session.report()).toMatchObject({ outcome: 'won', medal });
});

it.each(['68-validate-and-create', '69-two-nodes-and-a-witness', PATCH])(
  'typing the lines of the coach earns gold in %s',
  (id) => {
    const session = startVariant(id);
    followCoach(session);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  },
);

describe.each([
  ['name', 'FILECLUB -StaticAddress 10.1.0.30'],
  ['address', 'FILECLUS -StaticAddress 10.1.0.31'],
])('a cluster that is created with the wrong %s', (_, values) => {
  function createAndRemove(): Session {
    const session = startVariant('68-validate-and-create');
    playTyped(session, [
      { type: 'disconnectCable', port: 'LAN-SW1/4' },
      connect('NODE2/nic2', 'LAN-SW2/2'),
      1,
      'Test-Cluster -Node NODE1,NODE2',
      `New-Cluster -Node NODE1,NODE2 -Name ${values}`,
      2,
    ]);
    expect(createObjectiveTracker(session).current()?.id).toBe('cluster');
    playTyped(session, ['Remove-Cluster -CleanupAD -Force']);
    return session;
  }

  it('can be replaced without a penalty', () => {
    const steps = [
      'New-Cluster -Name FILECLUS -Node NODE1,NODE2 -StaticAddress 10.1.0.30',
      'Add-ClusterFileServerRole -Name FS1 -Storage "Cluster Disk 2" -StaticAddress 10.1.0.40',
      'Move-ClusterGroup FS1',
    ];
    expect(finish(createAndRemove(), steps)).toMatchObject({ outcome: 'won', ...flawless });
  });

  it('does not stop the coach after it is removed', () => {
    const session = createAndRemove();
    followCoach(session);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });
});

it.each(['no-wait', 'ignores-errors', 'never-resumes', 'ignores-witness'])(
  'typing the lines of the coach earns gold without the script that %s',
  (variant) => {
    const session = startVariant('74-patch-script', variant);
    followCoach(session);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  },
);

it.each<[string, readonly TypedStep[], object]>([
  ['can start with the active node', [...patchBoth('-Drain -Wait'), 'Test-Cluster'], flawless],
  [
    'needs a drain, not just a pause',
    [...patchBoth(''), 'Test-Cluster'],
    { medal: 'silver', mistakes: [{ rule: 'constraint' }, { rule: 'constraint' }] },
  ],
  [
    'needs a validation after the restarts',
    ['Test-Cluster', ...patchBoth('-Drain -Wait')],
    { outcome: 'lost' },
  ],
])('patching %s', (_, steps, expected) => {
  expect(finish(startVariant(PATCH), steps)).toMatchObject(expected);
});

it.each<[string, string, string, readonly TypedStep[], object]>([
  ['replacing and testing a witness', WITNESS, 'denied', [CLOUD, ...VERIFY], flawless],
  [
    'naming a witness that was replaced',
    WITNESS,
    'denied',
    [CLOUD, 60, { type: 'closeIncident', component: 'File Share Witness', cause: 'witnessAccess' }],
    { diagnosis: { grade: 'correct' } },
  ],
  [
    'not starting a repaired witness',
    WITNESS,
    'host-unplugged',
    [connect('MGMT1/nic1', 'LAN-SW1/8')],
    { medal: expect.stringMatching(/silver|bronze/) },
  ],
  [
    'removing the votes of a lost site',
    SITE,
    'no-votes paused',
    [5, FORCE, 2, setWeight(3, 1), setWeight(4, 1), setWeight(1, 0), setWeight(2, 0), 2, RESUME],
    { medal: 'gold', mistakes: [] },
  ],
  [
    'forcing quorum beside a running site',
    SITE,
    'link paused',
    [2, FORCE, connect('LAN-SW1/16', 'LAN-SW2/16'), 2, RESUME],
    { medal: 'silver', mistakes: [{ rule: 'splitBrain' }] },
  ],
  [
    'clearing a quarantine just in time',
    QUARANTINE,
    'threshold loosened',
    ['(Get-Cluster).QuarantineThreshold = 3', 70, CLEAR],
    { medal: 'silver', unfixedCauses: ['threshold'] },
  ],
  [
    'turning quarantine off',
    QUARANTINE,
    'threshold no-witness',
    ['(Get-Cluster).QuarantineThreshold = 99', CLEAR],
    { mistakes: [{ rule: 'constraint' }, { weaknesses: [{ weakness: 'quarantineLoosened' }] }] },
  ],
])('judges %s', (_, id, variants, steps, expected) => {
  expect(finish(startVariant(id, ...variants.split(' ')), steps)).toMatchObject(expected);
});

it.each(['adapter', 'power', 'threshold'])('NODE2 starts in quarantine in the %s variant', (variant) => {
  const line = '(Get-ClusterNode NODE2).StatusInformation';
  expect(playTyped(startVariant(QUARANTINE, variant), [line])).toBe('Quarantined');
});

const startSeed = (id: string, seed: number) => createSession({ level: getBuiltInLevel(id), seed });
const getText = ({ level }: Session) => level.texts['en'] ?? expect.fail();
const pressPower = (device: string): Command => ({ type: 'pressPowerButton', device });
const plugIn = (from: PortId, to: PortId): Command => ({
  type: 'connectCable',
  cableKind: 'power',
  from,
  to,
});
const moveCord = (from: PortId, port: PortId): Command[] => [
  { type: 'disconnectCable', port },
  plugIn(from, port),
];
const TIGHTEN = '(Get-Cluster).QuarantineThreshold = 3';
const PRIVATE_CABLE = connect('NODE2/nic2', 'LAN-SW2/2');
const NIC = 'NODE2/nic1';

describe.each<[string, readonly TypedStep[], readonly TypedStep[]]>([
  [
    'power',
    [4, ...moveCord('PDU-A/out2', 'NODE2/psu1'), ...moveCord('UPS-A/out4', 'NODE2/psu2')],
    [pressPower('NODE2'), 6],
  ],
  [
    'adapter',
    [20, PRIVATE_CABLE, { type: 'callTechnician', fault: 'nic', target: { kind: 'port', port: NIC } }, 21],
    [],
  ],
  ['threshold', [45, '(Get-Cluster).SameSubnetThreshold = 20'], []],
])('if NODE2 drops out again before the %s is repaired', (variant, repair, restart) => {
  function repairLate(): Session {
    const session =
      variant === 'power'
        ? startSeed(QUARANTINE, 334212)
        : startVariant(QUARANTINE, variant, 'loosened', 'service-crash');
    playTyped(session, [CLEAR, TIGHTEN, ...repair]);
    return session;
  }

  it('the job is unfinished while it stays out', () => {
    const session = repairLate();
    const { world } = session.frame();
    expect(listVisibleMissingParts(world, world.goal.objectives[0] ?? expect.fail())).toMatchObject([
      { code: 'nodeNotUp' },
    ]);
    expect(createObjectiveTracker(session).current()?.id).toBe('rejoin');
    while (session.frame().world.goal.wrapUpFrom === null && session.frame().world.goal.outcome === 'running')
      playTyped(session, [5]);
    const report = finish(session, [{ type: 'closeIncident', component: 'NODE2', cause: 'hardwareFailure' }]);
    expect(report.assessment?.undoneObjectives).toEqual(['rejoin']);
    expect(report.medal).not.toBe('gold');
  });

  it('returning it again finishes the job, and only the early release counts against the trainee', () => {
    expect(finish(repairLate(), [...restart, CLEAR])).toMatchObject({
      medal: 'silver',
      unfixedCauses: [],
      assessment: { undoneObjectives: [], unsafeActs: [{ constraint: { kind: 'repairFirst' } }] },
    });
  });
});

it('the job is unfinished while the recurring fault keeps NODE1 in quarantine', () => {
  const session = startVariant(QUARANTINE, 'threshold', 'no-witness');
  playTyped(session, [CLEAR, 50]);
  expect(listUndoneObjectiveIds(session.frame().world)).toEqual(['keep']);
  playTyped(session, ['Start-ClusterNode NODE1 -ClearQuarantine', 2]);
  expect(listUndoneObjectiveIds(session.frame().world)).toEqual([]);
});

describe.each([
  ['down', 21],
  ['up', 23],
])('an intermittent adapter that is removed while its link is %s', (_, wait) => {
  const swap = (install: Command) =>
    finish(startVariant(QUARANTINE, 'adapter', 'loosened', 'service-crash'), [
      TIGHTEN,
      PRIVATE_CABLE,
      { type: 'orderPart', kind: 'networkCard' },
      wait,
      'NODE2> shutdown /s /t 0',
      2,
      { type: 'removePart', part: NIC },
      5,
      install,
      5,
      pressPower('NODE2'),
      6,
      CLEAR,
    ]);

  it('is repaired by a replacement', () => {
    expect(swap({ type: 'installPart', part: NIC })).toMatchObject(flawless);
  });

  it('is not repaired by reinstalling it', () => {
    expect(swap({ type: 'installPart', part: NIC, removed: NIC }).unfixedCauses).toEqual(['adapter']);
  });
});

it.each<[string, readonly TypedStep[], readonly string[]]>([
  ['unsafe while Riverside is running', [], ['splitBrain']],
  ['safe after Riverside is shut down', ['shutdown /s /t 0', 'NODE2> shutdown /s /t 0', 3], []],
])('forcing quorum after a switch failure is %s', (_, before, rules) => {
  const steps = [2, ...before, FORCE, 2, plugIn('UPS-A/out3', 'LAN-SW1/psu1')];
  const { assessment, mistakes } = finish(startSeed(SITE, 138164), steps);
  expect(assessment?.unsafeActs.map(({ rule }) => rule)).toEqual(rules);
  expect(mistakes.filter(({ command }) => command.type === 'startClusterNode')).toHaveLength(rules.length);
});

it('the texts of a lost site hold before the outage, and if the trainee prevents it', () => {
  const text = getText(startVariant(SITE, 'switch', 'paused'));
  expect(Object.values(text.twists ?? {}).join()).not.toMatch(/majority|could not|kept running/);
  expect(withoutPendingFixes(text, ['switch']).objectives['restore']?.hints[2]?.slice(0, 2)).toEqual([
    expect.stringContaining('let the clock run'),
    expect.stringContaining('Restore access first'),
  ]);
});

it('an update without a drain is described with its restart', () => {
  const { mistakes } = finish(startVariant(PATCH), patchBoth(''));
  expect(describeCommand(mistakes[0]?.command ?? expect.fail(), createTranslator('en'))).toBe(
    'Install the update on NODE1 with a restart',
  );
});

it('both nodes are up as soon as both crashes have been watched', () => {
  const session = startVariant('69-two-nodes-and-a-witness');
  for (let second = 0; second < 900 && session.frame().world.goal.objectives[0]?.metAt === null; second += 3)
    playTyped(session, [0.05]);
  expect(session.frame().world.goal.objectives[0]?.metAt).not.toBeNull();
  expect(playTyped(session, ['(Get-ClusterNode).State'])).toBe('Up\nUp');
  expect(getText(session).lessons[0]).toMatch(/ordinary failover.*loss of quorum/);
});

it.each(currentLabIds)('%s describes and explains each of its common mistakes', (id) => {
  const { blunders, texts } = getBuiltInLevel(id);
  const ids = blunders.map((one) => one.id).toSorted();
  for (const { mistakes = {}, tempting = {} } of Object.values(texts))
    expect([mistakes, tempting].map((one) => Object.keys(one).toSorted())).toEqual([ids, ids]);
});

it('the first briefing does not link a cluster to the term for a resource group', () => {
  const { briefing } = getText(startVariant('68-validate-and-create'));
  expect(listTermIds(briefing.join(' '), 'en')).not.toContain(
    listTermIds('a group', 'en')[0] ?? expect.fail(),
  );
});

it('the incident report offers FS1 once, and no service account', () => {
  const names = listIncidentComponents(startVariant(WITNESS).frame().world).map(({ name }) => name);
  expect(names.filter((name) => name === 'FS1' || name === 'service-account')).toEqual(['FS1']);
});

describe('while a site is unreachable', () => {
  const repair = [connect('LAN-SW1/16', 'LAN-SW2/16'), 5, 'NODE1> Resume-ClusterNode NODE4'];

  it.each<[number, Command, string]>([
    [0.6, { type: 'stopClusterNode', node: 'NODE3' }, 'serviceStopped'],
    [3, { type: 'stopClusterNode', node: 'NODE3' }, 'serviceStopped'],
    [3, { type: 'shutDownComputer', node: 'NODE3' }, 'nodeOff'],
  ])(
    'a waiting node that the trainee stops after %s minutes must be started again',
    (wait, stop, weakness) => {
      expect(finish(startVariant(SITE, 'link', 'paused'), [wait, stop, ...repair])).toMatchObject({
        medal: 'silver',
        unfixedCauses: [],
        assessment: { weaknesses: [{ weakness, subject: 'NODE3' }] },
      });
    },
  );

  it.each([
    ['link', [{ rule: 'splitBrain' }]],
    ['witness-lost', []],
  ])(
    'forcing quorum before the failure is detected is unsafe only if the site has power (%s)',
    (variant, unsafeActs) => {
      const session = startVariant(SITE, variant);
      playTyped(session, [0.2]);
      expect(session.submit({ type: 'startClusterNode', node: 'NODE3', mode: 'forceQuorum' })).toMatchObject({
        reason: 'quorum.undecided',
      });
      expect(finish(session, []).assessment).toMatchObject({ unsafeActs });
    },
  );
});

it('waiting for a service that restarts automatically does not count as diagnosis', () => {
  const session = startVariant(WITNESS, 'key');
  session.submit(
    { type: 'injectFault', fault: 'serviceCrash', target: { kind: 'node', node: 'NODE1' } },
    'instructor',
  );
  playTyped(session, [5]);
  expect(new Set(session.report().causes.map(({ kind }) => kind))).toEqual(
    new Set(['detection', 'failover']),
  );
});

it('the coach does not ask to reset a server that the trainee has reset already', () => {
  const session = startVariant('69-two-nodes-and-a-witness');
  playTyped(session, ['Set-ClusterQuorum -FileShareWitness \\\\DC1\\witness']);
  while (session.frame().world.entities.fault['fault:hang']?.hit === null) playTyped(session, [0.1]);
  playTyped(session, [{ type: 'holdPowerButton', device: 'NODE2' }, pressPower('NODE2')]);
  followCoach(session);
  expect(session.deeds().filter(({ command }) => command.type === 'holdPowerButton')).toHaveLength(1);
  expect(session.report().medal).toBe('gold');
});

it('judges a restart by the state in which the node began to shut down', () => {
  const listBroken = (before: readonly Command[], after: readonly Command[]) => {
    const session = startVariant(PATCH);
    for (const command of [...before, { type: 'restartComputer', node: 'NODE2' } as const, ...after])
      session.submit(command);
    playTyped(session, [5]);
    return session.frame().world.goal.unsafeActs.map(({ constraint }) => constraint?.kind);
  };
  const drain: Command = { type: 'drainNode', node: 'NODE2' };
  expect(listBroken([drain], [{ type: 'resumeClusterNode', node: 'NODE2' }])).toEqual([]);
  expect(listBroken([], [drain])).toEqual(['drainFirst']);
});
