import { describe, expect, it } from 'vitest';
import { createWorld } from '#domain';
import { minutes, seconds } from '#kernel';
import {
  connectToCluster,
  findConnectionProblem,
  listSuggestedConnectionNames,
} from '../../../../src/consoles/cluster-administrator/model/connection.ts';
import { clusterInterfaces } from '../../../../src/consoles/cluster-administrator/model/interfaces.ts';
import { buildDetailsList } from '../../../../src/consoles/cluster-administrator/model/list.ts';
import {
  buildClusterTree,
  findChildRow,
  findRow,
  type TreeRow,
} from '../../../../src/consoles/cluster-administrator/model/tree.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';
import { createBareClusterRun, getGroupByName, getNodeByName } from './cluster-fixtures.ts';

const run = createBareClusterRun();
const world = run.world;

function outline(row: TreeRow): unknown[] {
  const label = 'text' in row.label ? row.label.text : row.label.key;
  return row.children.length === 0 ? [label] : [label, row.children.map(outline)];
}

describe('console tree (U-1 to U-6)', () => {
  it("shows groups, resources, configuration and each node's active groups", () => {
    const root = buildClusterTree(world);
    if (root === null) throw new Error('There is no tree.');
    const nodeFolders = (groups: string[]) => [
      ['folder.activeGroups', ...(groups.length > 0 ? [groups.map((group) => [group])] : [])],
      ['folder.activeResources'],
      ['folder.interfaces'],
    ];
    expect(outline(root)).toEqual([
      'MAILCLUS',
      [
        ['folder.groups', [['Cluster Group'], ['Disk Group 1']]],
        ['folder.resources'],
        [
          'folder.configuration',
          [['folder.resourceTypes'], ['folder.networks', [['Public'], ['Private']]], ['folder.interfaces']],
        ],
        ['NODE1', nodeFolders(['Cluster Group', 'Disk Group 1'])],
        ['NODE2', nodeFolders([])],
      ],
    ]);
  });

  it('uses a separate key for a group that is listed under its owner node', () => {
    const root = buildClusterTree(world);
    const group = getGroupByName(world, 'Cluster Group');
    const under = root === null ? null : findRow(root, `${getNodeByName(world, 'NODE1').id}/${group.id}`);
    expect(under?.object).toEqual({ kind: 'group', id: group.id });
    const groups = root === null ? null : findRow(root, 'groups');
    expect(groups === null ? null : findChildRow(groups, { kind: 'group', id: group.id })?.key).toBe(
      group.id,
    );
  });

  it('is empty without a cluster', () => {
    const bare = createWorld(twoNodeRoom(), 1);
    expect(buildClusterTree(bare)).toBeNull();
    expect(buildDetailsList(bare, { kind: 'groups' }).rows).toEqual([]);
  });
});

describe('details pane', () => {
  it('shows the state, owner and type of each resource in a group', () => {
    const list = buildDetailsList(world, { kind: 'group', id: getGroupByName(world, 'Cluster Group').id });
    expect(list.columns).toEqual(['name', 'state', 'owner', 'resourceType', 'description']);
    expect(
      list.rows.map((row) => [row.cells.name, row.cells.state, row.cells.owner, row.cells.resourceType]),
    ).toEqual([
      [{ text: 'Cluster IP Address' }, { state: 'online' }, { text: 'NODE1' }, { type: 'IP Address' }],
      [{ text: 'Cluster Name' }, { state: 'online' }, { text: 'NODE1' }, { type: 'Network Name' }],
      [{ text: 'Disk Q:' }, { state: 'online' }, { text: 'NODE1' }, { type: 'Physical Disk' }],
    ]);
  });

  it('shows the interfaces of both nodes on both networks', () => {
    expect(
      clusterInterfaces(world).map(({ node, network, nic }) => [node.name, network.name, nic.address]),
    ).toEqual([
      ['NODE1', 'Public', '10.1.0.11'],
      ['NODE2', 'Public', '10.1.0.12'],
      ['NODE1', 'Private', '10.10.10.11'],
      ['NODE2', 'Private', '10.10.10.12'],
    ]);
    const own = buildDetailsList(world, { kind: 'nodeInterfaces', node: getNodeByName(world, 'NODE2').id });
    expect(own.rows.map((row) => row.cells.name)).toEqual([
      { text: 'Public - NODE2' },
      { text: 'Private - NODE2' },
    ]);
  });

  it('marks a failed node as down and its interfaces as unavailable (U-7)', () => {
    const later = createBareClusterRun();
    later.do({ type: 'holdPowerButton', device: 'NODE2' });
    later.wait(minutes(1));
    const root = buildClusterTree(later.world);
    const row = root?.children.find((child) => 'text' in child.label && child.label.text === 'NODE2');
    expect(row?.state).toEqual({ key: 'down', badge: 'error' });
    const own = buildDetailsList(later.world, {
      kind: 'nodeInterfaces',
      node: getNodeByName(later.world, 'NODE2').id,
    });
    expect(own.rows.map((each) => each.cells.state)).toEqual([
      { state: 'unavailable' },
      { state: 'unavailable' },
    ]);
  });
});

