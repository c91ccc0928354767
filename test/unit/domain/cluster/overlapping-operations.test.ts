import { describe, expect, test } from 'vitest';
import type { World } from '#domain';
import {
  chartStatePath,
  findGroupByName,
  findResourceByName,
  groupState,
  mailServiceState,
  nodeState,
  quorumOwner,
  resourceState,
} from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const state = (world: World, name: string): string => {
  const row = findResourceByName(world, name);
  return row === undefined ? 'gone' : resourceState(world, row.id);
};
const ownerOf = (world: World, name: string): string | undefined => findGroupByName(world, name)?.owner;
const groupStateOf = (world: World, name: string): string => {
  const group = findGroupByName(world, name);
  return group === undefined ? 'gone' : groupState(world, group);
};
const isIdle = (world: World, name: string): boolean =>
  chartStatePath(world, `group:${findGroupByName(world, name)?.id}`) === 'idle';
const store = 'Exchange Information Store Instance - (EVS1)';
const mta = 'Exchange Message Transfer Agent Instance - (EVS1)';
const smtp = 'SMTP Virtual Server Instance - (EVS1)';

/** Regressions found by random runs: operations that work separately but stalled when they overlapped. */
describe('starting a resource while its dependency is stopping', () => {
  test('defers the restart until the dependency is back online (R-20, R-22)', () => {
    const run = createClusterRun();
    run.do({ type: 'failResource', resource: smtp });
    run.do({ type: 'failResource', resource: store });
    run.wait(1_800);
    run.do({ type: 'failResource', resource: 'Disk S:' });
    run.wait(minutes(6));
    expect(groupStateOf(run.world, 'EVS1')).toBe('Online');
    expect(mailServiceState(run.world, 'evs:EVS1')).toBe('up');
  });

  test('is rejected when requested by an administrator (U-16)', () => {
    const run = createClusterRun();
    run.do({ type: 'offlineResource', resource: 'IP (EVS1)' });
    run.waitUntil((world) => state(world, mta) === 'Offline', minutes(1));
    expect(state(run.world, 'SA (EVS1)')).toBe('Offline Pending');
    const online = { type: 'onlineResource', resource: mta } as const;
    expect(run.try(online)).toMatchObject({ ok: false, reason: 'group.busy' });
    run.wait(minutes(2));
    run.do(online);
    run.wait(minutes(2));
    expect([state(run.world, mta), state(run.world, 'IP (EVS1)')]).toEqual(['Online', 'Online']);
  });
});

test('taking a group offline stops the dependents of a newly failed resource first (R-20)', () => {
  const run = createClusterRun();
  run.do({ type: 'failResource', resource: 'Disk S:' });
  run.do({ type: 'offlineGroup', group: 'EVS1' });
  run.waitUntil((world) => state(world, 'Disk S:') === 'Offline', minutes(2));
  expect([state(run.world, 'SA (EVS1)'), state(run.world, store)]).toEqual(['Offline', 'Offline']);
});

test('the quorum stays online when the Cluster Group exceeds its failover threshold (P-7, Q-46)', () => {
  const run = createClusterRun();
  run.do({ type: 'setResourceProperties', resource: 'MSDTC', restartThreshold: 0 });
  run.do({ type: 'setGroupProperties', group: 'Cluster Group', failoverThreshold: 0 });
  run.do({ type: 'failResource', resource: 'MSDTC' });
  run.wait(minutes(1));
  expect(['MSDTC', 'Cluster Name', 'Disk Q:'].map((name) => state(run.world, name))).toEqual([
    'Failed',
    'Offline',
    'Online',
  ]);
  expect(isIdle(run.world, 'Cluster Group')).toBe(true);
});

describe('a group that is being moved', () => {
  test('rejects commands that start or add resources', () => {
    const run = createClusterRun();
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: '' });
    run.waitUntil((world) => state(world, 'MSDTC') === 'Offline', minutes(1));
    const busy = { ok: false, reason: 'group.busy' };
    expect(run.try({ type: 'onlineResource', resource: 'MSDTC' })).toMatchObject(busy);
    expect(run.try({ type: 'onlineGroup', group: 'Cluster Group' })).toMatchObject(busy);
    const move = { type: 'changeResourceGroup', resource: 'Disk S:', group: 'Cluster Group' } as const;
    expect(run.try(move)).toMatchObject(busy);
    run.wait(minutes(1));
    expect(groupStateOf(run.world, 'Cluster Group')).toBe('Online');
    expect(isIdle(run.world, 'Cluster Group')).toBe(true);
  });

  test('stays on its owner if the only target node fails during the move (P-20, P-22)', () => {
    const run = createClusterRun();
    run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    run.wait(seconds(1));
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.wait(minutes(5));
    expect(ownerOf(run.world, 'EVS1')).toBe('node:NODE1');
    expect(mailServiceState(run.world, 'evs:EVS1')).toBe('up');
  });

  test('does not transfer the quorum to a node that its owner can no longer reach (Q-17, W-26)', () => {
    const run = createClusterRun();
    run.do({ type: 'setNetworkProperties', network: 'Public', role: 'client' });
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' });
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    run.wait(seconds(30));
    expect(quorumOwner(run.world)).toBe('node:NODE1');
    expect(ownerOf(run.world, 'Cluster Group')).toBe('node:NODE1');
    expect(nodeState(run.world, 'node:NODE2')).toBe('Down');
  });

  test('abandons the move when the last node stops, and comes online when the cluster restarts (Q-46)', () => {
    const run = createClusterRun();
    run.do({ type: 'pressPowerButton', device: 'ARRAY1' });
    run.wait(minutes(4));
    expect(['NODE1', 'NODE2'].map((node) => nodeState(run.world, `node:${node}`))).toEqual(['Down', 'Down']);
    expect(['Cluster Group', 'EVS1'].every((name) => isIdle(run.world, name))).toBe(true);
    run.do({ type: 'pressPowerButton', device: 'ARRAY1' });
    run.wait(minutes(6));
    expect(mailServiceState(run.world, 'evs:EVS1')).toBe('up');
  });
});

