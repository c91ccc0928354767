import type { CommandOf, ComputerNode, World } from '#domain';
import {
  getDrainStatus,
  isRunningAsClusterMember,
  isWaitingForQuorum,
  listClusterNodes,
  nodeState,
} from '#domain/selectors';
import { isClusterServiceSettled } from '../../cluster/node-subcommand.ts';
import { listServerNames } from '../../programs/remote-server.ts';
import { renderOutput } from '../../render.ts';
import { messageLine } from '../../responses.ts';
import { requireOneOf } from '../binding.ts';
import type { Change, CmdletCall, CmdletSpec, Operation } from '../cmdlet-spec.ts';
import { attempt, createError, type ScriptError } from '../messages.ts';
import { createJobOperation, findResourceFailure } from '../operations.ts';
import {
  canReach,
  changeEach,
  clusterParameter,
  connectToComputer,
  createNameParameter,
  createReader,
  listTargets,
  suggestNames,
  waitParameter,
} from '../targets.ts';
import { toText } from '../values/convert.ts';
import { areGroupsSettled } from './role-cmdlets.ts';
import { addToAvailableStorage, listAvailableDisks } from './storage-cmdlets.ts';

const nameParameter = createNameParameter('ClusterNode');
const common = { inputs: ['Cluster', 'ClusterNode'], output: 'ClusterNode' } as const;

function changeNodes(call: CmdletCall, toOperation: (node: ComputerNode) => Operation): Change {
  const change = changeEach(call, 'ClusterNode', (name) => toOperation(connectToComputer(call, name)));
  if (call.at.isUnattended !== true) return change;
  // In a scenario, the next statement also waits for the roles that move as a result.
  return { ...change, operations: [...change.operations, { command: null, isDone: areGroupsSettled }] };
}

/** Whether the service has finished starting or stopping, and the node's state reflects that. */
export const isNodeSettled = (world: World, node: ComputerNode): boolean =>
  isClusterServiceSettled(world, node) &&
  isRunningAsClusterMember(world, node.id) === ['Up', 'Paused'].includes(nodeState(world, node.id));

function startNodes(call: CmdletCall): Change {
  const { args } = call;
  if (args.ForceQuorum) requireOneOf(args, ['ForceQuorum', 'PreventQuorum']);
  const options: Pick<CommandOf<'startClusterNode'>, 'mode' | 'clearQuarantine'> = {
    ...(args.ForceQuorum && { mode: 'forceQuorum' }),
    ...(args.PreventQuorum && { mode: 'preventQuorum' }),
    ...(args.ClearQuarantine && { clearQuarantine: true }),
  };
  return {
    ...changeNodes(call, (node) => ({
      command: { type: 'startClusterNode', node: node.name, ...options },
      isDone: (world) => isNodeSettled(world, node),
    })),
    listWarnings: (world) =>
      listClusterNodes(world)
        .filter((node) => isWaitingForQuorum(world, node.id) && canReach(call, node))
        .map(({ name }) => messageLine('powershell:error.noQuorum', { node: name })),
  };
}

function findDrainFailure(
  call: CmdletCall,
  world: World,
  { id, name: node }: ComputerNode,
): ScriptError | null {
  if (getDrainStatus(world, id) !== 'Failed') return null;
  const groups = world.events
    .filter((event) => event.type === 'drain.moveFailed')
    .filter(({ at, data }) => at >= call.world.now && data.node === node)
    .map(({ data }) => data.group);
  const causes = groups.map(
    (name) => (findResourceFailure(call, world, name) ?? createError('noOwner', { name })).output,
  );
  return createError('drainFailed', {
    node,
    names: groups.join(', '),
    text: renderOutput(causes, call.reader).join('\n'),
  });
}

function suspendNode(call: CmdletCall, node: ComputerNode): Operation {
  const { Drain, ForceDrain, Wait, TargetNode: [target] = [] } = call.args;
  if (!Drain && !ForceDrain) return { command: { type: 'pauseNode', node: node.name } }; // WS-52
  const isDone = (world: World) => getDrainStatus(world, node.id) !== 'InProgress';
  return {
    command: {
      type: 'drainNode',
      node: node.name,
      ...(target !== undefined && { to: connectToComputer(call, target).name }),
      ...(ForceDrain && { force: true }),
    },
    // In a scenario, every statement but the last waits for its operations.
    ...((Wait || call.at.isUnattended) && { isDone }),
    ...(Wait && { findFailure: (world: World) => findDrainFailure(call, world, node) }),
  };
}

function resumeNode({ args }: CmdletCall, { name: node }: ComputerNode): Operation {
  const failback = (['immediate', 'policy'] as const).find(
    (mode) => mode === args.Failback?.[0]?.toLowerCase(),
  );
  return { command: { type: 'resumeClusterNode', node, ...(failback && { failback }) } };
}

function addNodes(call: CmdletCall): Change {
  const nodes = (call.args.Name ?? [call.at.node]).map((name) => connectToComputer(call, name));
  const toOperation = ({ id, name: node }: ComputerNode): Operation => {
    const job = createJobOperation(call.world, { type: 'addNode', node, password: '' }, node);
    const hasJoined = (world: World) =>
      job.findFailure(world) !== null || isRunningAsClusterMember(world, id);
    return { ...job, isDone: (world) => job.isDone(world) && hasJoined(world) };
  };
  const addsDisks = !call.args.NoStorage && listAvailableDisks(call.world).length > 0;
  return {
    operations: nodes.map(toOperation),
    ...(addsDisks && { next: (world: World) => addToAvailableStorage(world, listAvailableDisks(world)) }),
  };
}

