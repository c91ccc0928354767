import type { Command, CommandOf } from '#domain';
import { type Design, listDevices, listOtherControllers } from './catalog.ts';

/** The names and addresses that the designs share with the course levels. */
export const site = {
  domain: 'corp.example',
  dns: '10.1.0.10',
  gateway: '10.1.0.1',
  mask: '255.255.0.0',
  privateMask: '255.255.255.0',
  cluster: 'MAILCLUS',
  clusterAddress: '10.1.0.30',
  account: 'svc-cluster',
  password: 'Heart-8eat',
  administrativeGroup: 'First Administrative Group',
  routingGroup: 'First Routing Group',
} as const;

/** Each function takes the zero-based index of the additional domain controller, node or virtual server. */
export const addressOf = {
  otherController: (index: number) => `10.1.0.${11 + index}`,
  public: (index: number) => `10.1.0.${21 + index}`,
  private: (index: number) => `192.168.10.${1 + index}`,
  evs: (index: number) => `10.1.0.${31 + index}`,
};

export const evsName = (index: number): string => `EVS${index + 1}`;
const evsDriveLetter = (index: number): string => String.fromCharCode('S'.charCodeAt(0) + index);

/** Returns the commands that build the design's clusters, in the order that an administrator would use. */
export function listSetupCommands(design: Design): readonly Command[] {
  const nodes = listDevices(design, 'NODE');
  if (nodes.length === 0) return [];
  return [
    ...nodes.flatMap((node, index) => configureNetworks(design, node, index)),
    ...formatDisks(design),
    ...createCluster(design, nodes),
    ...nodes.map(
      (node): Command => ({
        type: 'installExchange',
        node,
        components: ['messaging', 'systemManagement'],
        path: 'C:\\Program Files\\Exchsrvr',
      }),
    ),
    // Recover Mailbox Data requires Service Pack 1 (Y-26).
    ...(design.hasLogDrive ? nodes : []).map(
      (node): Command => ({ type: 'installExchangeServicePack', node, pack: 1 }),
    ),
    ...design.evsOwners.flatMap((owner, index) => createEvs(design, owner, index)),
    ...(design.hasLogDrive ? moveLogsAndScheduleBackup() : []),
    ...listDevices(design, 'WEB').flatMap(addNlbHost),
  ];
}

const publicConnection = (node: string, address: string): CommandOf<'configureConnection'> => ({
  type: 'configureConnection',
  node,
  adapter: 'nic1',
  name: 'Public',
  address,
  mask: site.mask,
  gateway: site.gateway,
  dns: [site.dns],
  registerInDns: true,
  netbios: true,
});

function configureNetworks(design: Design, node: string, index: number): readonly Command[] {
  const privateConnection: Command = {
    ...publicConnection(node, addressOf.private(index)),
    adapter: 'nic2',
    name: 'Private',
    mask: site.privateMask,
    gateway: '',
    dns: [],
    registerInDns: false,
    netbios: false,
  };
  // Every domain controller is also a DNS server.
  const dns = [site.dns, ...listOtherControllers(design).map((_, at) => addressOf.otherController(at))];
  return [{ ...publicConnection(node, addressOf.public(index)), dns }, privateConnection];
}

/** The first disk holds MSDTC and, unless the cluster uses a majority node set, the quorum. */
const firstDriveLetter = ({ isMultiSite }: Design): string => (isMultiSite ? 'M' : 'Q');

function formatDisks(design: Design): readonly Command[] {
  const volumes = [
    { letter: firstDriveLetter(design), label: design.isMultiSite ? 'MSDTC' : 'Quorum' },
    ...design.evsOwners.map((_, index) => ({ letter: evsDriveLetter(index), label: evsName(index) })),
    ...(design.hasLogDrive ? [{ letter: 'L', label: 'Logs' }] : []),
  ];
  return volumes.flatMap((volume, index): readonly Command[] => [
    { type: 'initialiseDisk', node: 'NODE1', disk: index + 1 },
    { type: 'formatVolume', node: 'NODE1', disk: index + 1, fileSystem: 'NTFS', ...volume },
  ]);
}

type ResourceFields = Pick<
  CommandOf<'createResource'>,
  'resource' | 'resourceType' | 'dependsOn' | 'parameters'
>;

const createResource = (group: string, fields: ResourceFields): Command => ({
  type: 'createResource',
  description: '',
  group,
  separateMonitor: false,
  possibleOwners: [],
  ...fields,
});

