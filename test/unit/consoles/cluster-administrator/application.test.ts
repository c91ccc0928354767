import { describe, expect, it } from 'vitest';
import type { World } from '#domain';
import {
  type ApplicationWizardFields,
  type ApplicationWizardPageId,
  getSelectedGroupDraft,
  getVirtualServerResourceNames,
  initialApplicationWizardState,
  listApplicationDependencyOptions,
  listApplicationWizardPages,
  patchSelectedGroupDraft,
  withMatchingNetwork,
} from '../../../../src/consoles/cluster-administrator/model/application.ts';
import {
  applicationWizardSpec,
  buildConfigureApplicationCommand,
} from '../../../../src/consoles/cluster-administrator/model/application-spec.ts';
import {
  buildContextMenu,
  type MenuItemModel,
} from '../../../../src/consoles/cluster-administrator/model/menu.ts';
import { validateWizardPage } from '../../../../src/consoles/shared/wizard-machine.ts';
import { createBareClusterRun, createCommandQuery, getGroupByName } from './cluster-fixtures.ts';

const { world } = createBareClusterRun();
const initialFields = initialApplicationWizardState(world, '').fields;
const named = (name: string, fields = initialFields) => ({
  ...fields,
  ...patchSelectedGroupDraft(fields, { name }),
});
/** Valid input for creating a virtual server with a Generic Service resource. */
const filled: ApplicationWizardFields = {
  ...named('PRINT'),
  ...withMatchingNetwork(world, { address: '10.1.0.40' }),
  networkName: 'PRINT',
  application: {
    ...initialFields.application,
    resource: 'Spooler',
    resourceType: 'Generic Service',
    parameters: { serviceName: 'Spooler' },
  },
};

const rejectionOn = (
  page: ApplicationWizardPageId,
  fields: Partial<ApplicationWizardFields>,
  at: World = world,
) =>
  validateWizardPage(
    applicationWizardSpec,
    { page, fields: { ...filled, ...fields } },
    'completing',
    createCommandQuery(at),
  )?.reason ?? null;