/** A running node hands over its roles and stops before it is evicted. */
function removeNodes(call: CmdletCall): Change {
  const names = listTargets(call, 'ClusterNode');
  const nodes = listClusterNodes(call.world).filter(({ name }) => names.includes(name));
  const running = nodes.filter(({ id }) => nodeState(call.world, id) !== 'Down');
  const eviction: Change = { operations: names.map((node) => ({ command: { type: 'evictNode', node } })) };
  if (running.length === 0) return eviction;
  return {
    operations: running.map((node) => ({
      command: { type: 'stopClusterNode', node: node.name },
      isDone: (world) => isNodeSettled(world, node),
    })),
    next: () => eviction,
  };
}

/** The cleanup runs on the server itself, which need not be a member of the cluster. */
function clearNodes(call: CmdletCall): Change {
  const names = call.args.Name ?? call.input?.map((node) => toText(node)) ?? [call.at.node];
  const clear = (name: string): Operation => ({
    command: { type: 'cleanUpNode', node: connectToComputer(call, name).name },
  });
  return { operations: names.map((name) => attempt(() => clear(name))) };
}

export const nodeCmdlets: readonly CmdletSpec[] = [
  {
    name: 'Get-ClusterNode',
    parameters: [nameParameter, clusterParameter],
    inputs: ['Cluster'],
    output: 'ClusterNode',
    examples: [
      'Get-ClusterNode | Format-Table Name, State, *Weight, StatusInformation',
      '(Get-ClusterNode NODE2).NodeWeight = 0',
    ],
    read: createReader('ClusterNode'),
  },
  {
    ...common,
    name: 'Start-ClusterNode',
    parameters: [
      // Microsoft's procedure for forcing quorum uses -Node.
      { ...nameParameter, aliases: ['Node'] },
      { name: 'ForceQuorum', type: 'switch', aliases: ['FixQuorum', 'fq'] },
      { name: 'PreventQuorum', type: 'switch', aliases: ['pq'] },
      { name: 'ClearQuarantine', type: 'switch', aliases: ['cq'] },
      clusterParameter,
      waitParameter,
    ],
    omittedParameters: ['IgnorePersistentState', 'ips'],
    worksWithoutCluster: true,
    examples: [
      'Start-ClusterNode NODE2 -ClearQuarantine',
      'Stop-ClusterNode; Start-ClusterNode -ForceQuorum',
    ],
    change: startNodes,
  },
  {
    ...common,
    name: 'Stop-ClusterNode',
    parameters: [nameParameter, clusterParameter, waitParameter],
    worksWithoutCluster: true,
    confirmation: 'onRequest',
    examples: ['Stop-ClusterNode NODE2'],
    change: (call) =>
      changeNodes(call, (node) => ({
        command: { type: 'stopClusterNode', node: node.name },
        isDone: (world) => isNodeSettled(world, node),
      })),
  },
  {
    ...common,
    name: 'Suspend-ClusterNode',
    parameters: [
      nameParameter,
      { name: 'TargetNode', type: 'string', isPositional: true, suggest: suggestNames('ClusterNode') },
      { name: 'Drain', type: 'switch' },
      { name: 'ForceDrain', type: 'switch' },
      { name: 'Wait', type: 'switch' },
      clusterParameter,
    ],
    omittedParameters: ['RetryDrainOnFailure', 'AvoidPlacement'],
    confirmation: 'onRequest',
    examples: ['Suspend-ClusterNode NODE1 -Drain -Wait'],
    change: (call) => changeNodes(call, (node) => suspendNode(call, node)),
  },
  {
    ...common,
    name: 'Resume-ClusterNode',
    parameters: [
      nameParameter,
      {
        name: 'Failback',
        type: 'string',
        isPositional: true,
        choices: ['Immediate', 'NoFailback', 'Policy'],
      },
      clusterParameter,
    ],
    examples: [
      'Resume-ClusterNode NODE1 -Failback Immediate',
      'Get-ClusterNode | where State -eq Paused | Resume-ClusterNode',
    ],
    change: (call) => changeNodes(call, (node) => resumeNode(call, node)),
  },
  {
    name: 'Add-ClusterNode',
    parameters: [
      { ...nameParameter, suggest: listServerNames },
      { name: 'NoStorage', type: 'switch' },
      clusterParameter,
    ],
    inputs: ['Cluster'],
    examples: ['Add-ClusterNode NODE3'],
    change: addNodes,
  },
  {
    name: 'Remove-ClusterNode',
    parameters: [nameParameter, { name: 'Force', type: 'switch' }, clusterParameter, waitParameter],
    omittedParameters: ['IgnoreStorageConnectivityLoss', 'CleanupDisks'],
    inputs: ['Cluster', 'ClusterNode'],
    confirmation: 'always',
    examples: ['Remove-ClusterNode NODE3 -Force'],
    change: removeNodes,
  },
  {
    name: 'Clear-ClusterNode',
    parameters: [
      { ...nameParameter, suggest: listServerNames },
      { name: 'Force', type: 'switch' },
      clusterParameter,
      waitParameter,
    ],
    omittedParameters: ['CleanupDisks'],
    inputs: ['ClusterNode'],
    worksWithoutCluster: true,
    confirmation: 'always',
    examples: ['Clear-ClusterNode NODE3 -Force'],
    change: clearNodes,
  },
];
