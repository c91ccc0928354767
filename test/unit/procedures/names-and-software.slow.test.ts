import { describe, expect, it } from 'vitest';
import type { CommandOf, ResourceParameterFields, World } from '#domain';
import {
  exchangeServices,
  findNodeByName,
  findResourceByName,
  readStoreMemoryCounters,
  resourceState,
  rows,
  serviceRows,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { connectToCluster } from '../../../src/consoles/cluster-administrator/model/connection.ts';
import {
  createResourceDraft,
  resourceDraftToCommands,
} from '../../../src/consoles/cluster-administrator/model/resource-draft.ts';
import {
  buildDeleteCommand,
  listHostRecords,
  listStaticMappings,
} from '../../../src/consoles/dns/name-records.ts';
import { checkServiceAction } from '../../../src/consoles/services/service-controls.ts';
import { installedConsoles } from '../../../src/consoles/shared/installed-consoles.ts';
import { createClusterRun } from '../../support/build-cluster.ts';
import type { EngineHarness } from '../../support/engine-harness.ts';

type Injection = CommandOf<'injectFault'>;

const NAME = 'Name (EVS1)';
const onName = { kind: 'resource', resource: NAME } as const;
const onNode1 = { kind: 'node', node: 'NODE1' } as const;

function defined<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('Expected a value.');
  return value;
}

const nodeOf = (world: World, name = 'NODE1') => defined(findNodeByName(world, name));
const stateOf = (world: World, name: string) =>
  resourceState(world, defined(findResourceByName(world, name)).id);
const recordOf = (world: World, name = 'evs1') => listHostRecords(world).find((one) => one.name === name);

function runWithFault(fault: Injection['fault'], target: Injection['target']): EngineHarness {
  const run = createClusterRun();
  run.do({ type: 'injectFault', fault, target });
  run.wait(1_000);
  return run;
}

/** Submits what Cluster Administrator's Parameters tab would. */
function editParameters(run: EngineHarness, name: string, changes: ResourceParameterFields): void {
  const resource = defined(findResourceByName(run.world, name));
  const draft = createResourceDraft(run.world, resource);
  const changed = { ...draft, parameters: { ...draft.parameters, ...changes } };
  for (const command of resourceDraftToCommands(run.world, resource, changed)) run.do(command);
}

function bringOnline(run: EngineHarness, group = 'EVS1'): void {
  run.do({ type: 'onlineGroup', group });
  run.wait(minutes(5));
}

function restartName(run: EngineHarness, changes: ResourceParameterFields = {}): void {
  run.do({ type: 'offlineResource', resource: NAME });
  run.wait(minutes(5));
  editParameters(run, NAME, changes);
  bringOnline(run);
}

function restartNode(run: EngineHarness, node: string): void {
  run.do({ type: 'restartComputer', node });
  run.wait(minutes(15));
}

function moveEvsToNode2(run: EngineHarness): void {
  run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
  run.wait(minutes(5));
}