describe('Cluster Application wizard (U-25)', () => {
  it('shows the pages that the selected options require', () => {
    const head = ['welcome', 'server'];
    const server = ['resourceGroup', 'groupName', 'access', 'advanced'];
    const resource = ['type', 'resourceName', 'dependencies'];
    expect(listApplicationWizardPages(filled)).toEqual([
      ...head,
      ...server,
      'application',
      ...resource,
      'parameters',
      'registryReplication',
      'completing',
    ]);
    expect(listApplicationWizardPages({ ...filled, wantsApplication: false, server: 'existing' })).toEqual([
      ...head,
      'application',
      'completing',
    ]);
    const typed = (resourceType: ApplicationWizardFields['application']['resourceType']) =>
      listApplicationWizardPages({ ...filled, application: { ...filled.application, resourceType } });
    expect(typed('Physical Disk').slice(-2)).toEqual(['parameters', 'completing']);
    expect(typed('Microsoft Exchange System Attendant').slice(-4)).toEqual([
      'adminGroup',
      'routingGroup',
      'dataDirectory',
      'completing',
    ]);
  });

  it('accepts a valid page even if later pages are empty', () => {
    for (const page of listApplicationWizardPages(filled))
      expect([page, rejectionOn(page, {})]).toEqual([page, null]);
    for (const page of ['welcome', 'server', 'resourceGroup'] as const)
      expect(
        validateWizardPage(
          applicationWizardSpec,
          { page, fields: initialFields },
          'completing',
          createCommandQuery(world),
        ),
      ).toBeNull();
    const early = { ...named('PRINT'), networkName: '', address: '' };
    expect(rejectionOn('groupName', early)).toBeNull();
  });

  it.each<readonly [ApplicationWizardPageId, string, Partial<ApplicationWizardFields>]>([
    ['server', 'name.empty', { server: 'existing', existingServer: '' }],
    ['server', 'group.notVirtualServer', { server: 'existing', existingServer: 'Disk Group 1' }],
    ['resourceGroup', 'name.empty', { groupChoice: 'existing', existingGroup: '' }],
    ['resourceGroup', 'group.unknown', { groupChoice: 'existing', existingGroup: 'Gone' }],
    ['groupName', 'name.empty', named('')],
    ['groupName', 'name.taken', named('cluster group')],
    ['groupName', 'name.invalidCharacters', named('A"')],
    ['groupName', 'name.tooLong', named('x'.repeat(256))],
    ['access', 'name.empty', { networkName: '' }],
    ['access', 'name.taken', { networkName: 'mailclus' }],
    ['access', 'name.tooLong', { networkName: 'MORE-THAN-FIFTEEN' }],
    ['access', 'name.invalidCharacters', { networkName: 'A B' }],
    ['access', 'address.invalid', { address: '' }],
    ['access', 'address.invalid', { address: '10.1..' }],
    ['access', 'address.taken', { address: '10.1.0.20' }],
    ['access', 'address.wrongSubnet', { address: '10.9.0.1' }],
    ['advanced', 'mask.invalid', { mask: '255.0.255.0' }],
    ['advanced', 'parameter.missing', { network: '' }],
    ['advanced', 'name.empty', { ip: { ...initialFields.ip, resource: ' ' } }],
    ['advanced', 'name.taken', { name: { ...initialFields.name, resource: 'Cluster Name' } }],
    ['advanced', 'number.outOfRange', { ...patchSelectedGroupDraft(filled, { failoverPeriodHours: 2000 }) }],
    [
      'application',
      'application.nothingToDo',
      { server: 'existing', existingServer: 'Cluster Group', wantsApplication: false },
    ],
    ['parameters', 'parameter.missing', { application: { ...filled.application, parameters: {} } }],
    [
      'registryReplication',
      'registry.keyInvalid',
      { application: { ...filled.application, checkpoints: ['\\'] } },
    ],
    ['resourceName', 'name.empty', { application: { ...filled.application, resource: '' } }],
    [
      'resourceName',
      'name.taken',
      { application: { ...filled.application, resource: 'PRINT Network Name' } },
    ],
    [
      'dependencies',
      'resource.dependencyMissing',
      { application: { ...filled.application, resourceType: 'MSMQ' } },
    ],
    [
      'type',
      'exchange.automaticType',
      {
        application: {
          ...filled.application,
          resource: '',
          resourceType: 'Microsoft Exchange Routing Service',
        },
      },
    ],
  ])('stops on %s: %s', (page, reason, fields) => {
    const pages = listApplicationWizardPages({ ...filled, ...fields });
    expect(rejectionOn(page, fields)).toBe(reason);
    const before = pages[pages.indexOf(page) - 1] ?? 'welcome';
    expect(rejectionOn(before, fields)).toBeNull();
  });

  it('requires a name for the Network Name resource, only on the page that can correct it', () => {
    const fields = { name: { ...initialFields.name, resource: ' ' } };
    expect(rejectionOn('advanced', fields)).toBe('name.empty');
    expect(rejectionOn('access', fields)).toBeNull();
  });

  it("retains each group's settings when the selected group changes", () => {
    const typed = {
      ...initialFields,
      ...patchSelectedGroupDraft(initialFields, { name: 'PRINT', failoverThreshold: 2 }),
    };
    const other = { ...typed, groupChoice: 'existing', existingGroup: 'Disk Group 1' } as const;
    expect(getSelectedGroupDraft(other)).toMatchObject({ name: 'Disk Group 1', failoverThreshold: 10 });
    const renamed = { ...other, ...patchSelectedGroupDraft(other, { name: 'POST' }) };
    expect(getSelectedGroupDraft({ ...renamed, groupChoice: 'new' })).toMatchObject({
      name: 'PRINT',
      failoverThreshold: 2,
    });
    expect(getSelectedGroupDraft(renamed).name).toBe('POST');
  });

  it('derives default resource names from the group and offers the resources as dependencies (R-21)', () => {
    expect(getVirtualServerResourceNames(filled)).toEqual({
      ip: 'PRINT IP Address',
      name: 'PRINT Network Name',
    });
    const own = { ...filled, ip: { ...filled.ip, resource: 'IP (PRINT)' } };
    expect(getVirtualServerResourceNames(own).ip).toBe('IP (PRINT)');
    expect(listApplicationDependencyOptions(world, own)).toEqual(['IP (PRINT)', 'PRINT Network Name']);
    const used = { ...named('PRINT', { ...filled, groupChoice: 'existing', existingGroup: 'Disk Group 1' }) };
    expect(listApplicationDependencyOptions(world, used)).toEqual([
      'Disk S:',
      'PRINT IP Address',
      'PRINT Network Name',
    ]);
    const existing = { ...filled, server: 'existing', existingServer: 'Cluster Group' } as const;
    expect(listApplicationDependencyOptions(world, existing)).toContain('Cluster Name');
  });

  it('selects the network from the address, and the subnet mask from the network', () => {
    expect(withMatchingNetwork(world, { address: '10.1.0.40' })).toEqual({
      address: '10.1.0.40',
      network: 'Public',
      mask: '255.255.0.0',
    });
    expect(withMatchingNetwork(world, { address: '10.1.' })).toEqual({ address: '10.1.' });
    expect(withMatchingNetwork(world, { network: 'Private' })).toEqual({
      network: 'Private',
      mask: '255.255.255.0',
    });
    expect(withMatchingNetwork(world, { enableNetbios: false })).toEqual({ enableNetbios: false });
  });

  it('builds a single command that includes only the changed group settings', () => {
    const changed = {
      ...filled,
      ...patchSelectedGroupDraft(filled, { failback: { kind: 'immediate' }, preferredOwners: ['NODE1'] }),
    };
    expect(buildConfigureApplicationCommand(filled).virtualServer?.policy).toEqual({});
    const command = buildConfigureApplicationCommand(changed);
    expect(command.virtualServer?.policy).toEqual({
      failback: { kind: 'immediate' },
      preferredOwners: ['NODE1'],
    });
    const run = createBareClusterRun();
    run.do(command);
    expect(getGroupByName(run.world, 'PRINT')).toMatchObject({
      failback: { kind: 'immediate' },
      failoverThreshold: 10,
    });
  });

  it('preselects an existing virtual server or group when opened from its menu (U-8 to U-10)', () => {
    expect(initialApplicationWizardState(world, 'Cluster Group').fields).toMatchObject({
      server: 'existing',
      existingServer: 'Cluster Group',
      groupChoice: 'new',
    });
    expect(initialApplicationWizardState(world, 'Disk Group 1').fields).toMatchObject({
      server: 'new',
      existingServer: 'Cluster Group',
      groupChoice: 'existing',
      existingGroup: 'Disk Group 1',
    });
    const group = (items: readonly MenuItemModel[]) =>
      items.flatMap((item) =>
        item.kind === 'action' && item.action.kind === 'configureApplication' ? [item.action.group] : [],
      );
    const menu = (object: Parameters<typeof buildContextMenu>[1]) =>
      group(buildContextMenu(world, object, createCommandQuery(world)));
    expect(menu({ kind: 'cluster' })).toEqual(['']);
    expect(menu({ kind: 'groups' })).toEqual(['']);
    expect(menu({ kind: 'group', id: getGroupByName(world, 'Disk Group 1').id })).toEqual(['Disk Group 1']);
    expect(menu({ kind: 'resources' })).toEqual([]);
  });
});
