import type { Command, CommandOf } from '#domain';
import { storageGroupNames } from '#domain/selectors';
import {
  addressOf,
  type ClusterPlan,
  evsName,
  type PlannedNode,
  type PlannedVirtualServer,
  standardNames,
} from './cluster-plan.ts';

const evsDriveLetter = (index: number): string => String.fromCharCode('S'.charCodeAt(0) + index);

/** The letters of the quorum, MSDTC and log disks come before those of the virtual servers. */
export const isEvsDriveLetter = (letter: string): boolean => letter >= evsDriveLetter(0);

const logDriveLetter = (index: number): string => String.fromCharCode('L'.charCodeAt(0) - index);

/** Returns the commands that build the plan's clusters, in the order that an administrator would use. */
export function listClusterCommands(plan: ClusterPlan): readonly Command[] {
  const [first] = plan.nodes;
  if (first === undefined) return [];
  const exchangeNodes = plan.nodes.flatMap(({ name, hasExchange }) => (hasExchange ? name : []));
  const servers = plan.virtualServers.map((server, index) => createEvs(plan, server, index));
  return [
    ...plan.nodes.flatMap((node, index) => configureNetworks(plan, node, node.addressIndex ?? index)),
    ...formatDisks(plan, first.name),
    ...createCluster(plan, first),
    ...exchangeNodes.map(
      (node): Command => ({
        type: 'installExchange',
        node,
        components: ['messaging', 'systemManagement'],
        path: 'C:\\Program Files\\Exchsrvr',
      }),
    ),
    ...(plan.hasServicePack1 ? exchangeNodes : []).map(
      (node): Command => ({ type: 'installExchangeServicePack', node, pack: 1 }),
    ),
    ...(plan.creationOrder ?? [...servers.keys()]).flatMap((index) => servers[index] ?? []),
    ...(plan.hasLogDrive ? plan.virtualServers : []).flatMap(moveLogsAndScheduleBackup),
    ...plan.frontEnds.flatMap(({ name, adapter }, index) => addNlbHost(plan, name, adapter, index)),
  ];
}

const publicConnection = (
  { controllers }: ClusterPlan,
  node: string,
  adapter: string,
  address: string,
): CommandOf<'configureConnection'> => ({
  type: 'configureConnection',
  node,
  adapter,
  name: 'Public',
  address,
  mask: standardNames.mask,
  gateway: standardNames.gateway,
  // Every domain controller is also a DNS server.
  dns: controllers.map((_, index) => addressOf.controller(index)),
  registerInDns: true,
  netbios: true,
});

function configureNetworks(plan: ClusterPlan, planned: PlannedNode, index: number): readonly Command[] {
  const { name: node, publicAdapters, privateAdapter } = planned;
  const commands: Command[] = [
    publicConnection(plan, node, publicAdapters[0] ?? '', addressOf.public(index)),
  ];
  if (publicAdapters.length > 1)
    commands.push({ type: 'teamAdapters', node, adapters: [...publicAdapters], name: 'Public' });
  if (privateAdapter !== undefined)
    commands.push({
      ...publicConnection(plan, node, privateAdapter, addressOf.private(index)),
      name: 'Private',
      mask: standardNames.privateMask,
      gateway: '',
      dns: [],
      registerInDns: false,
      netbios: false,
    });
  return commands;
}

/** The first disk holds MSDTC and, unless the cluster uses a majority node set, the quorum. */
const firstDriveLetter = ({ quorum }: ClusterPlan): string => (quorum === 'disk' ? 'Q' : 'M');

function formatDisks(plan: ClusterPlan, node: string): readonly Command[] {
  const volumes = [
    { letter: firstDriveLetter(plan), label: plan.quorum === 'disk' ? 'Quorum' : 'MSDTC' },
    ...plan.virtualServers.map((_, index) => ({ letter: evsDriveLetter(index), label: evsName(index) })),
    ...(plan.hasLogDrive ? plan.virtualServers : []).map((_, index) => ({
      letter: logDriveLetter(index),
      label: 'Logs',
    })),
  ];
  return volumes.flatMap((volume, index): readonly Command[] => [
    { type: 'initialiseDisk', node, disk: index + 1 },
    { type: 'formatVolume', node, disk: index + 1, fileSystem: 'NTFS', ...volume },
  ]);
}

type ResourceFields = Pick<
  CommandOf<'createResource'>,
  'resource' | 'resourceType' | 'dependsOn' | 'parameters'
>;

const createResource = (group: string, owners: readonly string[], fields: ResourceFields): Command => ({
  type: 'createResource',
  description: '',
  group,
  separateMonitor: false,
  possibleOwners: [...owners],
  ...fields,
});

