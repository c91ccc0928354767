// The commands that build a Windows Server 2003 cluster and its Exchange Virtual Servers.
import type { Command, CommandOf } from '#domain';
import { storageGroupNames } from '#domain/selectors';
import type { DescribedCluster } from '#levels';
import {
  type ClusterPlan,
  exchangeGroups,
  type PlannedNode,
  type PlannedService,
  SERVICE_PASSWORD,
} from './cluster-plan.ts';
import { dataDriveLetter, firstDriveLetter, listVolumes, logDriveLetter } from './shared-disks.ts';

export function listExchangeClusterCommands(plan: ClusterPlan, first: PlannedNode): readonly Command[] {
  const exchangeNodes = plan.nodes.flatMap(({ name, hasExchange }) => (hasExchange ? name : []));
  const servers = plan.services.map((server, index) => createEvs(plan, server, index));
  return [
    ...formCluster(plan, plan.quorum === 'disk' ? firstDriveLetter(plan) : 'Majority Node Set'),
    ...configureCluster(plan, first),
    ...exchangeNodes.map((node) => installExchange(node)),
    ...installServicePack(plan, exchangeNodes),
    ...(plan.creationOrder ?? [...servers.keys()]).flatMap((index) => servers[index] ?? []),
    ...(plan.logDriveMb === null ? [] : plan.services).flatMap(moveLogsAndScheduleBackup),
  ];
}

/** Creates the cluster on the first node and adds the others in order, which determines their node IDs (N-31). */
export function formCluster(
  { cluster, domain, account, nodes }: DescribedCluster,
  quorumDisk: string,
): readonly CommandOf<'createCluster' | 'addNode'>[] {
  const password = SERVICE_PASSWORD;
  return nodes.map(({ name: node }, index) =>
    index === 0
      ? {
          type: 'createCluster',
          node,
          cluster: cluster.name,
          domain,
          address: cluster.address,
          account,
          password,
          quorumDisk,
        }
      : { type: 'addNode', node, password },
  );
}

/** Runs Exchange Setup on a node with the default settings. */
export const installExchange = (
  node: string,
  version: '2000' | null = null,
): CommandOf<'installExchange'> => ({
  type: 'installExchange',
  node,
  components: ['messaging', 'systemManagement'],
  path: 'C:\\Program Files\\Exchsrvr',
  ...(version && { version }),
});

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

/** Dedicates the heartbeat network, and creates MSDTC on the first disk. */
function configureCluster(plan: ClusterPlan, first: PlannedNode): readonly Command[] {
  const disk = `Disk ${firstDriveLetter(plan)}:`;
  const dedicateHeartbeat: readonly Command[] = [
    { type: 'setNetworkProperties', network: 'Private', role: 'internal' },
    { type: 'setNetworkPriority', networks: ['Private', 'Public'] },
  ];
  const moveDisk: readonly Command[] = [
    { type: 'changeResourceGroup', resource: disk, group: 'Cluster Group' },
    { type: 'deleteGroup', group: 'Disk Group 1' },
  ];
  return [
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

/** The New Server Cluster Wizard creates one group for each shared disk except the quorum disk (E-28). */
const getDiskGroup = ({ quorum }: ClusterPlan, dataDisk: number): string =>
  `Disk Group ${dataDisk + (quorum === 'disk' ? 1 : 2)}`;

/** Setup restarts each node. Meanwhile, the groups fail back to the first node, where the later steps expect them. */
function installServicePack(plan: ClusterPlan, nodes: readonly string[]): readonly Command[] {
  if (plan.servicePack === 0) return [];
  const pack = plan.servicePack === 1 ? 1 : 2;
  const diskGroups = listVolumes(plan)
    .slice(1)
    .map((_, index) => getDiskGroup(plan, index));
  const type = 'setGroupProperties';
  return [
    ...['Cluster Group', ...diskGroups].map(
      (group): Command => ({
        type,
        group,
        preferredOwners: nodes.slice(0, 1),
        failback: { kind: 'immediate' },
      }),
    ),
    // If the restarts cost the quorum, the node that restarts last forms the cluster again.
    ...nodes.toReversed().map((node): Command => ({ type: 'installExchangeServicePack', node, pack })),
    { type, group: 'Cluster Group', preferredOwners: [], failback: { kind: 'prevent' } },
  ];
}

/** Creates a virtual server on its first preferred owner (E-24 to E-31, E-61). */
function createEvs(plan: ClusterPlan, server: PlannedService, index: number): readonly Command[] {
  const letter = dataDriveLetter(index);
  const { name: group, address, preferredOwners, possibleOwners, policy } = server;
  const [owner] = preferredOwners;
  const move: readonly Command[] =
    owner === plan.nodes[0]?.name ? [] : [{ type: 'moveGroup', group, to: owner }];
  const disks = [letter, ...(plan.logDriveMb === null ? [] : [logDriveLetter(index)])].map(
    (one) => `Disk ${one}:`,
  );
  // A new group otherwise goes to the node that has been up longest.
  const afterRestarts = plan.servicePack > 0 && { owner: plan.nodes[0]?.name ?? owner };
  return [
    { type: 'createGroup', group, description: '', preferredOwners: [], ...afterRestarts },
    ...disks.flatMap((resource, isLog): readonly Command[] => [
      { type: 'changeResourceGroup', resource, group },
      { type: 'deleteGroup', group: getDiskGroup(plan, index + isLog * plan.services.length) },
    ]),
    ...move,
    { type: 'setGroupProperties', group, preferredOwners: [...preferredOwners], ...policy },
    createResource(group, possibleOwners, {
      resource: `${group} IP Address`,
      resourceType: 'IP Address',
      dependsOn: [],
      parameters: { address, mask: plan.subnet.mask, network: 'Public', enableNetbios: true },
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
      dependsOn: [`${group} Network Name`, ...disks],
      parameters: { ...exchangeGroups, dataDirectory: `${letter}:\\Exchsrvr` },
    }),
    { type: 'onlineGroup', group },
  ];
}

/** Moves a server's logs to their own drive, and schedules a full backup before nightly maintenance (A-37, D-16). */
function moveLogsAndScheduleBackup(planned: PlannedService, index: number): readonly Command[] {
  const server = { node: planned.preferredOwners[0], server: planned.name };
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