function createCluster(design: Design, nodes: readonly string[]): readonly Command[] {
  const { cluster, domain, clusterAddress: address, account, password } = site;
  const disk = `Disk ${firstDriveLetter(design)}:`;
  const quorumDisk = design.isMultiSite ? 'Majority Node Set' : firstDriveLetter(design);
  const moveDisk: readonly Command[] = [
    { type: 'changeResourceGroup', resource: disk, group: 'Cluster Group' },
    { type: 'deleteGroup', group: 'Disk Group 1' },
  ];
  return [
    { type: 'createCluster', node: 'NODE1', cluster, domain, address, account, password, quorumDisk },
    ...nodes.slice(1).map((node): Command => ({ type: 'addNode', node, password })),
    { type: 'setNetworkProperties', network: 'Private', role: 'internal' },
    { type: 'setNetworkPriority', networks: ['Private', 'Public'] },
    ...(design.isMultiSite ? moveDisk : []),
    createResource('Cluster Group', {
      resource: 'MSDTC',
      resourceType: 'Distributed Transaction Coordinator',
      dependsOn: ['Cluster Name', disk],
      parameters: {},
    }),
    { type: 'onlineResource', resource: 'MSDTC' },
  ];
}

/** Creates a virtual server that prefers its owner, followed by the passive nodes (E-24 to E-31, E-61). */
function createEvs(design: Design, owner: string, index: number): readonly Command[] {
  const group = evsName(index);
  const letter = evsDriveLetter(index);
  const passiveNodes = listDevices(design, 'NODE').filter((node) => !design.evsOwners.includes(node));
  const { mask, administrativeGroup, routingGroup } = site;
  const move: readonly Command[] = owner === 'NODE1' ? [] : [{ type: 'moveGroup', group, to: owner }];
  const logDisks = design.hasLogDrive ? ['Disk L:'] : [];
  return [
    { type: 'createGroup', group, description: '', preferredOwners: [] },
    { type: 'changeResourceGroup', resource: `Disk ${letter}:`, group },
    // The New Server Cluster Wizard creates one group for each shared disk (E-28).
    { type: 'deleteGroup', group: `Disk Group ${index + (design.isMultiSite ? 2 : 1)}` },
    ...logDisks.flatMap((resource): readonly Command[] => [
      { type: 'changeResourceGroup', resource, group },
      { type: 'deleteGroup', group: 'Disk Group 2' },
    ]),
    ...move,
    { type: 'setGroupProperties', group, preferredOwners: [owner, ...passiveNodes] },
    createResource(group, {
      resource: `${group} IP Address`,
      resourceType: 'IP Address',
      dependsOn: [],
      parameters: { address: addressOf.evs(index), mask, network: 'Public', enableNetbios: true },
    }),
    createResource(group, {
      resource: `${group} Network Name`,
      resourceType: 'Network Name',
      dependsOn: [`${group} IP Address`],
      parameters: { networkName: group, requireDns: true, requireKerberos: true },
    }),
    { type: 'onlineGroup', group },
    createResource(group, {
      resource: `${group} System Attendant`,
      resourceType: 'Microsoft Exchange System Attendant',
      dependsOn: [`${group} Network Name`, `Disk ${letter}:`, ...logDisks],
      parameters: { administrativeGroup, routingGroup, dataDirectory: `${letter}:\\Exchsrvr` },
    }),
    { type: 'onlineGroup', group },
  ];
}

/** Moves EVS1's logs to their own drive, and schedules a full backup before nightly maintenance (A-37, D-16). */
function moveLogsAndScheduleBackup(): readonly Command[] {
  const server = { node: 'NODE1', server: evsName(0) };
  const logPath = 'L:\\Exchsrvr\\mdbdata';
  return [
    {
      type: 'setStorageGroupPaths',
      ...server,
      storageGroup: 'First Storage Group',
      logPath,
      systemPath: logPath,
    },
    {
      type: 'scheduleBackup',
      ...server,
      name: 'Nightly',
      backupType: 'normal',
      time: '22:00',
      followsServer: true,
    },
  ];
}

/** Adds a front-end server to the NLB cluster. The first host creates the cluster (B-15, B-20). */
function addNlbHost(node: string, index: number): readonly Command[] {
  const host = { node, adapter: 'nic1', priority: index + 1, initialState: 'started' } as const;
  const rule = { protocol: 'tcp', filtering: 'multiple', affinity: 'single' } as const;
  const create: Command = {
    type: 'createNlbCluster',
    name: `mail.${site.domain}`,
    address: '10.1.0.50',
    mask: site.mask,
    mode: 'unicast',
    rules: [80, 443].map((port) => ({ from: port, to: port, ...rule })),
    ...host,
  };
  return [
    publicConnection(node, `10.1.0.${51 + index}`),
    index === 0 ? create : { type: 'addNlbHost', ...host },
  ];
}
