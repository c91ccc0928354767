import { describe, expect, it } from 'vitest';
import {
  type Command,
  type CommandOf,
  type NewVirtualServerFields,
  validateCommand,
  type World,
} from '#domain';
import {
  findGroupByName,
  findResourceByName,
  isVirtualServer,
  listGroupResources,
  resourceState,
  rows,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { createRunAfterExchangeSetup } from '../../../support/after-exchange-setup.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const part = (resource: string) => ({ resource, description: '', possibleOwners: [] });
const newServer: NewVirtualServerFields = {
  existingGroup: '',
  description: 'Print',
  policy: {},
  ipAddress: {
    ...part('PRINT IP Address'),
    parameters: { address: '10.1.0.40', mask: '255.255.0.0', network: 'Public', enableNetbios: true },
  },
  networkName: { ...part('PRINT Network Name'), parameters: { networkName: 'PRINT' } },
};
const spooler = {
  resource: 'Spooler',
  description: 'Queues',
  resourceType: 'Generic Service',
  separateMonitor: true,
  possibleOwners: ['NODE2'],
  dependsOn: ['PRINT Network Name'],
  parameters: { serviceName: 'Spooler' },
} as const;

const wizard = (fields: Partial<CommandOf<'configureApplication'>> = {}): Command => ({
  type: 'configureApplication',
  group: 'PRINT',
  virtualServer: newServer,
  application: { ...spooler, possibleOwners: ['NODE2'], dependsOn: ['PRINT Network Name'] },
  ...fields,
});

/**
 * Describes the cluster by name. IDs depend on the command history, which differs when the wizard is used.
 */
function snapshotByName(world: World) {
  const node = (id: string) => rows(world, 'node').find((row) => row.id === id)?.name ?? '';
  const resource = (id: string) => rows(world, 'resource').find((row) => row.id === id)?.name ?? '';
  return rows(world, 'group').map(({ id: _id, owner, preferredOwners, ...group }) => ({
    ...group,
    owner: node(owner),
    preferredOwners: preferredOwners.map(node),
    resources: rows(world, 'resource')
      .filter((row) => world.entities.group[row.group]?.name === group.name)
      .map(({ id, group: _group, dependsOn, possibleOwners, ...row }) => ({
        ...row,
        state: resourceState(world, id),
        dependsOn: dependsOn.map(resource),
        possibleOwners: possibleOwners.map(node),
      })),
  }));
}

function runWith(commands: readonly Command[]): EngineHarness {
  const run = createRunAfterExchangeSetup();
  for (const command of commands) run.do(command);
  return run;
}

const address = {
  type: 'createResource',
  separateMonitor: false,
  dependsOn: [],
  ...newServer.ipAddress,
} as const;
const name = { type: 'createResource', separateMonitor: false, ...newServer.networkName } as const;
const individualCommands = (group: string): readonly Command[] => [
  { ...address, group, resourceType: 'IP Address', dependsOn: [] },
  { ...name, group, resourceType: 'Network Name', dependsOn: ['PRINT IP Address'] },
  {
    ...spooler,
    possibleOwners: ['NODE2'],
    dependsOn: ['PRINT Network Name'],
    type: 'createResource',
    group,
  },
];

describe('configureApplication (U-25, A-53)', () => {
  it('produces the same cluster as New Group and New Resource (E-25 to E-27)', () => {
    const manual = runWith([
      { type: 'createGroup', group: 'PRINT', description: 'Print', preferredOwners: ['NODE2', 'NODE1'] },
      {
        type: 'setGroupProperties',
        group: 'PRINT',
        failoverThreshold: 3,
        failback: { kind: 'window', from: 22, to: 4 },
      },
      ...individualCommands('PRINT'),
    ]);
    const policy = {
      preferredOwners: ['NODE2', 'NODE1'],
      failoverThreshold: 3,
      failback: { kind: 'window', from: 22, to: 4 },
    } as const;
    const viaWizard = runWith([
      wizard({
        virtualServer: { ...newServer, policy: { ...policy, preferredOwners: ['NODE2', 'NODE1'] } },
      }),
    ]);
    expect(snapshotByName(viaWizard.world)).toEqual(snapshotByName(manual.world));
    for (const run of [viaWizard, manual]) {
      run.do({ type: 'onlineGroup', group: 'PRINT' });
      run.wait(minutes(2));
    }
    expect(snapshotByName(viaWizard.world)).toEqual(snapshotByName(manual.world));
    const spoolerRow = findResourceByName(viaWizard.world, 'Spooler');
    expect(spoolerRow && resourceState(viaWizard.world, spoolerRow.id)).toBe('Online');
  });

  it('reuses and renames an existing group, keeping its disk (E-28)', () => {
    const manual = runWith([
      { type: 'renameGroup', group: 'Disk Group 1', name: 'PRINT' },
      { type: 'setGroupProperties', group: 'PRINT', description: 'Print', failoverPeriodHours: 2 },
      ...individualCommands('PRINT'),
    ]);
    const virtualServer = { ...newServer, existingGroup: 'disk group 1', policy: { failoverPeriodHours: 2 } };
    const viaWizard = runWith([wizard({ virtualServer })]);
    expect(snapshotByName(viaWizard.world)).toEqual(snapshotByName(manual.world));
    expect(findGroupByName(viaWizard.world, 'Disk Group 1')).toBeUndefined();
  });

  it('adds an application to a virtual server', () => {
    const run = runWith([wizard({ application: null })]);
    const group = findGroupByName(run.world, 'PRINT');
    expect(group && isVirtualServer(run.world, group)).toBe(true);
    run.do(wizard({ virtualServer: null }));
    expect(group && listGroupResources(run.world, group).map((row) => row.name)).toEqual([
      'PRINT IP Address',
      'PRINT Network Name',
      'Spooler',
    ]);
  });

  it('creates a complete Exchange Virtual Server once the name and disk are online (E-29, E-30)', () => {
    const run = runWith([
      wizard({ application: null, virtualServer: { ...newServer, existingGroup: 'Disk Group 1' } }),
    ]);
    const attendant = wizard({
      virtualServer: null,
      application: {
        ...part('PRINT System Attendant'),
        resourceType: 'Microsoft Exchange System Attendant',
        separateMonitor: false,
        dependsOn: ['PRINT Network Name', 'Disk S:'],
        parameters: {
          administrativeGroup: 'First Administrative Group',
          routingGroup: 'First Routing Group',
          dataDirectory: 'S:\\Exchsrvr',
        },
      },
    });
    expect(run.try(attendant)).toMatchObject({ reason: 'exchange.nameNotOnline' });
    run.do({ type: 'onlineGroup', group: 'PRINT' });
    run.wait(minutes(1));
    run.do(attendant);
    const types = rows(run.world, 'resource').map((row) => row.resourceType);
    expect(types).toContain('Microsoft Exchange Information Store');
  });

  const withIp = (parameters: object) =>
    wizard({
      virtualServer: {
        ...newServer,
        ipAddress: {
          ...newServer.ipAddress,
          parameters: { ...newServer.ipAddress.parameters, ...parameters },
        },
      },
    });
  const withName = (networkName: string) =>
    wizard({
      virtualServer: { ...newServer, networkName: { ...newServer.networkName, parameters: { networkName } } },
    });

  it.each<readonly [what: string, command: Command, reason: string, part: string | undefined]>([
    ['a duplicate group name', wizard({ group: 'Cluster Group' }), 'name.taken', 'group'],
    ['an empty group name', wizard({ group: ' ' }), 'name.empty', 'group'],
    [
      'an unknown group',
      wizard({ virtualServer: { ...newServer, existingGroup: 'Nobody' } }),
      'group.unknown',
      undefined,
    ],
    [
      'an unknown preferred owner',
      wizard({ virtualServer: { ...newServer, policy: { preferredOwners: ['NODE9'] } } }),
      'node.unknown',
      'group',
    ],
    [
      'a failover period that is too long (P-2)',
      wizard({ virtualServer: { ...newServer, policy: { failoverPeriodHours: 1194 } } }),
      'number.outOfRange',
      'policy',
    ],
    ['a duplicate address', withIp({ address: '10.1.0.20' }), 'address.taken', 'ipAddress'],
    ['an address in the wrong subnet', withIp({ address: '10.9.0.20' }), 'address.wrongSubnet', 'ipAddress'],
    ['an empty address', withIp({ address: '' }), 'parameter.missing', 'ipAddress'],
    ['an unknown network', withIp({ network: 'Nowhere' }), 'network.unknown', 'ipAddress'],
    ['a duplicate network name (V-17)', withName('NODE2'), 'name.taken', 'networkName'],
    ['a network name that is too long', withName('A-VERY-LONG-NAME'), 'name.tooLong', 'networkName'],
    [
      'an application with missing dependencies (R-55)',
      wizard({ application: { ...spooler, resourceType: 'MSMQ', possibleOwners: [], dependsOn: [] } }),
      'resource.dependencyMissing',
      'application',
    ],
    [
      'a group that is not a virtual server',
      wizard({ group: 'Disk Group 1', virtualServer: null }),
      'group.notVirtualServer',
      undefined,
    ],
    [
      'an empty request',
      wizard({ group: 'Cluster Group', virtualServer: null, application: null }),
      'application.nothingToDo',
      undefined,
    ],
  ])('rejects %s and changes nothing', (_what, command, reason, partOf) => {
    const run = createRunAfterExchangeSetup();
    const before = run.world.entities;
    const result = run.try(command);
    expect(result).toMatchObject({ ok: false, reason });
    expect(result.ok ? null : result.params['part']).toBe(partOf);
    expect(run.world.entities).toBe(before);
  });

  it('can be queried without side effects', () => {
    const { world } = createRunAfterExchangeSetup();
    const before = JSON.stringify(world);
    expect(validateCommand(world, wizard())).toEqual({ ok: true, warnings: [] });
    expect(JSON.stringify(world)).toBe(before);
  });
});
