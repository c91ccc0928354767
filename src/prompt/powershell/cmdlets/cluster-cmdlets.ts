import type { World } from '#domain';
import {
  isClusterStopped,
  isRunningAsClusterMember,
  isWaitingForQuorum,
  listClusterNodes,
  maxNodes,
  validationCategories,
} from '#domain/selectors';
import { hasWildcard } from '../../files/paths.ts';
import { summarizeValidation } from '../../files/validation-reports.ts';
import { listServerNames } from '../../programs/remote-server.ts';
import { messageLine } from '../../responses.ts';
import { requireValue } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, Operation, PipelineData } from '../cmdlet-spec.ts';
import { createError } from '../messages.ts';
import { listObjects } from '../objects.ts';
import { createJobOperation, findStartedJob } from '../operations.ts';
import {
  canReach,
  checkClusterAccess,
  checkClusterName,
  clusterParameter,
  connectToComputer,
  createNameParameter,
  createOutput,
  waitParameter,
} from '../targets.ts';
import { toText } from '../values/convert.ts';
import { isLike } from '../values/patterns.ts';
import { isNodeSettled } from './node-cmdlets.ts';
import { areGroupsSettled, requireAddress } from './role-cmdlets.ts';

const clusterName = { ...createNameParameter('Cluster'), type: 'string' } as const;

/** Returns the computers in `-Node`, or else the cluster's nodes, or else the local computer. */
function connectToNodes(call: CmdletCall): [string, ...string[]] {
  const typed = call.args.Node ?? listClusterNodes(call.world).map(({ name }) => name);
  const [first = call.at.node, ...others] = new Set(typed.map((name) => connectToComputer(call, name).name));
  if (others.length >= maxNodes) throw createError('tooManyNodes', { max: maxNodes });
  return [first, ...others];
}

const toCategories = (names: readonly string[]) =>
  validationCategories.filter((category) => names.includes(category));

function testCluster(call: CmdletCall): Change {
  const { Include, Ignore } = call.args;
  const nodes = connectToNodes(call);
  const selection = {
    ...(Include && { include: toCategories(Include) }),
    ...(Ignore && { ignore: toCategories(Ignore) }),
  };
  return {
    operations: [createJobOperation(call.world, { type: 'validateCluster', nodes, ...selection }, nodes[0])],
    getOutput(world) {
      const report = findStartedJob(call.world, world, 'validateCluster', nodes[0])?.payload.report;
      return { text: report === undefined ? [] : summarizeValidation(world, report, call.reader) };
    },
  };
}

function createCluster(call: CmdletCall): Change {
  const { args } = call;
  const nodes = connectToNodes(call);
  const fields = {
    cluster: requireValue(args, 'Name'),
    nodes,
    address: requireAddress(args),
    ...(args.NoStorage && { noStorage: true }),
  };
  const job = createJobOperation(call.world, { type: 'createFailoverCluster', ...fields }, nodes[0]);
  const isDone = (world: World) => job.isDone(world) && areGroupsSettled(world);
  return { operations: [{ ...job, isDone }], getOutput: createOutput('Cluster') };
}

function getCluster(call: CmdletCall): PipelineData {
  const [pattern = '*'] = call.args.Name ?? [];
  checkClusterAccess(call, false, hasWildcard(pattern) ? undefined : pattern);
  const objects = listObjects(call.world, 'Cluster');
  return { objects: objects.filter((object) => !hasWildcard(pattern) || isLike(toText(object), pattern)) };
}

