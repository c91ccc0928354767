import { describe, expect, it } from 'vitest';
import type { World } from '#domain';
import { minutes } from '#kernel';
import type { ClusterObject } from '../../../../src/consoles/cluster-administrator/model/cluster-object.ts';
import {
  dependentsOf,
  dropAction,
  fileMenu,
  type ModelItem,
  objectMenu,
} from '../../../../src/consoles/cluster-administrator/model/menu.ts';
import { renameCommand } from '../../../../src/consoles/cluster-administrator/model/rename.ts';
import { clusterRun, groupIn, nodeIn, queryOf, resourceIn } from './built.ts';

/** Returns the IDs of enabled actions. Submenu items are prefixed with their path. */
function available(items: readonly ModelItem[], path = ''): string[] {
  return items.flatMap((item) => {
    if (item.kind === 'line') return [];
    if (item.kind === 'submenu') return available(item.items, `${path}${item.id}/`);
    return item.verdict.ok ? [path + item.id] : [];
  });
}

const menu = (world: World, object: ClusterObject) => objectMenu(world, object, queryOf(world));

describe('menu command availability (U-16)', () => {
  const run = clusterRun();
  const { world } = run;

  it('enables only the commands that apply to an online resource', () => {
    const disk: ClusterObject = { kind: 'resource', id: resourceIn(world, 'Disk S:').id };
    const ids = available(menu(world, disk));
    expect(ids).toContain('takeOffline');
    expect(ids).toContain('initiateFailure');
    expect(ids).not.toContain('bringOnline');
    expect(ids).toContain(`changeGroup/group:${groupIn(world, 'Cluster Group').id}`);
  });

  it('enables Pause Node for a node that is Up and Resume Node for a paused node', () => {
    const node: ClusterObject = { kind: 'node', id: nodeIn(world, 'NODE2').id };
    expect(available(menu(world, node))).toEqual(['pauseNode', 'stopService', 'properties']);
    const paused = clusterRun();
    paused.do({ type: 'pauseNode', node: 'NODE2' });
    expect(available(menu(paused.world, node))).toEqual(['resumeNode', 'stopService', 'properties']);
    paused.do({ type: 'stopClusterService', node: 'NODE2' });
    paused.wait(minutes(1));
    const stopped = available(menu(paused.world, node));
    expect(stopped).toContain('startService');
    expect(stopped).toContain('evictNode');
    expect(stopped).not.toContain('stopService');
  });

  it('excludes the current owner and paused nodes from Move Group', () => {
    const group: ClusterObject = { kind: 'group', id: groupIn(world, 'Disk Group 1').id };
    expect(available(menu(world, group))).toEqual([
      'takeOffline',
      'moveGroup/move:',
      'moveGroup/move:NODE2',
      'new/newResource',
      'configureApplication',
      'rename',
      'properties',
    ]);
    const paused = clusterRun();
    paused.do({ type: 'pauseNode', node: 'NODE2' });
    expect(available(menu(paused.world, group)).filter((id) => id.startsWith('moveGroup'))).toEqual([]);
  });

  it('explains why a command is disabled', () => {
    const group: ClusterObject = { kind: 'group', id: groupIn(world, 'Cluster Group').id };
    const remove = menu(world, group).find((item) => item.kind === 'action' && item.id === 'delete');
    expect(remove?.kind === 'action' && !remove.verdict.ok ? remove.verdict.reason : null).toBe(
      'group.isClusterGroup',
    );
  });
});

describe('File menu', () => {
  it('includes New and Configure Application for every selection, without duplicates', () => {
    const { world } = clusterRun();
    const objects: readonly ClusterObject[] = [
      { kind: 'cluster' },
      { kind: 'resources' },
      { kind: 'node', id: nodeIn(world, 'NODE2').id },
      { kind: 'group', id: groupIn(world, 'Disk Group 1').id },
      { kind: 'interfaces' },
    ];
    for (const object of objects) {
      const items = fileMenu(world, object, queryOf(world));
      const ids = available(items);
      const making = ['new/newGroup', 'new/newResource', 'new/newNode', 'configureApplication'];
      expect(ids.slice(0, 4)).toEqual(making);
      expect(new Set(ids).size).toBe(ids.length);
      const lines = items.map(({ kind }) => (kind === 'line' ? '-' : 'x')).join('');
      expect(lines).not.toMatch(/--|-$/);
    }
  });
});

describe('confirmation prompt', () => {
  const { world } = clusterRun();

  it('lists the dependent resources that will also go offline (R-23)', () => {
    const address = resourceIn(world, 'Cluster IP Address');
    expect(dependentsOf(world, address).map((row) => row.name)).toEqual(['Cluster Name']);
    const item = menu(world, { kind: 'resource', id: address.id }).find(
      (each) => each.kind === 'action' && each.id === 'takeOffline',
    );
    const question = item?.kind === 'action' && item.action.kind === 'command' ? item.action.question : null;
    expect(question).toEqual({
      key: 'offlineDependents',
      name: 'Cluster IP Address',
      others: ['Cluster Name'],
    });
  });

  it('is skipped if no other resource is affected', () => {
    const item = menu(world, { kind: 'resource', id: resourceIn(world, 'Disk S:').id }).find(
      (each) => each.kind === 'action' && each.id === 'takeOffline',
    );
    expect(
      item?.kind === 'action' && item.action.kind === 'command' ? item.action.question : 'missing',
    ).toBeNull();
  });
});

describe('dragging and renaming', () => {
  const { world } = clusterRun();
  const group: ClusterObject = { kind: 'group', id: groupIn(world, 'Disk Group 1').id };

  it('moves a group that is dropped on a node', () => {
    const node: ClusterObject = { kind: 'node', id: nodeIn(world, 'NODE2').id };
    expect(dropAction(world, group, node)?.command).toEqual({
      type: 'moveGroup',
      group: 'Disk Group 1',
      to: 'NODE2',
    });
    expect(dropAction(world, group, { kind: 'groups' })).toBeNull();
    expect(dropAction(world, node, node)).toBeNull();
  });

  it('prompts to change the group of a resource that is dropped on another group', () => {
    const disk = resourceIn(world, 'Disk S:');
    const target: ClusterObject = { kind: 'group', id: groupIn(world, 'Cluster Group').id };
    const dropped = dropAction(world, { kind: 'resource', id: disk.id }, target);
    expect(dropped?.command).toEqual({
      type: 'changeResourceGroup',
      resource: 'Disk S:',
      group: 'Cluster Group',
    });
    expect(dropped?.question?.key).toBe('changeGroup');
  });

  it('allows renaming a group but not a node', () => {
    expect(renameCommand(world, group, 'EVS1')).toEqual({
      type: 'renameGroup',
      group: 'Disk Group 1',
      name: 'EVS1',
    });
    expect(renameCommand(world, { kind: 'node', id: nodeIn(world, 'NODE1').id }, 'X')).toBeNull();
  });
});