function createCluster(plan: ClusterPlan, first: PlannedNode): readonly Command[] {
  const { cluster, domain, clusterAddress: address, account, password } = standardNames;
  const disk = `Disk ${firstDriveLetter(plan)}:`;
  const quorumDisk = plan.quorum === 'disk' ? firstDriveLetter(plan) : 'Majority Node Set';
  const dedicateHeartbeat: readonly Command[] = [
    { type: 'setNetworkProperties', network: 'Private', role: 'internal' },
    { type: 'setNetworkPriority', networks: ['Private', 'Public'] },
  ];
  const moveDisk: readonly Command[] = [
    { type: 'changeResourceGroup', resource: disk, group: 'Cluster Group' },
    { type: 'deleteGroup', group: 'Disk Group 1' },
  ];
  return [
    { type: 'createCluster', node: first.name, cluster, domain, address, account, password, quorumDisk },
    ...plan.nodes.slice(1).map(({ name }): Command => ({ type: 'addNode', node: name, password })),
    ...(first.privateAdapter === undefined ? [] : dedicateHeartbeat),
    ...(plan.quorum === 'disk' ? [] : moveDisk),
    createResource('Cluster Group', [], {
      resource: 'MSDTC',
      resourceType: 'Distributed Transaction Coordinator',
      dependsOn: ['Cluster Name', disk],
      parameters: {},
    }),
    { type: 'onlineResource', resource: 'MSDTC' },
  ];
}

/** Creates a virtual server on its first preferred owner (E-24 to E-31, E-61). */
function createEvs(plan: ClusterPlan, server: PlannedVirtualServer, index: number): readonly Command[] {
  const group = evsName(index);
  const letter = evsDriveLetter(index);
  const { preferredOwners, possibleOwners, policy } = server;
  const [owner] = preferredOwners;
  const { mask, administrativeGroup, routingGroup } = standardNames;
  const move: readonly Command[] =
    owner === plan.nodes[0]?.name ? [] : [{ type: 'moveGroup', group, to: owner }];
  const logDisks = plan.hasLogDrive ? [`Disk ${logDriveLetter(index)}:`] : [];
  const diskGroup = index + (plan.quorum === 'disk' ? 1 : 2);
  return [
    { type: 'createGroup', group, description: '', preferredOwners: [] },
    { type: 'changeResourceGroup', resource: `Disk ${letter}:`, group },
    // The New Server Cluster Wizard creates one group for each shared disk (E-28).
    { type: 'deleteGroup', group: `Disk Group ${diskGroup}` },
    ...logDisks.flatMap((resource): readonly Command[] => [
      { type: 'changeResourceGroup', resource, group },
      { type: 'deleteGroup', group: `Disk Group ${diskGroup + plan.virtualServers.length}` },
    ]),
    ...move,
    { type: 'setGroupProperties', group, preferredOwners: [...preferredOwners], ...policy },
    createResource(group, possibleOwners, {
      resource: `${group} IP Address`,
      resourceType: 'IP Address',
      dependsOn: [],
      parameters: { address: addressOf.evs(index), mask, network: 'Public', enableNetbios: true },
    }),
    createResource(group, possibleOwners, {
      resource: `${group} Network Name`,
      resourceType: 'Network Name',
      dependsOn: [`${group} IP Address`],
      parameters: { networkName: group, requireDns: true, requireKerberos: true },
    }),
    { type: 'onlineGroup', group },
    createResource(group, possibleOwners, {
      resource: `${group} System Attendant`,
      resourceType: 'Microsoft Exchange System Attendant',
      dependsOn: [`${group} Network Name`, `Disk ${letter}:`, ...logDisks],
      parameters: { administrativeGroup, routingGroup, dataDirectory: `${letter}:\\Exchsrvr` },
    }),
    { type: 'onlineGroup', group },
  ];
}

/** Moves a server's logs to their own drive, and schedules a full backup before nightly maintenance (A-37, D-16). */
function moveLogsAndScheduleBackup(planned: PlannedVirtualServer, index: number): readonly Command[] {
  const server = { node: planned.preferredOwners[0], server: evsName(index) };
  const moves = storageGroupNames
    .slice(0, planned.storageGroups ?? 1)
    .map((storageGroup, number): Command => {
      const logPath = `${logDriveLetter(index)}:\\Exchsrvr\\mdbdata${number === 0 ? '' : number + 1}`;
      return { type: 'setStorageGroupPaths', ...server, storageGroup, logPath, systemPath: logPath };
    });
  return [
    ...moves,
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
function addNlbHost(plan: ClusterPlan, node: string, adapter: string, index: number): readonly Command[] {
  const host = { node, adapter, priority: index + 1, initialState: 'started' } as const;
  const rule = { protocol: 'tcp', filtering: 'multiple', affinity: 'single' } as const;
  const create: Command = {
    type: 'createNlbCluster',
    name: standardNames.nlb,
    address: standardNames.nlbAddress,
    mask: standardNames.mask,
    mode: 'unicast',
    rules: [80, 443].map((port) => ({ from: port, to: port, ...rule })),
    ...host,
  };
  return [
    publicConnection(plan, node, adapter, addressOf.frontEnd(index)),
    index === 0 ? create : { type: 'addNlbHost', ...host },
  ];
}
