import { describe, expect, it } from 'vitest';
import {
  findGroupByName,
  findResourceByName,
  groupState,
  listScoredEvss,
  resourceState,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  type ApplicationWizardFields,
  type ApplicationWizardPageId,
  initialApplicationWizardState,
  patchSelectedGroupDraft,
  withMatchingNetwork,
} from '../../../src/consoles/cluster-administrator/model/application.ts';
import { applicationWizardSpec } from '../../../src/consoles/cluster-administrator/model/application-spec.ts';
import { buildContextMenu } from '../../../src/consoles/cluster-administrator/model/menu.ts';
import {
  initialResourceWizardState,
  type NewResourceFields,
  type NewResourcePageId,
  newResourceWizardSpec,
  withDerivedResourceFields,
} from '../../../src/consoles/cluster-administrator/model/new-resource.ts';
import {
  createResourceDraft,
  type ResourceDraft,
  resourceDraftToCommands,
} from '../../../src/consoles/cluster-administrator/model/resource-draft.ts';
import { validateWizardPage } from '../../../src/consoles/shared/wizard-machine.ts';
import { createRunAfterExchangeSetup } from '../../support/after-exchange-setup.ts';
import type { EngineHarness } from '../../support/engine-harness.ts';
import { WizardDriver } from '../../support/wizard-driver.ts';
import { createCommandQuery } from '../consoles/cluster-administrator/cluster-fixtures.ts';

const stateOf = ({ world }: EngineHarness, name: string) => {
  const row = findResourceByName(world, name);
  return row === undefined ? undefined : resourceState(world, row.id);
};

/** Edits a resource's property sheet and clicks OK. */
function setProperties(
  run: EngineHarness,
  name: string,
  change: (draft: ResourceDraft) => Partial<ResourceDraft>,
): void {
  const row = findResourceByName(run.world, name);
  if (row === undefined) throw new Error(`There is no ${name}.`);
  const draft = createResourceDraft(run.world, row);
  for (const command of resourceDraftToCommands(run.world, row, { ...draft, ...change(draft) }))
    run.do(command);
}

describe('configuring Exchange 2003 with the Cluster Application Wizard', () => {
  it('produces a working virtual server by following the 22-step procedure', () => {
    const run = createRunAfterExchangeSetup();
    // Steps 1 to 3: open Cluster Administrator, select the cluster and click File ▸ Configure Application
    // (U-8).
    const item = buildContextMenu(run.world, { kind: 'cluster' }, createCommandQuery(run.world)).find(
      (each) => each.kind === 'action' && each.id === 'configureApplication',
    );
    expect(item).toMatchObject({
      result: { ok: true },
      action: { kind: 'configureApplication', group: '' },
    });
    // Steps 4 and 5: pass the Welcome page.
    const wizard = new WizardDriver<ApplicationWizardFields, ApplicationWizardPageId>(
      run,
      applicationWizardSpec,
      initialApplicationWizardState(run.world, '').fields,
    );
    wizard.next('welcome');
    wizard.next('server', () => ({ server: 'new' })); // Step 6
    wizard.next('resourceGroup', () => ({ groupChoice: 'new' })); // Step 7: create a group, not a resource
    wizard.next('groupName', (fields) =>
      patchSelectedGroupDraft(fields, { name: 'EVS1', description: 'Mail' }),
    ); // Steps 8 and 9
    // Step 10: the page requires both a network name and an IP address (U-25).
    wizard.next('access', () => ({
      networkName: 'EVS1',
      ...withMatchingNetwork(run.world, { address: '10.1.0.21' }),
    }));
    wizard.next('advanced', (fields) =>
      patchSelectedGroupDraft(fields, { preferredOwners: ['NODE1', 'NODE2'] }),
    ); // Step 11
    wizard.next('application', () => ({ wantsApplication: false })); // Step 12
    wizard.next('completing');
    wizard.finish();

    // Step 13: possible owners are set separately for each resource.
    for (const name of ['EVS1 IP Address', 'EVS1 Network Name'])
      setProperties(run, name, () => ({ possibleOwners: ['NODE2', 'NODE1'] }));
    // Steps 14 and 15: the wizard created the Network Name, so only its properties need to be set (E-27).
    expect(tryDuplicateNetworkName(run)).toBe('name.taken');
    setProperties(run, 'EVS1 Network Name', ({ parameters, dependsOn }) => {
      expect(dependsOn).toEqual(['EVS1 IP Address']);
      return { parameters: { ...parameters, requireDns: true, requireKerberos: true } };
    });
    run.do({ type: 'onlineGroup', group: 'EVS1' }); // Step 16
    run.wait(minutes(1));
    expect(stateOf(run, 'EVS1 Network Name')).toBe('Online');
    run.do({ type: 'changeResourceGroup', resource: 'Disk S:', group: 'EVS1' }); // Step 17 (E-28)
    expect(stateOf(run, 'Disk S:')).toBe('Online');
    createAttendant(run); // Steps 18 to 22
    run.do({ type: 'onlineGroup', group: 'EVS1' }); // E-31
    run.waitUntil((world) => listScoredEvss(world).length === 1, minutes(5));
    run.wait(minutes(1));
    const group = findGroupByName(run.world, 'EVS1');
    expect(group && groupState(run.world, group)).toBe('Online');
  });
});

/** Tries to duplicate the Network Name that the wizard created and returns the rejection reason. */
function tryDuplicateNetworkName(run: EngineHarness): string | undefined {
  const fields: NewResourceFields = {
    ...initialResourceWizardState(run.world, 'EVS1').fields,
    resource: 'EVS1 Name again',
    resourceType: 'Network Name',
    dependsOn: ['EVS1 IP Address'],
    parameters: { networkName: 'EVS1' },
  };
  const state = { page: 'parameters', fields } as const;
  return validateWizardPage(newResourceWizardSpec, state, 'parameters', createCommandQuery(run.world))
    ?.reason;
}

/** Creates the System Attendant with New ▸ Resource (U-26). */
function createAttendant(run: EngineHarness): void {
  const wizard = new WizardDriver<NewResourceFields, NewResourcePageId>(
    run,
    newResourceWizardSpec,
    initialResourceWizardState(run.world, 'EVS1').fields,
  );
  wizard.next('resource', () => ({
    resource: 'EVS1 System Attendant',
    resourceType: 'Microsoft Exchange System Attendant',
  }));
  wizard.next('owners');
  const dependsOn = ['EVS1 Network Name', 'Disk S:'];
  wizard.next('dependencies', (fields) => withDerivedResourceFields(run.world, fields, { dependsOn }));
  wizard.next('adminGroup', ({ parameters }) => ({
    parameters: { ...parameters, administrativeGroup: 'First Administrative Group' },
  }));
  wizard.next('routingGroup', ({ parameters }) => ({
    parameters: { ...parameters, routingGroup: 'First Routing Group' },
  }));
  expect(wizard.fields.parameters.dataDirectory).toBe('S:\\Exchsrvr');
  wizard.next('dataDirectory');
  wizard.next('summary');
  wizard.finish();
}
