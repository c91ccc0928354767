import { describe, expect, it, test } from 'vitest';
import { type Command, validateCommand } from '#domain';
import {
  activeClusterName,
  canModifyDisk,
  countAllAffectedUsers,
  findNodeByName,
  findResourceByName,
  listClusterNodes,
  listNodesWithDiskMounted,
  lostUserMs,
  resourceState,
} from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { buildEvs, createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';
import { typeLine } from '../../prompt/support.ts';

const evict = (node: string): Command => ({ type: 'evictNode', node });

const newCluster = {
  type: 'createCluster',
  node: 'NODE2',
  cluster: 'MAILCLUS',
  domain: 'corp.example',
  address: '10.1.0.20',
  account: 'clussvc',
  password: 'Str0ng!pass',
  quorumDisk: 'Q',
} as const satisfies Command;

/** Returns a run with one remaining node, which hosts the virtual server. */
function lastNode(): EngineHarness {
  const run = createClusterRun();
  run.do({ type: 'stopClusterService', node: 'NODE2' });
  run.wait(minutes(2));
  run.do(evict('NODE2'));
  return run;
}

describe('evicting the last node (N-32)', () => {
  it('warns that the cluster will be removed and that Exchange will remain installed (N-33)', () => {
    const run = lastNode();
    const result = validateCommand(run.world, evict('NODE1'));
    expect(result).toMatchObject({
      ok: true,
      warnings: [
        { reason: 'cluster.lastNode', params: { node: 'NODE1', cluster: 'MAILCLUS' } },
        { reason: 'exchange.leftBehind', params: { node: 'NODE1' } },
      ],
    });
    const typed = typeLine(run, 'cluster node NODE1 /evict');
    expect(typed.exitCode).toBe(0);
    expect(typed.text).toMatch(/is the last node/);
    expect(run.world.events.filter(({ type }) => type === 'cluster.removed')).toHaveLength(1);
  });

  it('leaves the shared disks mounted on that node as ordinary disks, with their volumes intact (L-57)', () => {
    const run = lastNode();
    run.do(evict('NODE1'));
    const disks = Object.values(run.world.entities.disk);
    expect(disks.map(({ volume }) => volume?.letter)).toEqual(['Q', 'S']);
    for (const { id } of disks) {
      expect(listNodesWithDiskMounted(run.world, id)).toEqual(['node:NODE1']);
      expect(canModifyDisk(run.world, 'node:NODE1', id)).toBe(true);
    }
    run.do({ type: 'changeDriveLetter', node: 'NODE1', disk: 2, letter: 'T' });
    run.wait(minutes(30));
    expect(run.world.cluster).toBeNull();
  });

  it('allows a new cluster to be created, with node numbers starting at 1 (N-31)', () => {
    const run = lastNode();
    run.do(evict('NODE1'));
    run.do(newCluster);
    run.wait(minutes(5));
    expect(findNodeByName(run.world, 'NODE2')).toMatchObject({ clusterMember: true, nodeNumber: 1 });
    run.do({ type: 'addNode', node: 'NODE1', password: 'Str0ng!pass' });
    run.wait(minutes(5));
    expect(findNodeByName(run.world, 'NODE1')).toMatchObject({ clusterMember: true, nodeNumber: 2 });
  });

  it('causes an outage until a virtual server with the same name is created (N-33)', () => {
    const run = lastNode();
    run.do(evict('NODE1'));
    run.wait(minutes(10));
    expect(countAllAffectedUsers(run.world)).toBe(500);
    run.do({ ...newCluster, node: 'NODE1' });
    run.wait(minutes(5));
    buildEvs(run, { requireKerberos: true }); // The computer object remains (O-7).
    run.waitUntil((world) => countAllAffectedUsers(world) === 0, minutes(5));
    const evs = run.world.entities.evs['evs:EVS1'];
    expect(evs).toMatchObject({ users: 500, name: 'EVS1' });
    expect(lostUserMs(run.world)).toBeGreaterThan(500 * minutes(15));
  });

  test('fails an Add Nodes job that is in progress', () => {
    const run = lastNode();
    run.do({ type: 'addNode', node: 'NODE2', password: 'Str0ng!pass' });
    run.do(evict('NODE1'));
    run.wait(minutes(5));
    expect(listClusterNodes(run.world)).toEqual([]);
    expect(run.world.events.find(({ type }) => type === 'job.failed')?.data).toMatchObject({
      node: 'NODE2',
      reason: 'cluster.none',
    });
  });
});

describe('renaming the cluster (R-28)', () => {
  const nameOf = (run: EngineHarness) => activeClusterName(run.world);
  const restart = (run: EngineHarness) => {
    run.do({ type: 'offlineResource', resource: 'Cluster Name' });
    run.wait(seconds(10));
    run.do({ type: 'onlineResource', resource: 'Cluster Name' });
    run.wait(seconds(30));
  };

  it('takes effect on the network after the Cluster Name resource is restarted', () => {
    const run = createClusterRun();
    const typed = typeLine(run, 'cluster /rename:POST');
    expect(typed.text).toMatch(/properties were saved/);
    expect([run.world.cluster?.name, nameOf(run)]).toEqual(['POST', 'MAILCLUS']);
    run.do({ type: 'renameCluster', name: 'MAIL2' });
    expect(nameOf(run)).toBe('MAILCLUS');
    restart(run);
    expect(resourceState(run.world, findResourceByName(run.world, 'Cluster Name')?.id ?? 'res:none')).toBe(
      'Online',
    );
    expect(nameOf(run)).toBe('MAIL2');
  });

  it('takes effect immediately, with no warning, if Cluster Name is offline', () => {
    const run = createClusterRun();
    run.do({ type: 'offlineResource', resource: 'Cluster Name' });
    run.wait(seconds(10));
    expect(run.try({ type: 'renameCluster', name: 'POST' })).toMatchObject({ ok: true, warnings: [] });
    expect(nameOf(run)).toBe('POST');
  });

  it('has no effect if the old name is restored before the resource is restarted', () => {
    const run = createClusterRun();
    run.do({ type: 'renameCluster', name: 'POST' });
    run.do({ type: 'renameCluster', name: 'MAILCLUS' });
    expect(nameOf(run)).toBe('MAILCLUS');
    restart(run);
    expect(nameOf(run)).toBe('MAILCLUS');
  });

  it("also works through the Cluster Name resource's parameters (G-10)", () => {
    const run = createClusterRun();
    run.do({ type: 'offlineResource', resource: 'Cluster Name' });
    run.wait(seconds(10));
    run.do({
      type: 'setResourceProperties',
      resource: 'Cluster Name',
      parameters: { networkName: 'POST' },
    });
    expect(run.world.cluster?.name).toBe('POST');
  });
});
