import { describe, expect, it } from 'vitest';
import { findResourceTypeByName } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  clusterDraftToCommands,
  createClusterDraft,
  listInternalNetworkNames,
  listQuorumCapableResources,
  shiftNetworkPriority,
} from '../../../../src/consoles/cluster-administrator/model/cluster-draft.ts';
import {
  connectToCluster,
  findConnectionProblem,
} from '../../../../src/consoles/cluster-administrator/model/connection.ts';
import { buildContextMenu } from '../../../../src/consoles/cluster-administrator/model/menu.ts';
import { buildRenameCommand } from '../../../../src/consoles/cluster-administrator/model/rename.ts';
import { countPendingGroups } from '../../../../src/consoles/cluster-administrator/model/states.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import {
  createBareClusterRun,
  createCommandQuery,
  getNodeByName,
  getResourceByName,
} from './cluster-fixtures.ts';

function draftOf(world: Parameters<typeof createClusterDraft>[0]) {
  const draft = createClusterDraft(world);
  if (draft === null) throw new Error('There is no cluster.');
  return draft;
}

describe('cluster property sheet', () => {
  it('shows the current settings and sends no commands if they are unchanged', () => {
    const { world } = createBareClusterRun();
    const draft = draftOf(world);
    expect(draft).toMatchObject({ name: 'MAILCLUS', quorum: 'Disk Q:' });
    expect(draft.networks).toEqual(expect.arrayContaining(['Public', 'Private']));
    expect(clusterDraftToCommands(world, draft)).toEqual([]);
  });

  it('changes the quorum resource, network priority and cluster name', () => {
    const run = createBareClusterRun();
    const draft = draftOf(run.world);
    const commands = clusterDraftToCommands(run.world, {
      name: ' POST ',
      quorum: 'Disk S:',
      maxLogSizeKb: 8192,
      networks: draft.networks.toReversed(),
    });
    expect(commands.map(({ type }) => type)).toEqual(['setQuorum', 'setNetworkPriority', 'renameCluster']);
    for (const command of commands) run.do(command);
    run.wait(minutes(1));
    expect(draftOf(run.world)).toEqual({
      name: 'POST',
      quorum: 'Disk S:',
      maxLogSizeKb: 8192,
      networks: draft.networks.toReversed(),
    });
  });

  it('offers only eligible quorum resources', () => {
    const { world } = createBareClusterRun();
    expect(listQuorumCapableResources(world, createCommandQuery(world)).map(({ name }) => name)).toEqual([
      'Disk Q:',
      'Disk S:',
    ]);
  });

  it('reorders only the networks that are enabled for internal communication', () => {
    const { world } = createBareClusterRun();
    expect(listInternalNetworkNames(world, draftOf(world))).toEqual(draftOf(world).networks);
    const all = ['A', 'x', 'B', 'C'];
    const listed = ['A', 'B', 'C'];
    expect(shiftNetworkPriority(all, listed, 'B', -1)).toEqual(['B', 'x', 'A', 'C']);
    expect(shiftNetworkPriority(all, listed, 'B', 1)).toEqual(['A', 'x', 'C', 'B']);
    expect(shiftNetworkPriority(all, listed, 'A', -1)).toEqual(all);
    expect(shiftNetworkPriority(all, listed, 'x', 1)).toEqual(all);
  });
});

describe('cluster menus and resource types', () => {
  const ids = (items: ReturnType<typeof buildContextMenu>) =>
    items.flatMap((item) => (item.kind === 'line' ? [] : [item.id]));

  it('offer Rename and Configure Application on the same objects as the real console (U-8 to U-11)', () => {
    const { world } = createClusterRun();
    const query = createCommandQuery(world);
    expect(ids(buildContextMenu(world, { kind: 'cluster' }, query))).toEqual([
      'openConnection',
      'rename',
      'new',
      'configureApplication',
      'properties',
    ]);
    expect(ids(buildContextMenu(world, { kind: 'groups' }, query))).toContain('configureApplication');
    const attendant = { kind: 'resource', id: getResourceByName(world, 'SA (EVS1)').id } as const;
    expect(ids(buildContextMenu(world, attendant, query))).toEqual(
      expect.arrayContaining(['removeEvs', 'upgradeEvs']),
    );
    const items = buildContextMenu(world, attendant, query);
    expect(items.find((item) => item.kind === 'action' && item.id === 'removeEvs')).toMatchObject({
      result: { ok: false, reason: 'resource.notOffline' },
      action: { question: { key: 'removeEvs', others: expect.arrayContaining(['SA (EVS1)']) } },
    });
    const disk = { kind: 'resource', id: getResourceByName(world, 'Disk S:').id } as const;
    expect(ids(buildContextMenu(world, disk, query))).not.toContain('removeEvs');
    expect(buildRenameCommand(world, { kind: 'cluster' }, 'POST')).toEqual({
      type: 'renameCluster',
      name: 'POST',
    });
  });

  it('list the nodes on which a resource type is installed', () => {
    const { world } = createBareClusterRun();
    expect(findResourceTypeByName(world, 'Physical Disk')?.nodes).toEqual(['NODE1', 'NODE2']);
    expect(findResourceTypeByName(world, 'Microsoft Exchange System Attendant')).toBeUndefined();
    expect(
      findResourceTypeByName(createClusterRun().world, 'Microsoft Exchange System Attendant')?.nodes,
    ).toEqual(['NODE1', 'NODE2']);
  });
});

describe('connection by cluster name', () => {
  it('works whenever the Cluster Name resource is online on any node', () => {
    const run = createBareClusterRun();
    const attempt = connectToCluster(run.world, getNodeByName(run.world, 'NODE2'), 'mailclus');
    if (!attempt.ok) throw new Error(attempt.problem);
    const problem = () =>
      findConnectionProblem(run.world, getNodeByName(run.world, 'NODE2'), attempt.connection);
    expect(problem()).toBeNull();
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' });
    expect(countPendingGroups(run.world)).toBe(1);
    run.wait(minutes(1));
    expect(countPendingGroups(run.world)).toBe(0);
    expect(problem()).toBeNull();
    run.do({ type: 'offlineResource', resource: 'Cluster Name' });
    run.wait(minutes(1));
    expect(problem()).toBe('unreachable');
  });
});
