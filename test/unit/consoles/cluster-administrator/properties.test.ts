import { describe, expect, it } from 'vitest';
import { findNetworkByName, findResourceTypeByName } from '#domain/selectors';
import {
  createGroupDraft,
  groupDraftToCommands,
} from '../../../../src/consoles/cluster-administrator/model/group-draft.ts';
import {
  createNetworkDraft,
  networkDraftToCommands,
} from '../../../../src/consoles/cluster-administrator/model/network-draft.ts';
import {
  createResourceDraft,
  resourceDraftToCommands,
  upsertRegistryKey,
} from '../../../../src/consoles/cluster-administrator/model/resource-draft.ts';
import {
  createResourceTypeDraft,
  resourceTypeDraftToCommands,
} from '../../../../src/consoles/cluster-administrator/model/resource-type-draft.ts';
import { createBareClusterRun, getGroupByName, getResourceByName } from './cluster-fixtures.ts';

describe('property sheets', () => {
  const run = createBareClusterRun();
  const group = getGroupByName(run.world, 'Disk Group 1');
  const resource = getResourceByName(run.world, 'Disk S:');

  it('send no commands if nothing changed', () => {
    expect(groupDraftToCommands(run.world, group, createGroupDraft(run.world, group))).toEqual([]);
    expect(resourceDraftToCommands(run.world, resource, createResourceDraft(run.world, resource))).toEqual(
      [],
    );
  });

  it('send only changed properties, and rename last', () => {
    const draft = { ...createGroupDraft(run.world, group), name: 'EVS1', failoverThreshold: 3 };
    expect(groupDraftToCommands(run.world, group, draft)).toEqual([
      { type: 'setGroupProperties', group: 'Disk Group 1', failoverThreshold: 3 },
      { type: 'renameGroup', group: 'Disk Group 1', name: 'EVS1' },
    ]);
  });

  it('use seconds wherever the real console does', () => {
    const draft = createResourceDraft(run.world, resource);
    expect([draft.restartThreshold, draft.restartPeriodS, draft.pendingTimeoutS]).toEqual([3, 900, 180]);
    const changed = { ...draft, pendingTimeoutS: 60, restartAction: 'restart' as const };
    expect(resourceDraftToCommands(run.world, resource, changed)).toEqual([
      {
        type: 'setResourceProperties',
        resource: 'Disk S:',
        restartAction: 'restart',
        pendingTimeoutMs: 60_000,
      },
    ]);
  });

  it('send one command for each added or removed root registry key (R-59)', () => {
    const key = 'Software\\Vendor\\App';
    const draft = createResourceDraft(run.world, resource);
    const one = { ...resource, checkpoints: [key] };
    const named = { resource: 'Disk S:' };
    expect(resourceDraftToCommands(run.world, resource, { ...draft, checkpoints: [key] })).toEqual([
      { type: 'addRegistryCheckpoint', ...named, key },
    ]);
    expect(
      resourceDraftToCommands(run.world, one, { ...draft, checkpoints: [key, 'Software\\Other'] }),
    ).toEqual([{ type: 'addRegistryCheckpoint', ...named, key: 'Software\\Other' }]);
    expect(resourceDraftToCommands(run.world, one, { ...draft, checkpoints: ['Software\\Other'] })).toEqual([
      { type: 'removeRegistryCheckpoint', ...named, key },
      { type: 'addRegistryCheckpoint', ...named, key: 'Software\\Other' },
    ]);
  });

  it('deduplicate root registry keys case-insensitively (R-59)', () => {
    const keys = ['Software\\A', 'Software\\B'];
    expect(upsertRegistryKey(keys, '', 'Software\\C')).toEqual([...keys, 'Software\\C']);
    expect(upsertRegistryKey(keys, '', 'software\\a')).toEqual(['Software\\B', 'software\\a']);
    expect(upsertRegistryKey(keys, 'Software\\A', 'Software\\C')).toEqual(['Software\\B', 'Software\\C']);
    expect(upsertRegistryKey(keys, 'Software\\A', '')).toEqual(keys);
    const draft = { ...createResourceDraft(run.world, resource), checkpoints: ['software\\a'] };
    expect(resourceDraftToCommands(run.world, { ...resource, checkpoints: ['Software\\A'] }, draft)).toEqual(
      [],
    );
  });

  it('send only the changed properties of a resource type (R-31, R-32)', () => {
    const type = findResourceTypeByName(run.world, 'Physical Disk');
    if (type === undefined) throw new Error('no such type');
    const draft = createResourceTypeDraft(type);
    expect(draft).toEqual({ description: '', looksAliveMs: 5_000, isAliveMs: 60_000 });
    expect(resourceTypeDraftToCommands(type, draft)).toEqual([]);
    expect(resourceTypeDraftToCommands(type, { ...draft, description: 'Disks', isAliveMs: 30_000 })).toEqual([
      {
        type: 'setResourceTypeProperties',
        resourceType: 'Physical Disk',
        description: 'Disks',
        isAliveMs: 30_000,
      },
    ]);
  });

  it("update a network's description (U-34)", () => {
    const before = findNetworkByName(run.world, 'Public');
    if (before === undefined) throw new Error('no such network');
    expect(networkDraftToCommands(before, createNetworkDraft(before))).toEqual([]);
    const commands = networkDraftToCommands(before, {
      ...createNetworkDraft(before),
      description: 'Mail users',
    });
    expect(commands).toEqual([
      { type: 'setNetworkProperties', network: 'Public', description: 'Mail users' },
    ]);
    for (const command of commands) run.do(command);
    const after = findNetworkByName(run.world, 'Public');
    expect(after).toEqual({ ...before, description: 'Mail users' });
  });

  it('produce commands that the engine applies', () => {
    const draft = {
      ...createGroupDraft(run.world, group),
      description: 'Mail',
      preferredOwners: ['NODE2', 'NODE1'],
    };
    for (const command of groupDraftToCommands(run.world, group, draft)) run.do(command);
    expect(createGroupDraft(run.world, getGroupByName(run.world, 'Disk Group 1'))).toEqual(draft);
  });
});
