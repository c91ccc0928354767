import type { Command, World, WorldSetup } from '#domain';
import { findResourceByName, isDeviceOn, listScoredEvss, resourceState } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { EngineHarness } from './engine-harness.ts';
import { twoNodeRoom } from './worlds.ts';

/** The command that creates the Cluster service account. */
export const createServiceAccount = {
  type: 'createUser',
  name: 'clussvc',
  displayName: 'Cluster Service',
  password: 'Str0ng!pass',
  passwordNeverExpires: true,
  mustChangePassword: false,
} as const satisfies Command;

const connection = (node: string, adapter: string, name: string, address: string): Command => ({
  type: 'configureConnection',
  node,
  adapter,
  name,
  address,
  mask: adapter === 'nic1' ? '255.255.0.0' : '255.255.255.0',
  gateway: adapter === 'nic1' ? '10.1.0.1' : '',
  dns: adapter === 'nic1' ? ['10.1.0.10'] : [],
  registerInDns: adapter === 'nic1',
  netbios: adapter === 'nic1',
});

const cable = (
  cableKind: 'lan' | 'crossover' | 'fc' | 'power',
  from: `${string}/${string}`,
  to: `${string}/${string}`,
): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});

export const resourceDefaults = { description: '', separateMonitor: false, possibleOwners: [] };

/** The commands that cable the two-node room, with two power feeds for each node and the array. */
export const wiringCommands: readonly Command[] = [
  ...['NODE1', 'NODE2', 'ARRAY1'].flatMap((device, index) => [
    cable('power', `${device}/psu1`, `PDU-A/out${index + 3}`),
    cable('power', `${device}/psu2`, `UPS-A/out${index + 3}`),
  ]),
  cable('lan', 'NODE1/nic1', 'LAN-SW1/5'),
  cable('lan', 'NODE2/nic1', 'LAN-SW1/6'),
  cable('crossover', 'NODE1/nic2', 'NODE2/nic2'),
  cable('fc', 'NODE1/hba1', 'ARRAY1/a0'),
  cable('fc', 'NODE2/hba1', 'ARRAY1/b0'),
];

/** Turns on the array and both nodes if they are off. */
export function powerOnDevices(run: EngineHarness): void {
  for (const device of ['ARRAY1', 'NODE1', 'NODE2'] as const) {
    if (!isDeviceOn(run.world, `dev:${device}`)) run.do({ type: 'pressPowerButton', device });
  }
  run.wait(minutes(3));
}

/** Configures IP addresses, formats the shared disks and creates the service account. */
export function prepareWindows(run: EngineHarness): void {
  run.do(connection('NODE1', 'nic1', 'Public', '10.1.0.11'));
  run.do(connection('NODE2', 'nic1', 'Public', '10.1.0.12'));
  run.do(connection('NODE1', 'nic2', 'Private', '10.10.10.11'));
  run.do(connection('NODE2', 'nic2', 'Private', '10.10.10.12'));
  for (const [disk, letter, label] of [
    [1, 'Q', 'Quorum'],
    [2, 'S', 'Data'],
  ] as const) {
    run.do({ type: 'initialiseDisk', node: 'NODE1', disk });
    run.do({ type: 'formatVolume', node: 'NODE1', disk, fileSystem: 'NTFS', label, letter });
    run.wait(minutes(1));
  }
  run.do(createServiceAccount);
}

/** Creates the cluster on NODE1 and adds NODE2. */
export function buildCluster(run: EngineHarness): void {
  run.do({
    type: 'createCluster',
    node: 'NODE1',
    cluster: 'MAILCLUS',
    domain: 'corp.example',
    address: '10.1.0.20',
    account: 'clussvc',
    password: 'Str0ng!pass',
    quorumDisk: 'Q',
  });
  run.wait(minutes(5));
  run.do({ type: 'addNode', node: 'NODE2', password: 'Str0ng!pass' });
  run.wait(minutes(5));
}