test('a resource cannot move to a group on another node, even while it is offline (CM-31)', () => {
  const run = createClusterRun();
  run.do({ type: 'offlineResource', resource: mta });
  run.do({ type: 'moveGroup', group: 'Disk Group 1', to: 'NODE2' });
  run.wait(minutes(1));
  const result = run.try({ type: 'changeResourceGroup', resource: mta, group: 'Disk Group 1' });
  expect(result).toMatchObject({ ok: false, reason: 'resource.groupOnOtherNode', errorCode: 5016 });
});

/** Pauses NODE2, then cuts power to the node that owns every group. */
function pausedSurvivor(): EngineHarness {
  const run = createClusterRun();
  run.do({ type: 'pauseNode', node: 'NODE2' });
  run.do({ type: 'holdPowerButton', device: 'NODE1' });
  run.wait(minutes(2));
  return run;
}

describe('a paused node that is the only survivor', () => {
  test('takes over the groups, but starts only the quorum resource (N-3, N-7, N-12, P-19, CM-57)', () => {
    const { world } = pausedSurvivor();
    expect(nodeState(world, 'node:NODE2')).toBe('Paused');
    expect(quorumOwner(world)).toBe('node:NODE2');
    expect([ownerOf(world, 'Cluster Group'), ownerOf(world, 'EVS1')]).toEqual(['node:NODE2', 'node:NODE2']);
    expect([state(world, 'Disk Q:'), state(world, 'Cluster Name'), state(world, 'SA (EVS1)')]).toEqual([
      'Online',
      'Offline',
      'Offline',
    ]);
  });

  test('brings all groups online when it is resumed', () => {
    const run = pausedSurvivor();
    run.do({ type: 'resumeNode', node: 'NODE2' });
    run.wait(minutes(5));
    expect(groupStateOf(run.world, 'Cluster Group')).toBe('Online');
    expect(mailServiceState(run.world, 'evs:EVS1')).toBe('up');
  });

  test('keeps the quorum when the failed node rejoins', () => {
    const run = pausedSurvivor();
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(minutes(8));
    expect(nodeState(run.world, 'node:NODE1')).toBe('Up');
    expect(quorumOwner(run.world)).toBe('node:NODE2');
    expect(ownerOf(run.world, 'Cluster Group')).toBe('node:NODE2');
  });

  test("takes ownership of the failed node's groups when that node is evicted (G-7, N-28)", () => {
    const run = pausedSurvivor();
    run.do({ type: 'evictNode', node: 'NODE1' });
    expect(ownerOf(run.world, 'EVS1')).toBe('node:NODE2');
    expect(findResourceByName(run.world, 'SA (EVS1)')?.possibleOwners).toEqual(['node:NODE2']);
  });

  test('receives the quorum from a node that stops cleanly', () => {
    const run = createClusterRun();
    run.do({ type: 'pauseNode', node: 'NODE2' });
    run.do({ type: 'stopClusterService', node: 'NODE1' });
    run.wait(minutes(2));
    expect(nodeState(run.world, 'node:NODE1')).toBe('Down');
    expect(quorumOwner(run.world)).toBe('node:NODE2');
    expect(state(run.world, 'Disk Q:')).toBe('Online');
  });

  test('failback waits until the preferred owner is resumed (P-31)', () => {
    const run = createClusterRun();
    run.do({
      type: 'setGroupProperties',
      group: 'EVS1',
      preferredOwners: ['NODE1'],
      failback: { kind: 'immediate' },
    });
    run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    run.wait(minutes(3));
    run.do({ type: 'pauseNode', node: 'NODE1' });
    run.do({ type: 'restartComputer', node: 'NODE1' });
    run.wait(minutes(8));
    expect([nodeState(run.world, 'node:NODE1'), ownerOf(run.world, 'EVS1')]).toEqual([
      'Paused',
      'node:NODE2',
    ]);
    run.do({ type: 'resumeNode', node: 'NODE1' });
    run.wait(minutes(4));
    expect(ownerOf(run.world, 'EVS1')).toBe('node:NODE1');
  });
});

describe('a clean Cluster service stop', () => {
  test('becomes a node failure that requires a regroup if power is lost partway through (N-20, N-21)', () => {
    const run = createClusterRun();
    const before = run.world.events.length;
    run.do({ type: 'stopClusterService', node: 'NODE1' });
    run.wait(seconds(2));
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(minutes(5));
    const stops = run.world.events.slice(before).filter((event) => event.type === 'service.stopped');
    expect(stops.map(({ data }) => data)).toEqual([{ node: 'NODE1', orderly: false }]);
    expect(run.world.events.slice(before).some((event) => event.type === 'node.removed')).toBe(true);
    expect(mailServiceState(run.world, 'evs:EVS1')).toBe('up');
  });

  test('completes even if the groups return because the target node has no storage path', () => {
    const run = createClusterRun();
    run.do({ type: 'disconnectCable', port: 'NODE2/hba1' });
    run.do({ type: 'stopClusterService', node: 'NODE1' });
    run.wait(minutes(10));
    expect(chartStatePath(run.world, 'clussvc:node:NODE1')).toBe('stopped');
  });
});
