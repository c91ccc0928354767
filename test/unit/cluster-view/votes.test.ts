import { beforeAll, describe, expect, it } from 'vitest';
import {
  exhibitDisclosure,
  fullDisclosure,
  getClusterSnapshot,
  getLevelDisclosure,
  projectMail,
  type Selection,
} from '#cluster-view';
import type { World } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import type { ScenarioStep } from '#scenarios';
import { cutPowerStep } from '../../../src/app/handbook/demos/demo-definition.ts';
import {
  buildHandbookDemo,
  handbookDemos,
  runDemoSteps,
} from '../../../src/app/handbook/demos/handbook-demos.ts';
import type { DemoId } from '../../../src/app/handbook/pages.ts';
import { layoutWall } from '../../../src/app/play/cluster-view/layout-wall.ts';
import { describeActivity, explainPhase } from '../../../src/app/play/cluster-view/phase-text.ts';
import { inspect } from '../../../src/app/play/inspector/inspect.ts';
import { expectAgreementWithMachines, expectReadableLayout } from '../../properties/cluster-view-checks.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const caseDisclosure = getLevelDisclosure({ monitoring: 'full', tools: ['powershell'] }, false);
const view = (world: World) => getClusterSnapshot(world, fullDisclosure);

/** Returns all the text of the view, as a screen reader could read it. */
function read(world: World, disclosure = fullDisclosure): string {
  const snapshot = getClusterSnapshot(world, disclosure);
  const { summary, hotspots } = layoutWall({
    snapshot,
    mail: projectMail(world, disclosure),
    selection: null,
    size: { width: 600, height: 600 },
    textScale: 1,
    now: world.now,
    formatTime: String,
  });
  return [
    summary,
    ...hotspots.flatMap(({ description, selection }) => [
      description,
      inspect(world, selection, disclosure)?.purpose,
    ]),
    snapshot.activity && describeActivity(world, snapshot.activity),
    ...(snapshot.recovery?.phases ?? []).map((phase) => explainPhase(world, snapshot, phase)),
  ].join(' ');
}

function open(demo: DemoId) {
  const built = buildHandbookDemo(handbookDemos[demo]);
  const lab = built.ok ? built.value : expect.fail(built.error);
  const run = (...steps: readonly ScenarioStep[]): World => {
    expect(runDemoSteps(lab, steps)).toBeNull();
    const world = lab.stage.world();
    expectAgreementWithMachines(world);
    expectReadableLayout(view(world), 350);
    expect(read(world)).not.toMatch(/mail|Exchange|Information Store/);
    return world;
  };
  return { run, stage: lab.stage };
}

describe('the votes in the cluster view', () => {
  it('pass from a failed node to the witness (WS-22)', () => {
    const { run } = open('dynamicVotes');
    expect(read(run(cutPowerStep('C'), { wait: '5s' }))).toContain(
      'Quorum: 2 of 3 votes, 2 required. A: 1 vote. B: 1 vote. C: Vote missing. File share witness: No vote.',
    );
    expect(read(run({ wait: '1m' }))).toContain('C: No vote. File share witness: 1 vote.');
  });

  it('follow a failover through 20 s of detection and a 6 s witness claim (WS-18, WS-70)', () => {
    const { run } = open('failedWitness');
    const claiming = run(cutPowerStep('A'), { wait: '22s' });
    expect(view(claiming).activity?.code).toBe('votes.claiming');
    expect(read(claiming)).toContain('500 users waiting for FS1');
    const phases = view(run({ wait: '2m' })).recovery?.phases ?? [];
    const durations = phases.map(({ id, startedAt, endedAt }) => [id, Number(endedAt) - Number(startedAt)]);
    expect(Object.fromEntries(durations)).toMatchObject({
      heartbeats: 20_000,
      witnessClaim: 6000,
      reconnect: 0,
    });
  });

  it('give the witness to only one side of a split, even while the other waits', () => {
    const { run } = open('failedWitness');
    run(
      ...['public', 'private'].map(
        (network): ScenarioStep => ({ fault: { kind: 'cut', network, between: [['A'], ['B']] } }),
      ),
    );
    for (const wait of ['5s', '3m'])
      expect(read(run({ wait }))).toContain(
        'Side A: A, witness. Majority, 2 of 3 votes, 2 required. Side B: B. No majority, 1 of 3',
      );
  });

  it('show a failed vote, the wait for quorum and the forced state', () => {
    const { run } = open('dynamicVotes');
    const waiting = run(cutPowerStep('A'), cutPowerStep('B'), { wait: '3m' });
    expect(view(waiting).recovery?.phases.at(-1)).toMatchObject({ id: 'vote', hasFailed: true });
    expect(read(waiting)).toContain('C is waiting for quorum. It has 1 of 3 votes and needs 2.');
    expect(read(run({ startService: { node: 'C', switches: '/fq' } }, { wait: '2m' }))).toContain(
      'Forced quorum: 1 of 3 votes',
    );
  });

  it('keep the vote of a draining node', () => {
    const { run, stage } = open('dynamicVotes');
    stage.submit({ type: 'drainNode', node: 'A' });
    expect(read(run())).toMatch(/Node A: Paused\. Draining\..* A: 1 vote/);
    expect(view(run({ wait: '2m' })).activity?.code).toBe('votes.drained');
  });

  it('name a quarantine only if causes are shown', () => {
    const world = open('quarantine').run({ fault: { kind: 'serviceCrash', node: 'C' } }, { wait: '10m' });
    expect(read(world)).toMatch(/Node C: Down\. Quarantined\..* C: No vote/);
    expect(read(world, caseDisclosure)).not.toMatch(/quarantin/i);
  });

  it('reveal no failure in a case before the cluster notices it', () => {
    const { run } = open('failedWitness');
    const before = read(run(), caseDisclosure);
    const world = run({ fault: { kind: 'witness' } }, { fault: { kind: 'serviceCrash', node: 'B' } });
    expect(read(world)).toContain('File share witness: Vote missing · Unreachable');
    expect(before).toContain('3 of 3 votes');
    expect(read(world, caseDisclosure)).toBe(before);
    for (const disclosure of [
      exhibitDisclosure,
      getLevelDisclosure({ monitoring: 'alarms', tools: ['powershell'] }, false),
    ])
      expect(getClusterSnapshot(world, disclosure).model.votes).toBeNull();
  });
});

it('the inspector shows the machines, weights and effective failover threshold of a current cluster', () => {
  const { run, stage } = open('dynamicVotes');
  stage.submit({ type: 'setNodeWeight', node: 'A', weight: 0 });
  const world = run({ wait: '1s' });
  const summarize = (selection: Selection) => {
    const { charts, facts } = inspect(world, selection, fullDisclosure) ?? expect.fail();
    return {
      machines: charts.map((id) => world.charts[id]?.machine),
      ...Object.fromEntries(facts.map(({ id, value }) => [id, value])),
    };
  };
  const role = view(world).model.groups.find(({ hasUsers }) => hasUsers) ?? expect.fail();
  expect(summarize({ kind: 'node', id: role.owner })).toMatchObject({
    machines: ['failoverService', 'computer', 'membership', 'drain', 'quarantine'],
    NodeWeight: '0',
    DynamicWeight: '0',
  });
  expect(summarize({ kind: 'quorum', id: 'quorum' })).toMatchObject({
    machines: ['witness', 'membership'],
    voters: 'B, C',
    WitnessDynamicWeight: '1',
  });
  expect(summarize({ kind: 'group', id: role.id })).toMatchObject({ failovers: '0 of 2 in 6 h' });
});
