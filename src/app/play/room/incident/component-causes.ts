import type { Selection } from '#cluster-view';
import type { CauseKind, DeviceKind, World } from '#domain';
import { findDeviceByName, findPart, type IncidentComponent, rows } from '#domain/selectors';
import { areaByCause } from './cause-areas.ts';

type Area = (typeof areaByCause)[CauseKind];

const inAreas = (...areas: readonly Area[]): readonly CauseKind[] =>
  (Object.keys(areaByCause) as CauseKind[]).filter((cause) => areas.includes(areaByCause[cause]));

const equipment = inAreas('hardware');
const switchCauses: readonly CauseKind[] = [...equipment, 'networkPartition', 'firewall', 'nlbNetwork'];
const storeCauses: readonly CauseKind[] = [...inAreas('databases'), 'diskFull', 'mailLoop'];
const diskCauses: readonly CauseKind[] = [
  ...inAreas('storage'),
  'databaseCorruption',
  'quorumLog',
  'falseAlarm',
];
const directoryCauses: readonly CauseKind[] = [...inAreas('directory', 'names'), 'clockSkew'];

/** A server can be a node, a front end, a backup server or a witness, so it can have most causes. */
const deviceCauses: Readonly<Record<DeviceKind, readonly CauseKind[]>> = {
  server: [
    ...inAreas('hardware', 'windows', 'exchange', 'quorum'),
    ...(['systemDiskFailure', 'driveLetter', 'lunMasking', 'networkPartition', 'adapterSettings'] as const),
    ...([
      'subnetMask',
      'firewall',
      'offloading',
      'dnsServerAddress',
      'servicePassword',
      'accountRights',
    ] as const),
    ...(['exchangeGroups', 'directoryAccess', 'clusterServiceStopped', 'nodePaused', 'nlbStopped'] as const),
    ...(['backupFailure', 'logFileMissing', 'falseAlarm'] as const),
  ],
  domainController: [...equipment, ...directoryCauses, 'witnessAccess', 'witnessLocation'],
  lanSwitch: switchCauses,
  hub: switchCauses,
  fcSwitch: [...equipment, 'lunMasking'],
  fcHub: equipment,
  storageArray: [...equipment, ...diskCauses],
  powerStrip: equipment,
  ups: equipment,
  powerFeed: equipment,
};

const resourceCauses: readonly (readonly [RegExp, readonly CauseKind[]])[] = [
  [/Physical Disk/, [...diskCauses, ...storeCauses, 'hardwareFailure', 'nodeVotes']],
  [/IP Address/, ['duplicateAddress', 'subnetMask', 'networkRole', 'gatewayFailure']],
  [/Network Name/, [...directoryCauses, 'duplicateAddress', 'heartbeatThreshold']],
  [/Witness|Majority/, [...inAreas('quorum', 'hardware'), 'accountRights', 'quorumLog']],
  [/Information Store/, [...storeCauses, ...inAreas('exchange')]],
  [/File Server/, ['serviceDisabled', 'accountRights', 'diskFull']],
  [/HTTP/, ['hostHeader', 'sslWithoutCertificate', 'serviceDisabled']],
  [/Exchange/, [...inAreas('exchange'), 'directoryAccess', 'exchangeGroups', 'falseAlarm']],
];
const anyResource: readonly CauseKind[] = [
  'possibleOwners',
  'restartPolicy',
  'takenOffline',
  'processFailure',
];

const listResourceCauses = (type: string): readonly CauseKind[] => [
  ...anyResource,
  ...resourceCauses.flatMap(([pattern, causes]) => (pattern.test(type) ? causes : [])),
];

const serviceCauses: Readonly<Record<string, readonly CauseKind[]>> = {
  'service-account': inAreas('directory'),
  'active-directory': directoryCauses,
  'dns-service': [...inAreas('names'), 'firewall', 'gatewayFailure'],
  router: [...inAreas('network'), 'nlbNetwork'],
};

const causesByKind: Readonly<
  Record<IncidentComponent['kind'], (world: World, name: string) => readonly CauseKind[] | undefined>
> = {
  device: (world, name) => deviceCauses[findDeviceByName(world, name)?.deviceKind ?? 'server'],
  network: () => [
    ...inAreas('network'),
    'cableUnplugged',
    'hardwareFailure',
    'heartbeatThreshold',
    'nlbNetwork',
  ],
  // A group has the causes of its resources. The core group also stands for the cluster's settings.
  group(world, name) {
    const group = rows(world, 'group').find((one) => one.name === name);
    const resources = rows(world, 'resource').filter((one) => one.group === group?.id);
    return (
      group && [
        ...anyResource,
        ...inAreas('quorum'),
        ...resources.flatMap(({ resourceType }) => listResourceCauses(resourceType)),
      ]
    );
  },
  resource(world, name) {
    const type = rows(world, 'resource').find((one) => one.name === name)?.resourceType;
    return type && listResourceCauses(type);
  },
  storageGroup: () => storeCauses,
  store: () => storeCauses,
  service: (_, name) => serviceCauses[name],
};

/**
 * Lists the causes that a component of this kind can have. It depends on nothing that happened in the run, so it
 * gives nothing away. Undefined if the component has been deleted.
 */
export const listComponentCauses = (world: World, { kind, name }: IncidentComponent) =>
  causesByKind[kind](world, name);

/** Returns the name under which a report lists the selected object. A part stands for its device. */
export function findSelectedComponent(world: World, { kind, id }: Selection): string | undefined {
  const { entities } = world;
  const nameOfDevice = (device: string | undefined) =>
    rows(world, 'device').find((one) => one.id === device)?.name;
  if (kind === 'part') return nameOfDevice(findPart(world, id)?.device);
  if (kind === 'node') return nameOfDevice(entities.node[id]?.device);
  if (kind === 'disk') return rows(world, 'resource').find(({ parameters }) => parameters.disk === id)?.name;
  if (kind === 'quorum' || kind === 'nlb') return undefined;
  return Object.values<{ id: string; name: string }>(entities[kind]).find((one) => one.id === id)?.name;
}
