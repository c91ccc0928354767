import { describe, expect, it } from 'vitest';
import type { Command, ComputerNode, WorldSetup } from '#domain';
import { type AnalysisTask, analyzeConfiguration } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  buildCluster,
  createClusterRun,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const join = (domain = 'corp.example', node = 'NODE2'): Command => ({ type: 'joinDomain', node, domain });

/** Returns a setup in which NODE2 is not a domain member. */
function workgroupSetup(): WorldSetup {
  const setup = twoNodeRoom();
  const computers = setup.computers.map((computer) =>
    computer.name === 'NODE2' ? { ...computer, outsideDomain: true } : computer,
  );
  return { ...setup, computers };
}

function started(prepared = true): EngineHarness {
  const run = new EngineHarness(workgroupSetup());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  if (prepared) prepareWindows(run);
  return run;
}

const getNode2 = (run: EngineHarness): ComputerNode => {
  const node = run.world.entities.node['node:NODE2'];
  if (node === undefined) throw new Error('There is no NODE2.');
  return node;
};

const flatten = (tasks: readonly AnalysisTask[]): readonly AnalysisTask[] =>
  tasks.flatMap((task) => [task, ...flatten(task.children)]);
const errors = (run: EngineHarness, kind: 'create' | 'add') =>
  flatten(
    analyzeConfiguration(run.world, {
      kind,
      nodes: ['NODE2'],
      cluster: 'MAILCLUS',
      domain: 'corp.example',
      quorumDisk: '',
    }),
  )
    .filter(({ status, children }) => status === 'error' && children.length === 0)
    .map(({ code }) => code);

describe('a workgroup computer', () => {
  it('becomes a domain member after it joins and restarts (L-46)', () => {
    const run = started();
    expect(getNode2(run).domain).toBeNull();
    run.do(join());
    expect(getNode2(run)).toMatchObject({ domain: null, domainAfterRestart: 'corp.example' });
    expect(run.try(join())).toMatchObject({ ok: false, reason: 'domain.restartPending' });
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.wait(minutes(5));
    expect(getNode2(run).domain).toBe('corp.example');
    expect(getNode2(run)).not.toHaveProperty('domainAfterRestart');
    expect(run.try(join())).toMatchObject({ reason: 'domain.alreadyMember' });
    expect(run.world.events.filter(({ type }) => type === 'domain.joined')).toHaveLength(1);
  });

  it('keeps a pending domain join across a power loss', () => {
    const run = started();
    run.do(join('CORP'));
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.do({ type: 'pressPowerButton', device: 'NODE2' });
    run.wait(minutes(5));
    expect(getNode2(run).domain).toBe('corp.example');
  });

  it('requires DNS and a reachable domain controller to join (L-46)', () => {
    const bare = started(false);
    expect(bare.try(join())).toMatchObject({ reason: 'directory.unreachable' });
    const run = started();
    expect(run.try(join('other.example'))).toMatchObject({ reason: 'domain.unknown' });
    expect(run.try(join(' '))).toMatchObject({ reason: 'name.empty' });
    expect(run.try(join('corp.example', 'NODE1'))).toMatchObject({ reason: 'domain.alreadyMember' });
    run.do({ type: 'holdPowerButton', device: 'DC1' });
    expect(run.try(join())).toMatchObject({ reason: 'directory.unreachable' });
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    expect(run.try(join())).toMatchObject({ reason: 'node.notRunning' });
  });

  it('is rejected by the New Server Cluster and Add Nodes wizards until it is a domain member (L-46)', () => {
    const run = started();
    expect(errors(run, 'create')).toEqual(['domain.differs']);
    expect(() => buildCluster(run)).toThrow('analysis.failed'); // NODE1 forms the cluster, NODE2 cannot be added
    expect(errors(run, 'add')).toEqual(['domain.differs']);
    const add: Command = { type: 'addNode', node: 'NODE2', password: 'Str0ng!pass' };
    run.do(join());
    expect(errors(run, 'add')).toEqual(['domain.afterRestart']);
    expect(run.try(add)).toMatchObject({ reason: 'analysis.failed' });
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.wait(minutes(5));
    run.do(add);
  });

  it('cannot run Exchange Setup (L-46)', () => {
    const install: Command = {
      type: 'installExchange',
      node: 'NODE2',
      components: ['messaging', 'systemManagement'],
      path: 'C:\\Program Files\\Exchsrvr',
    };
    expect(started().try(install)).toMatchObject({ reason: 'node.notInDomain' });
    expect(createClusterRun().try(install)).not.toMatchObject({ reason: 'node.notInDomain' });
  });
});
