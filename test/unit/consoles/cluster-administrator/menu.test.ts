import { describe, expect, it } from 'vitest';
import type { World } from '#domain';
import { minutes } from '#kernel';
import type { ClusterObject } from '../../../../src/consoles/cluster-administrator/model/cluster-object.ts';
import {
  buildContextMenu,
  buildFileMenu,
  getDropAction,
  listTransitiveDependents,
  type MenuItemModel,
} from '../../../../src/consoles/cluster-administrator/model/menu.ts';
import { buildRenameCommand } from '../../../../src/consoles/cluster-administrator/model/rename.ts';
import {
  createBareClusterRun,
  createCommandQuery,
  getGroupByName,
  getNodeByName,
  getResourceByName,
} from './cluster-fixtures.ts';

/** Returns the IDs of enabled actions. Submenu items are prefixed with their path. */
function enabledActionIds(items: readonly MenuItemModel[], path = ''): string[] {
  return items.flatMap((item) => {
    if (item.kind === 'line') return [];
    if (item.kind === 'submenu') return enabledActionIds(item.items, `${path}${item.id}/`);
    return item.result.ok ? [path + item.id] : [];
  });
}

const menu = (world: World, object: ClusterObject) =>
  buildContextMenu(world, object, createCommandQuery(world));

describe('menu command availability (U-16)', () => {
  const run = createBareClusterRun();
  const { world } = run;

  it('enables only the commands that apply to an online resource', () => {
    const disk: ClusterObject = { kind: 'resource', id: getResourceByName(world, 'Disk S:').id };
    const ids = enabledActionIds(menu(world, disk));
    expect(ids).toContain('takeOffline');
    expect(ids).toContain('initiateFailure');
    expect(ids).not.toContain('bringOnline');
    expect(ids).toContain(`changeGroup/group:${getGroupByName(world, 'Cluster Group').id}`);
  });

  it('enables Pause Node for a node that is Up and Resume Node for a paused node', () => {
    const node: ClusterObject = { kind: 'node', id: getNodeByName(world, 'NODE2').id };
    expect(enabledActionIds(menu(world, node))).toEqual(['pauseNode', 'stopService', 'properties']);
    const paused = createBareClusterRun();
    paused.do({ type: 'pauseNode', node: 'NODE2' });
    expect(enabledActionIds(menu(paused.world, node))).toEqual(['resumeNode', 'stopService', 'properties']);
    paused.do({ type: 'stopClusterService', node: 'NODE2' });
    paused.wait(minutes(1));
    const stopped = enabledActionIds(menu(paused.world, node));
    expect(stopped).toContain('startService');
    expect(stopped).toContain('evictNode');
    expect(stopped).not.toContain('stopService');
  });

  it('excludes the current owner and paused nodes from Move Group', () => {
    const group: ClusterObject = { kind: 'group', id: getGroupByName(world, 'Disk Group 1').id };
    expect(enabledActionIds(menu(world, group))).toEqual([
      'takeOffline',
      'moveGroup/move:',
      'moveGroup/move:NODE2',
      'new/newResource',
      'configureApplication',
      'rename',
      'properties',
    ]);
    const paused = createBareClusterRun();
    paused.do({ type: 'pauseNode', node: 'NODE2' });
    expect(enabledActionIds(menu(paused.world, group)).filter((id) => id.startsWith('moveGroup'))).toEqual(
      [],
    );
  });

  it('explains why a command is disabled', () => {
    const group: ClusterObject = { kind: 'group', id: getGroupByName(world, 'Cluster Group').id };
    const remove = menu(world, group).find((item) => item.kind === 'action' && item.id === 'delete');
    expect(remove?.kind === 'action' && !remove.result.ok ? remove.result.reason : null).toBe(
      'group.isClusterGroup',
    );
  });
});

describe('File menu', () => {
  it('includes New and Configure Application for every selection, without duplicates', () => {
    const { world } = createBareClusterRun();
    const objects: readonly ClusterObject[] = [
      { kind: 'cluster' },
      { kind: 'resources' },
      { kind: 'node', id: getNodeByName(world, 'NODE2').id },
      { kind: 'group', id: getGroupByName(world, 'Disk Group 1').id },
      { kind: 'interfaces' },
    ];
    for (const object of objects) {
      const items = buildFileMenu(world, object, createCommandQuery(world));
      const ids = enabledActionIds(items);
      const creationIds = ['new/newGroup', 'new/newResource', 'new/newNode', 'configureApplication'];
      expect(ids.slice(0, 4)).toEqual(creationIds);
      expect(new Set(ids).size).toBe(ids.length);
      const lines = items.map(({ kind }) => (kind === 'line' ? '-' : 'x')).join('');
      expect(lines).not.toMatch(/--|-$/);
    }
  });

  it('proposes the group of the selected resource for a new resource', () => {
    const { world } = createBareClusterRun();
    const [id = expect.fail()] = Object.values(world.entities.resource).flatMap((one) =>
      one.group === getGroupByName(world, 'Disk Group 1').id ? one.id : [],
    );
    expect(buildFileMenu(world, { kind: 'resource', id }, createCommandQuery(world))[0]).toMatchObject({
      items: expect.arrayContaining([
        expect.objectContaining({ action: { kind: 'newResource', group: 'Disk Group 1' } }),
      ]),
    });
  });
});

describe('confirmation prompt', () => {
  const { world } = createBareClusterRun();

  it('lists the dependent resources that will also go offline (R-23)', () => {
    const address = getResourceByName(world, 'Cluster IP Address');
    expect(listTransitiveDependents(world, address).map((row) => row.name)).toEqual(['Cluster Name']);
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
    const item = menu(world, { kind: 'resource', id: getResourceByName(world, 'Disk S:').id }).find(
      (each) => each.kind === 'action' && each.id === 'takeOffline',
    );
    expect(
      item?.kind === 'action' && item.action.kind === 'command' ? item.action.question : 'missing',
    ).toBeNull();
  });
});

describe('dragging and renaming', () => {
  const { world } = createBareClusterRun();
  const group: ClusterObject = { kind: 'group', id: getGroupByName(world, 'Disk Group 1').id };

  it('moves a group that is dropped on a node', () => {
    const node: ClusterObject = { kind: 'node', id: getNodeByName(world, 'NODE2').id };
    expect(getDropAction(world, group, node)?.command).toEqual({
      type: 'moveGroup',
      group: 'Disk Group 1',
      to: 'NODE2',
    });
    expect(getDropAction(world, group, { kind: 'groups' })).toBeNull();
    expect(getDropAction(world, node, node)).toBeNull();
  });

  it('prompts to change the group of a resource that is dropped on another group', () => {
    const disk = getResourceByName(world, 'Disk S:');
    const target: ClusterObject = { kind: 'group', id: getGroupByName(world, 'Cluster Group').id };
    const dropped = getDropAction(world, { kind: 'resource', id: disk.id }, target);
    expect(dropped?.command).toEqual({
      type: 'changeResourceGroup',
      resource: 'Disk S:',
      group: 'Cluster Group',
    });
    expect(dropped?.question?.key).toBe('changeGroup');
  });

  it('allows renaming a group but not a node', () => {
    expect(buildRenameCommand(world, group, 'EVS1')).toEqual({
      type: 'renameGroup',
      group: 'Disk Group 1',
      name: 'EVS1',
    });
    expect(buildRenameCommand(world, { kind: 'node', id: getNodeByName(world, 'NODE1').id }, 'X')).toBeNull();
  });
});
