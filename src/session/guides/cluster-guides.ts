// The commands for a cluster and its nodes.
import type { CommandOf, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  compareExchangeVersions,
  findAccountByName,
  findClusterServiceAccount,
  findNameResource,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  listClusterNodes,
  listDirectDependents,
  quorumResource,
  rows,
  sameName,
} from '#domain/selectors';
import { whileOffline } from '../repairs/procedure.ts';
import { moveQuorumTo, selectQuorum } from '../repairs/quorum-repairs.ts';
import { type Guide, inPlace, onNode, type StepContext } from './guide.ts';
import { resourceGuides } from './resource-guides.ts';

export const hasCluster = ({ cluster }: World): boolean => cluster !== null;

export const isNodeUp = (world: World, { node }: { readonly node: string }): boolean =>
  chartStatePath(world, clusterServiceChartId(findNodeByName(world, node)?.id ?? 'node:')) === 'up';

const startTasks = new Map([
  ['', 'startNode'],
  ['/forcequorum', 'forceQuorum'],
  ['/resetquorumlog', 'resetQuorumLog'],
  ['/fixquorum', 'fixQuorum'],
] as const);

/** A new name takes effect when the cluster's Network Name resource comes online again. */
export function findNameConflict(
  world: World,
  { cluster: wanted }: { cluster: string },
  { solution }: StepContext,
) {
  const actual = world.cluster?.name ?? wanted;
  if (sameName(actual, wanted) || solution.some(({ type }) => type === 'renameCluster')) return false;
  const resource = findNameResource(world, actual)?.name ?? '';
  const repair = whileOffline(
    world,
    resource,
    { type: 'renameCluster', name: wanted },
    { type: 'onlineResource', resource },
  );
  return { conflict: 'wrongName', subject: resource, actual, wanted, repair } as const;
}

const createCluster = {
  isDone: hasCluster,
  findConflict(world, command, context) {
    const { quorumDisk, cluster: subject } = command;
    const actual = quorumResource(world)?.name ?? '';
    const wanted = rows(world, 'resource').find(
      ({ parameters }) => world.entities.disk[parameters.disk ?? 'disk:']?.volume?.letter === quorumDisk,
    )?.name;
    const isPlanned = context.solution.some((one) => one.type === 'setQuorum' && one.resource === actual);
    if (wanted === undefined || wanted === actual || isPlanned)
      return findNameConflict(world, command, context);
    return { conflict: 'wrongQuorum', subject, actual, wanted, repair: moveQuorumTo(world, wanted) };
  },
  adapt: (world, command) => ({
    ...command,
    password: findAccountByName(world, command.account)?.password ?? command.password,
  }),
} satisfies Guide<CommandOf<'createCluster'>>;

export const clusterGuides = {
  ...inPlace('cluster-administrator', {
    ...resourceGuides,
    createCluster,
    addNode: {
      ...onNode,
      isDone: (world, { node }) => listClusterNodes(world).some(({ name }) => name === node),
      adapt: (world, command) => ({
        ...command,
        password: findClusterServiceAccount(world)?.password ?? command.password,
      }),
    },
    pauseNode: onNode,
    resumeNode: { ...onNode, isDone: (world, { node }) => findNodeByName(world, node)?.paused === false },
    startClusterService: {
      ...onNode,
      isDone: isNodeUp,
      otherPlace: ({ switches }) => switches !== undefined && 'command-prompt',
      task: ({ switches = '' }) => startTasks.get(switches.replace(/[ :].*/, '').toLowerCase() as '') ?? null,
    },
    stopClusterService: onNode,
    evictNode: {
      ...onNode,
      isDone: (world, { node }) => findNodeByName(world, node)?.clusterMember === false,
    },
    renameCluster: {},
    setNetworkProperties: {
      identity: ['role'],
      objects: ({ network }) => [network],
      isDone: (world, { network, role }) => findNetworkByName(world, network)?.role === role,
      task: ({ role }) => (role === 'internal' ? 'internalNetwork' : role === 'all' ? 'mixedNetwork' : null),
    },
    setNetworkPriority: {
      isDone: ({ cluster, entities }, { networks }) =>
        cluster?.networkPriority.map((id) => entities.network[id]?.name).join() === networks.join(),
    },
    setQuorum: {
      isDone: (world, { resource }) => quorumResource(world)?.name === resource,
      perform: (world, { resource }) =>
        listDirectDependents(world, findResourceByName(world, resource)?.id ?? 'res:').length > 0 &&
        selectQuorum(world, resource),
      task: ({ resource, maxLogSizeKb }, world) =>
        maxLogSizeKb !== undefined && quorumResource(world)?.name === resource
          ? 'quorumLogSize'
          : 'setQuorum',
    },
    configureApplication: {
      task: ({ virtualServer }) =>
        virtualServer === null ? 'configureSystemAttendant' : 'configureVirtualServer',
    },
    removeVirtualServer: {},
    upgradeVirtualServer: {
      isDone(world, { resource }) {
        const evs = rows(world, 'evs').find(
          (row) => row.group === findResourceByName(world, resource)?.group,
        );
        return (
          evs !== undefined &&
          listClusterNodes(world).every(
            ({ exchange }) => exchange === null || compareExchangeVersions(exchange, evs) <= 0,
          )
        );
      },
    },
    cancelVirtualServerUpgrade: {},
  }),
  ...inPlace('command-prompt', {
    createResourceType: {},
    deleteResourceType: {},
    storeProperties: {
      task: ({ properties }) =>
        properties.some(({ name, value }) => name === 'HangRecoveryAction' && value !== 0)
          ? 'hangDetection'
          : null,
    },
    stopResourceService: {},
    cleanUpNode: onNode,
    changeServicePassword: {},
    replaceClusterDatabase: {},
  }),
  ...inPlace('cluster-recovery', { replaceDiskResource: {} }),
};
