import { describe, expect, it } from 'vitest';
import { type Command, validateCommand, type World } from '#domain';
import {
  exchangeServices,
  getServiceEntry,
  installedServices,
  type ServiceRow,
  serviceRows,
} from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import {
  buildStartIfClusterService,
  checkServiceAction,
} from '../../../../src/consoles/services/service-controls.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import {
  createBareClusterRun,
  createPreClusterRun,
  getNodeByName,
} from '../cluster-administrator/cluster-fixtures.ts';

function rowOf(world: World, node: string, id: ServiceRow['id']): ServiceRow {
  const row = serviceRows(world, getNodeByName(world, node)).find((candidate) => candidate.id === id);
  if (row === undefined) throw new Error(`${node} has no ${id}.`);
  return row;
}

const queryIn = (world: World) => (command: Command) => validateCommand(world, command);

describe('service list', () => {
  it('shows the Cluster service as disabled until the server joins a cluster', () => {
    const { world } = createPreClusterRun();
    expect(rowOf(world, 'NODE1', 'cluster')).toMatchObject({
      status: 'stopped',
      startType: 'disabled',
      logOn: 'localSystem',
    });
  });

  it('shows the Cluster service running under the account specified in the wizard', () => {
    const { world } = createBareClusterRun();
    expect(rowOf(world, 'NODE1', 'cluster')).toMatchObject({
      status: 'started',
      startType: 'automatic',
      logOn: { account: `${world.directory.netbiosName}\\clussvc` },
    });
  });

  it('updates when the Cluster service stops and starts', () => {
    const run = createBareClusterRun();
    const status = () => rowOf(run.world, 'NODE2', 'cluster').status;
    run.do({ type: 'stopClusterService', node: 'NODE2' });
    expect(status()).toBe('stopping');
    run.wait(minutes(2));
    expect(status()).toBe('stopped');
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(seconds(1));
    expect(status()).toBe('starting');
    run.wait(minutes(3));
    expect(status()).toBe('started');
  });

  it('includes Exchange and IIS services only if their components are installed', () => {
    const { world } = createPreClusterRun();
    const node = getNodeByName(world, 'NODE1');
    expect(installedServices(node).filter((id) => getServiceEntry(id).needs === 'exchange')).toEqual([]);
    expect(installedServices(node)).toContain('smtp');
    expect(installedServices({ ...node, windowsComponents: [] })).not.toContain('smtp');
    const nntpServices = installedServices({ ...node, windowsComponents: ['nntp'] });
    expect(nntpServices).toEqual(expect.arrayContaining(['iisAdmin', 'nntp']));
    expect(nntpServices).not.toContain('web');
    expect(installedServices({ ...node, edition: 'standard' })).not.toContain('cluster');
  });

  it('allows a per-node startup type for the Exchange services only (E-23, K-36)', () => {
    const run = createClusterRun();
    const pop = (node: string) => rowOf(run.world, node, 'exchangePop');
    expect(pop('NODE1')).toMatchObject({
      startType: 'disabled',
      untouchable: 'disabled',
      settable: 'POP3Svc',
    });
    run.do({ type: 'setServiceStartType', node: 'NODE1', service: 'POP3Svc', startType: 'manual' });
    expect(pop('NODE1')).toMatchObject({ startType: 'manual', untouchable: 'clustered' });
    expect(pop('NODE2').startType).toBe('disabled');
    const settable = serviceRows(run.world, getNodeByName(run.world, 'NODE1')).flatMap(
      (row) => row.settable ?? [],
    );
    expect(settable.toSorted()).toEqual(exchangeServices.toSorted());
    expect(
      validateCommand(createPreClusterRun().world, {
        type: 'setServiceStartType',
        node: 'NODE1',
        service: 'POP3Svc',
        startType: 'manual',
      }),
    ).toMatchObject({ reason: 'service.notInstalled' });
  });

  it('shows Exchange services as started on the node that hosts their resources', () => {
    const run = createClusterRun();
    const both = (id: ServiceRow['id']) =>
      ['NODE1', 'NODE2'].map((node) => rowOf(run.world, node, id).status);
    for (const id of [
      'exchangeAttendant',
      'exchangeStore',
      'exchangeRouting',
      'search',
      'smtp',
      'web',
    ] as const)
      expect([id, ...both(id)]).toEqual([id, 'started', 'stopped']);
    expect(both('exchangeManagement')).toEqual(['started', 'started']);
    expect(both('exchangePop')).toEqual(['stopped', 'stopped']);
    run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    run.wait(seconds(1));
    expect(both('exchangeStore')[0]).toBe('stopping');
    run.wait(minutes(5));
    expect(both('exchangeStore')).toEqual(['stopped', 'started']);
    expect(both('dtc')).toEqual(['started', 'stopped']);
  });

  it('includes service dependencies', () => {
    const { world } = createClusterRun();
    expect(rowOf(world, 'NODE1', 'exchangeAttendant').neededBy).toEqual(['exchangeStore', 'exchangeMta']);
    expect(rowOf(world, 'NODE1', 'cluster').dependsOn).toContain('netlogon');
  });
});

describe('Start and Stop', () => {
  it('send the same commands as the node menu and are disabled if the engine would reject them', () => {
    const { world } = createBareClusterRun();
    const row = rowOf(world, 'NODE1', 'cluster');
    expect(checkServiceAction(row, 'stop', 'NODE1', '', queryIn(world))).toEqual({
      isOpen: true,
      command: { type: 'stopClusterService', node: 'NODE1' },
    });
    expect(checkServiceAction(row, 'start', 'NODE1', '', queryIn(world))).toMatchObject({
      isOpen: false,
      result: { reason: 'node.serviceRunning' },
    });
  });

  it('pass start parameters to the command', () => {
    expect(buildStartIfClusterService('cluster', 'NODE1', ' ')).toEqual({
      type: 'startClusterService',
      node: 'NODE1',
    });
    expect(buildStartIfClusterService('cluster', 'NODE1', ' /fixquorum ')).toEqual({
      type: 'startClusterService',
      node: 'NODE1',
      switches: '/fixquorum',
    });
    expect(buildStartIfClusterService('dns', 'NODE1', '')).toBeNull();
  });

  it('explain why a service cannot be started or stopped', () => {
    const { world } = createClusterRun();
    const reason = (id: ServiceRow['id'], action: 'start' | 'stop', node = 'NODE1') =>
      checkServiceAction(rowOf(world, node, id), action, node, '', queryIn(world));
    expect(reason('exchangeStore', 'stop')).toEqual({ isOpen: false, key: 'untouchable.clustered' });
    expect(reason('exchangeStore', 'start')).toEqual({ isOpen: false, key: 'reason.alreadyStarted' });
    expect(reason('exchangeStore', 'start', 'NODE2')).toEqual({
      isOpen: false,
      key: 'untouchable.clusteredStart',
    });
    expect(reason('eventLog', 'stop')).toEqual({ isOpen: false, key: 'untouchable.vital' });
    expect(reason('dns', 'stop')).toEqual({ isOpen: false, key: 'untouchable.notSimulated' });
    expect(reason('exchangePop', 'start')).toEqual({ isOpen: false, key: 'untouchable.disabled' });
    expect(reason('exchangePop', 'stop')).toEqual({ isOpen: false, key: 'reason.notStarted' });
  });
});
