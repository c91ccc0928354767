import { expect, test } from 'vitest';
import { migrateWorld } from '#domain';
import { rows } from '#domain/selectors';
import { installedServices, serviceCatalog } from '../../../../src/domain/records/service-catalog.ts';
import { isServiceInstalled, windowsServices } from '../../../../src/domain/windows/installed-services.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';

test('Generic Service resources and the Services console know the same services', () => {
  const { world } = createClusterRun();
  for (const node of rows(world, 'node')) {
    const names = installedServices(node).map((id) => serviceCatalog[id].name);
    expect(names.filter((name) => !isServiceInstalled(world, node, name))).toEqual([]);
    expect(names).toEqual(expect.arrayContaining(windowsServices.split(' ')));
    expect(isServiceInstalled(world, node, 'Stock')).toBe(false);
  }
});

test('the migration to version 11 installs the services of existing resources', () => {
  const run = createClusterRun();
  run.do({
    type: 'createResource',
    resource: 'Stock keeping',
    description: '',
    resourceType: 'Generic Service',
    group: 'EVS1',
    separateMonitor: false,
    possibleOwners: [],
    dependsOn: [],
    parameters: { serviceName: 'Stock' },
  });
  expect(migrateWorld({ ...run.world, simVersion: 10 }, 10)?.applicationServices).toEqual(['Stock']);
});