describe('cluster connection', () => {
  const from = getNodeByName(world, 'NODE2');

  it('accepts a period, a node name or the cluster name, ignoring case', () => {
    expect(connectToCluster(world, from, '.')).toEqual({
      ok: true,
      connection: { kind: 'node', node: from.id },
    });
    expect(connectToCluster(world, from, ' node1 ')).toEqual({
      ok: true,
      connection: { kind: 'node', node: getNodeByName(world, 'NODE1').id },
    });
    expect(connectToCluster(world, from, 'mailclus')).toEqual({ ok: true, connection: { kind: 'cluster' } });
    expect(connectToCluster(world, from, 'OTHER')).toEqual({ ok: false, problem: 'noSuchCluster' });
    expect(listSuggestedConnectionNames(world)).toEqual(['.', 'MAILCLUS', 'NODE1', 'NODE2']);
  });

  it('uses the old name after a rename until Cluster Name is brought online again (R-28)', () => {
    const renamed = createBareClusterRun();
    renamed.do({ type: 'renameCluster', name: 'POST' });
    expect(connectToCluster(renamed.world, from, 'POST')).toEqual({ ok: false, problem: 'noSuchCluster' });
    expect(connectToCluster(renamed.world, from, 'mailclus')).toMatchObject({ ok: true });
    renamed.do({ type: 'offlineResource', resource: 'Cluster Name' });
    renamed.wait(seconds(20));
    const connection = { kind: 'cluster' } as const;
    expect(findConnectionProblem(renamed.world, from, connection)).toBe('unreachable');
    renamed.do({ type: 'onlineResource', resource: 'Cluster Name' });
    renamed.wait(seconds(20));
    expect(findConnectionProblem(renamed.world, from, connection)).toBeNull();
    expect(listSuggestedConnectionNames(renamed.world)).toContain('POST');
  });

  it('is lost when the target node fails, but can be reopened by cluster name', () => {
    const later = createBareClusterRun();
    const toNode1 = { kind: 'node', node: getNodeByName(later.world, 'NODE1').id } as const;
    expect(findConnectionProblem(later.world, getNodeByName(later.world, 'NODE2'), toNode1)).toBeNull();
    later.do({ type: 'holdPowerButton', device: 'NODE1' });
    later.wait(seconds(1));
    expect(findConnectionProblem(later.world, getNodeByName(later.world, 'NODE2'), toNode1)).toBe(
      'unreachable',
    );
    later.wait(minutes(2));
    expect(
      findConnectionProblem(later.world, getNodeByName(later.world, 'NODE2'), { kind: 'cluster' }),
    ).toBeNull();
  });

  it('is lost when the Cluster service stops on a running node', () => {
    const later = createBareClusterRun();
    later.do({ type: 'stopClusterService', node: 'NODE2' });
    later.wait(minutes(1));
    const local = { kind: 'node', node: from.id } as const;
    expect(findConnectionProblem(later.world, getNodeByName(later.world, 'NODE2'), local)).toBe(
      'serviceNotRunning',
    );
  });
});