const online = (resource: string) => (world: World) => {
  const row = findResourceByName(world, resource);
  return row !== undefined && resourceState(world, row.id) === 'Online';
};

/** Creates the MSDTC resource in the Cluster Group and leaves it offline. */
export function createMsdtc(run: EngineHarness): void {
  run.do({
    type: 'createResource',
    resource: 'MSDTC',
    resourceType: 'Distributed Transaction Coordinator',
    group: 'Cluster Group',
    dependsOn: ['Cluster Name', 'Disk Q:'],
    parameters: {},
    ...resourceDefaults,
  });
}

/** Brings MSDTC online and installs Exchange on both nodes. */
export function installExchange(run: EngineHarness): void {
  createMsdtc(run);
  run.do({ type: 'onlineResource', resource: 'MSDTC' });
  run.waitUntil(online('MSDTC'), minutes(2));
  for (const node of ['NODE1', 'NODE2']) {
    run.do({
      type: 'installExchange',
      node,
      components: ['messaging', 'systemManagement'],
      path: 'C:\\Program Files\\Exchsrvr',
    });
    run.wait(minutes(20));
  }
}

/** Creates EVS1 from a new group and four resources (E-25 to E-31). */
export function buildEvs(run: EngineHarness, nameParameters: { requireKerberos?: boolean } = {}): void {
  run.do({ type: 'createGroup', group: 'EVS1', description: 'Mail', preferredOwners: [] });
  run.do({ type: 'changeResourceGroup', resource: 'Disk S:', group: 'EVS1' });
  run.do({
    type: 'createResource',
    resource: 'IP (EVS1)',
    resourceType: 'IP Address',
    group: 'EVS1',
    dependsOn: [],
    parameters: { address: '10.1.0.21', mask: '255.255.0.0', network: 'Public', enableNetbios: true },
    ...resourceDefaults,
  });
  run.do({
    type: 'createResource',
    resource: 'Name (EVS1)',
    resourceType: 'Network Name',
    group: 'EVS1',
    dependsOn: ['IP (EVS1)'],
    parameters: { networkName: 'EVS1', ...nameParameters },
    ...resourceDefaults,
  });
  run.do({ type: 'onlineGroup', group: 'EVS1' });
  run.waitUntil(online('Name (EVS1)'), minutes(2));
  run.do({
    type: 'createResource',
    resource: 'SA (EVS1)',
    resourceType: 'Microsoft Exchange System Attendant',
    group: 'EVS1',
    dependsOn: ['Name (EVS1)', 'Disk S:'],
    parameters: {
      administrativeGroup: 'First Administrative Group',
      routingGroup: 'First Routing Group',
      dataDirectory: 'S:\\Exchsrvr',
    },
    ...resourceDefaults,
  });
  run.do({ type: 'onlineGroup', group: 'EVS1' });
  run.waitUntil((world) => listScoredEvss(world).length === 1, minutes(5));
  run.wait(minutes(1));
}

/** Builds the Exchange cluster from `setup` and waits for users to connect. */
export function buildExchangeCluster(setup: WorldSetup, seed = 1): EngineHarness {
  const run = new EngineHarness({ ...setup, deadlineMs: hours(1_000) }, seed);
  for (const command of wiringCommands) run.try(command);
  powerOnDevices(run);
  prepareWindows(run);
  buildCluster(run);
  installExchange(run);
  buildEvs(run);
  return run;
}

const builtWorlds = new Map<number, World>();

/** Starts a run with both nodes up and EVS1 serving 500 users on NODE1. The world is cached by seed. */
export function createClusterRun(seed = 1): EngineHarness {
  const world = builtWorlds.get(seed) ?? buildExchangeCluster(twoNodeRoom(), seed).world;
  builtWorlds.set(seed, world);
  const run = new EngineHarness(twoNodeRoom(), seed);
  run.world = world;
  return run;
}
