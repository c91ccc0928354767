// The commands for a cluster and its nodes.
import type { CommandOf, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  compareExchangeVersions,
  findAccountByName,
  findClusterServiceAccount,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  listClusterNodes,
  listDirectDependents,
  quorumResource,
  rows,
} from '#domain/selectors';
import { moveQuorumTo, selectQuorum } from '../repairs/quorum-repairs.ts';
import { type Guide, inPlace, onNode, when } from './guide.ts';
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

const createCluster = {
  isDone: hasCluster,
  findConflict(world, { quorumDisk, cluster: subject }, { solution }) {
    const actual = quorumResource(world)?.name ?? '';
    const wanted = rows(world, 'resource').find(
      ({ parameters }) => world.entities.disk[parameters.disk ?? 'disk:']?.volume?.letter === quorumDisk,
    )?.name;
    if (wanted === undefined || wanted === actual) return false;
    if (solution.some((one) => one.type === 'setQuorum' && one.resource === actual)) return false;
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
      powerShell: ({ node }) => `Add-ClusterNode ${node}`,
      runsOnMember: true,
    },
    pauseNode: onNode,
    resumeNode: { ...onNode, isDone: (world, { node }) => findNodeByName(world, node)?.paused === false },
    startClusterService: {
      ...onNode,
      isDone: isNodeUp,
      otherPlace: ({ switches }) => switches !== undefined && 'command-prompt',
      task: ({ switches = '' }) => startTasks.get(switches.replace(/[ :].*/, '').toLowerCase() as '') ?? null,
      lines: ({ switches = '' }) => [`net start clussvc ${switches}`.trim()],
    },
    stopClusterService: { ...onNode, lines: () => ['net stop clussvc'] },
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
      lines: ({ object, properties }) =>
        when(
          object.kind === 'cluster' &&
            properties.every(({ scope, value }) => scope === 'common' && typeof value === 'number'),
          `cluster /prop ${properties.map(({ name, value }) => `${name}=${value}`).join(' ')}`,
        ),
    },
    stopResourceService: {},
    cleanUpNode: onNode,
    changeServicePassword: {},
    replaceClusterDatabase: {},
  }),
  ...inPlace('cluster-recovery', { replaceDiskResource: {} }),
};