/** Starts the nodes that can be reached, and waits until they have quorum (WS-35, WS-45). */
function startCluster(call: CmdletCall): Change {
  checkClusterName(call, call.args.Name?.[0] ?? call.at.node);
  const nodes = listClusterNodes(call.world);
  const reachable = nodes.filter((node) => canReach(call, node));
  const hasQuorum = (world: World) => reachable.some(({ id }) => isRunningAsClusterMember(world, id));
  const listWaiting = (world: World) => reachable.filter(({ id }) => isWaitingForQuorum(world, id));
  const isSettled = (world: World) =>
    reachable.every((node) => isNodeSettled(world, node)) && areGroupsSettled(world);
  const starts = reachable.map(
    ({ name }): Operation => ({ command: { type: 'startClusterNode', node: name } }),
  );
  const quorum: Operation = {
    command: null,
    isDone: (world) => isSettled(world) && (hasQuorum(world) || listWaiting(world).length === 0),
    findFailure: (world) => (hasQuorum(world) ? null : createError('noQuorum', { node: call.at.node })),
  };
  const listWarnings = (world: World) => [
    ...nodes
      .filter((node) => !reachable.includes(node))
      .map(({ name }) => messageLine('powershell:error.unreachable', { name, node: call.at.node })),
    ...listWaiting(world).map(({ name }) => messageLine('powershell:error.noQuorum', { node: name })),
  ];
  const common = { listWarnings, getOutput: createOutput('Cluster') };
  if (call.args.Wait) return { ...common, operations: [...starts, quorum] };
  // The warnings come first, because they explain a wait for quorum that may never end.
  return {
    ...common,
    operations: [...starts, { command: null, isDone: isSettled }],
    next: () => ({ operations: [quorum] }),
  };
}

const isClusterDown = (world: World): boolean =>
  listClusterNodes(world).every(({ id }) => !isRunningAsClusterMember(world, id));

/** Stops the cluster, and then deletes each node's copy of its configuration. */
function removeCluster(call: CmdletCall): Change {
  const nodes = listClusterNodes(call.world).map(({ name }) => connectToComputer(call, name).name);
  return {
    operations: [{ command: { type: 'stopCluster' }, isDone: (world) => isClusterStopped(world) }],
    next: () => ({ operations: nodes.map((node) => ({ command: { type: 'cleanUpNode', node } })) }),
  };
}

export const clusterCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Test-Cluster',
    parameters: [
      { name: 'Node', type: 'list', isPositional: true, suggest: listServerNames },
      { name: 'Include', type: 'list', choices: validationCategories },
      { name: 'Ignore', type: 'list', choices: validationCategories },
      clusterParameter,
    ],
    omittedParameters: ['Disk', 'Pool', 'ReportName', 'List', 'Force'],
    inputs: ['Cluster'],
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: ['Test-Cluster -Node NODE1, NODE2', 'Test-Cluster -Include Network, "System Configuration"'],
    change: testCluster,
  },
  {
    name: 'New-Cluster',
    parameters: [
      { name: 'Name', type: 'string', isPositional: true, isRequired: true },
      { name: 'Node', type: 'list', suggest: listServerNames },
      { name: 'StaticAddress', type: 'string' },
      { name: 'NoStorage', type: 'switch' },
    ],
    omittedParameters: [
      'IgnoreNetwork',
      'AdministrativeAccessPoint',
      'ManagementPointNetworkType',
      'S2D',
      'Force',
    ],
    output: 'Cluster',
    worksWithoutCluster: true,
    examples: ['New-Cluster CLUSTER1 -Node NODE1, NODE2 -StaticAddress 10.1.0.200'],
    change: createCluster,
  },
  {
    name: 'Get-Cluster',
    parameters: [clusterName],
    omittedParameters: ['Domain'],
    output: 'Cluster',
    worksWithoutCluster: true,
    examples: ['Get-Cluster | Format-List *', '(Get-Cluster).SameSubnetThreshold = 30'],
    read: getCluster,
  },
  {
    name: 'Start-Cluster',
    parameters: [{ ...clusterName, aliases: ['Cluster'] }, waitParameter],
    omittedParameters: ['IgnorePersistentState', 'ips'],
    output: 'Cluster',
    worksWithoutCluster: true,
    examples: ['Start-Cluster'],
    change: startCluster,
  },
  {
    name: 'Stop-Cluster',
    parameters: [
      { ...clusterParameter, isPositional: true, aliases: ['Name'] },
      { name: 'Force', type: 'switch' },
      waitParameter,
    ],
    inputs: ['Cluster'],
    confirmation: 'always',
    examples: ['Stop-Cluster -Force'],
    change: () => ({ operations: [{ command: { type: 'stopCluster' }, isDone: isClusterDown }] }),
  },
  {
    name: 'Remove-Cluster',
    parameters: [
      { ...clusterParameter, isPositional: true },
      { name: 'CleanupAD', type: 'switch' },
      { name: 'Force', type: 'switch' },
    ],
    inputs: ['Cluster'],
    confirmation: 'always',
    examples: ['Remove-Cluster -CleanupAD -Force'],
    change: removeCluster,
  },
];
