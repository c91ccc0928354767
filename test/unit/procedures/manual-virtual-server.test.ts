import { describe, expect, it } from 'vitest';
import {
  findGroupByName,
  findResourceByName,
  groupState,
  listGroupResources,
  listScoredEvss,
  resourceState,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  initialGroupWizardState,
  newGroupWizardSpec,
} from '../../../src/consoles/cluster-administrator/model/new-group.ts';
import {
  initialResourceWizardState,
  type NewResourceFields,
  type NewResourcePageId,
  newResourceWizardSpec,
  withDerivedResourceFields,
} from '../../../src/consoles/cluster-administrator/model/new-resource.ts';
import { createRunAfterExchangeSetup } from '../../support/after-exchange-setup.ts';
import type { EngineHarness } from '../../support/engine-harness.ts';
import { WizardDriver } from '../../support/wizard-driver.ts';

const bothNodes = ['NODE1', 'NODE2'];

const enter =
  (values: NewResourceFields['parameters']) =>
  ({ parameters }: NewResourceFields) => ({ parameters: { ...parameters, ...values } });

/** Runs New ▸ Resource for EVS1 through the Dependencies page, which lists only resources in that group. */
function startResourceWizard(
  run: EngineHarness,
  resourceType: NewResourceFields['resourceType'],
  resource: string,
  dependsOn: readonly string[],
): WizardDriver<NewResourceFields, NewResourcePageId> {
  const { fields } = initialResourceWizardState(run.world, 'EVS1');
  const wizard = new WizardDriver<NewResourceFields, NewResourcePageId>(run, newResourceWizardSpec, fields);
  expect(wizard.fields.group).toBe('EVS1');
  wizard.next('resource', () => ({ resource, description: `${resourceType} of EVS1`, resourceType }));
  wizard.next('owners', () => ({ possibleOwners: bothNodes }));
  wizard.next('dependencies', (fields) => withDerivedResourceFields(run.world, fields, { dependsOn }));
  return wizard;
}

/**
 * Deletes the resource that the cluster wizard created for the data disk, so that it can be added manually
 * (E-28).
 */
function deleteDiskResource(run: EngineHarness): void {
  run.do({ type: 'offlineGroup', group: 'Disk Group 1' });
  run.wait(minutes(1));
  run.do({ type: 'deleteResource', resource: 'Disk S:' });
}

describe('creating an Exchange Virtual Server manually (E-25 to E-31)', () => {
  it('uses New Group, then New Resource for the IP address, network name, disk and System Attendant', () => {
    const run = createRunAfterExchangeSetup();
    deleteDiskResource(run);
    const group = new WizardDriver(run, newGroupWizardSpec, initialGroupWizardState.fields);
    group.next('group', () => ({ group: 'EVS1', description: 'First virtual server' }));
    group.next('owners', () => ({ preferredOwners: bothNodes }));
    group.finish();
    const createdGroup = findGroupByName(run.world, 'EVS1');
    expect(createdGroup && groupState(run.world, createdGroup)).toBe('Offline'); // G-9

    const address = startResourceWizard(run, 'IP Address', 'EVS1 IP Address', []);
    address.next('parameters', enter({ address: '10.1.0.21', mask: '255.255.0.0', network: 'Public' }));
    address.finish();
    const name = startResourceWizard(run, 'Network Name', 'EVS1 Network Name', ['EVS1 IP Address']);
    name.next('parameters', enter({ networkName: 'EVS1' }));
    name.finish();
    const disk = startResourceWizard(run, 'Physical Disk', 'EVS1 Disk', []);
    disk.next('parameters', enter({ disk: 'S' }));
    disk.finish();
    run.do({ type: 'onlineGroup', group: 'EVS1' }); // E-29
    run.wait(minutes(1));
    for (const each of ['EVS1 IP Address', 'EVS1 Network Name', 'EVS1 Disk']) {
      const row = findResourceByName(run.world, each);
      expect(row && resourceState(run.world, row.id)).toBe('Online');
    }

    const attendant = startResourceWizard(
      run,
      'Microsoft Exchange System Attendant',
      'EVS1 System Attendant',
      ['EVS1 Network Name', 'EVS1 Disk'],
    );
    attendant.next('adminGroup');
    attendant.next('routingGroup');
    attendant.next('dataDirectory', enter({ dataDirectory: 'S:\\Exchsrvr' }));
    attendant.next('summary');
    attendant.finish();
    expect(
      createdGroup && listGroupResources(run.world, createdGroup).map((row) => row.resourceType),
    ).toContain('Microsoft Exchange Information Store');
    run.do({ type: 'onlineGroup', group: 'EVS1' }); // E-31
    expect(run.waitUntil((world) => listScoredEvss(world).length === 1, minutes(5))).toBeGreaterThan(0);
  });
});