describe('name resolution procedures', () => {
  it('replaces a foreign DNS record, which fails a name that requires DNS', () => {
    const run = runWithFault('foreignRecord', onName);
    expect(installedConsoles([], run.world, 'NODE1')).toContain('dns');
    expect(recordOf(run.world)).toMatchObject({ address: '10.1.0.21', owner: null });
    expect(recordOf(run.world, 'node1')?.owner).toMatch(/\\NODE1\$$/);
    restartName(run, { requireDns: true });
    run.wait(minutes(30));
    expect(stateOf(run.world, NAME)).toBe('Failed');
    run.do(buildDeleteCommand(defined(recordOf(run.world)), 'NODE1'));
    expect(recordOf(run.world)).toBeUndefined();
    bringOnline(run);
    expect(stateOf(run.world, NAME)).toBe('Online');
    expect(recordOf(run.world)?.owner).toContain(run.world.cluster?.serviceAccount);
  });

  it('shows a stale address until the name registers again', () => {
    const run = runWithFault('staleRecord', onName);
    expect(recordOf(run.world)?.address).toBe('10.1.0.249');
    restartName(run);
    expect(recordOf(run.world)?.address).toBe('10.1.0.21');
  });

  it('deletes a static WINS mapping', () => {
    const run = runWithFault('staticWins', onName);
    restartName(run);
    run.wait(minutes(30));
    expect(stateOf(run.world, NAME)).toBe('Failed');
    run.do(buildDeleteCommand(defined(listStaticMappings(run.world)[0]), 'NODE1'));
    expect(listStaticMappings(run.world)).toEqual([]);
    bringOnline(run);
    expect(stateOf(run.world, NAME)).toBe('Online');
  });

  it('corrects the subnet mask over a local connection', () => {
    const run = runWithFault('maskChanged', { kind: 'cluster' });
    run.wait(minutes(30));
    const canConnect = (name: string) => connectToCluster(run.world, nodeOf(run.world), name).ok;
    const cluster = defined(run.world.cluster?.name);
    expect([canConnect(cluster), canConnect('.')]).toEqual([false, true]);
    const network = defined(rows(run.world, 'network').find(({ mask }) => mask === '255.254.0.0'));
    for (const { name, resourceType } of rows(run.world, 'resource'))
      if (resourceType === 'IP Address')
        editParameters(run, name, { mask: network.mask, network: network.name });
    bringOnline(run, 'Cluster Group');
    bringOnline(run);
    expect([canConnect(cluster), stateOf(run.world, 'SA (EVS1)')]).toEqual([true, 'Online']);
  });

  it('renames a network name, which keeps the System Attendant from starting', () => {
    const run = createClusterRun();
    restartName(run, { networkName: 'MAIL' });
    run.wait(minutes(60));
    expect(recordOf(run.world, 'mail')?.address).toBe('10.1.0.21');
    expect(stateOf(run.world, 'SA (EVS1)')).toBe('Failed');
  });
});

describe('software procedures', () => {
  it('stops and starts the virus scanner in Services, and removes it with a restart', () => {
    const run = runWithFault('filterDriver', onNode1);
    const scanner = () => serviceRows(run.world, nodeOf(run.world)).find(({ id }) => id === 'virusScanner');
    for (const [action, status] of [
      ['stop', 'stopped'],
      ['start', 'started'],
    ] as const) {
      const check = () =>
        checkServiceAction(defined(scanner()), action, 'NODE1', '', (command) => run.try(command));
      expect(check().isOpen).toBe(true);
      expect([scanner()?.status, check().isOpen]).toEqual([status, false]);
    }
    run.do({ type: 'controlVirusScanner', node: 'NODE1', action: 'uninstall' });
    moveEvsToNode2(run);
    restartNode(run, 'NODE1');
    expect(nodeOf(run.world).virusScanner).toBeUndefined();
    expect(stateOf(run.world, 'SA (EVS1)')).toBe('Online');
  });

  it('offers the startup type of every Exchange service', () => {
    const { world } = createClusterRun();
    const settable = serviceRows(world, nodeOf(world)).flatMap((row) => row.settable ?? []);
    expect(settable.toSorted()).toEqual(exchangeServices.toSorted());
  });

  it('turns off offloading with a restart', () => {
    const run = runWithFault('offloading', onNode1);
    expect(installedConsoles([], run.world, 'NODE1')).toContain('network-connections');
    run.do({ type: 'disableOffloading', node: 'NODE1' });
    restartNode(run, 'NODE1');
    expect(nodeOf(run.world).offloading).toBe('off');
  });

  it('shows fragmented memory until the store runs on a node that has restarted', () => {
    const run = runWithFault('memoryFragmented', { kind: 'cluster' });
    const largestBlockKb = (node: string) =>
      readStoreMemoryCounters(run.world, nodeOf(run.world, node))?.largestBlockKb;
    expect(largestBlockKb('NODE1')).toBeLessThan(32 * 1024);
    expect(largestBlockKb('NODE2')).toBeUndefined();
    restartNode(run, 'NODE2');
    moveEvsToNode2(run);
    expect(largestBlockKb('NODE2')).toBeGreaterThan(32 * 1024);
  });
});
