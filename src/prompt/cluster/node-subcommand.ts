import type { ComputerNode, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  findNodeByName,
  isNodeKeptWaiting,
  listClusterNodes,
  nodeState,
} from '#domain/selectors';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
} from '../responses.ts';
import type { PromptMessageKey } from '../text-keys.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { interfaceTable, listNetInterfaces, nodeTable } from './listings.ts';
import type { SubcommandCall, SubcommandSpec } from './options.ts';
import { type PropertySpec, storedDword, storedString } from './properties.ts';
import { getOrSetProperties, propertyOptions } from './property-commands.ts';
import { parseWaitOption } from './waits.ts';

type NodeCommand = 'pauseNode' | 'resumeNode' | 'evictNode' | 'cleanUpNode';

export const nodeProperties: readonly PropertySpec<ComputerNode, never>[] = [
  { name: 'NodeName', format: 'string', read: (_, node) => node.name },
  { name: 'NodeHighestVersion', format: 'dword', read: () => 332_494 },
  { name: 'NodeLowestVersion', format: 'dword', read: () => 199_510 },
  { name: 'MajorVersion', format: 'dword', read: () => 5 },
  { name: 'MinorVersion', format: 'dword', read: () => 2 },
  { name: 'BuildNumber', format: 'dword', read: () => 3_790 },
  {
    name: 'CSDVersion',
    format: 'string',
    read: (_, { servicePack }) => (servicePack === undefined ? '' : `Service Pack ${servicePack}`),
  },
  storedString('Description'),
  storedDword('EnableEventLogReplication', 1, 1),
];

/** Implements `cluster node` (C-2). */
export const nodeSubcommand: SubcommandSpec = {
  options: {
    status: { spelling: 'stat[us]', value: 'none' },
    pause: { spelling: 'pause', value: 'none' },
    resume: { spelling: 'resume', value: 'none' },
    evict: { spelling: 'evict', value: 'none' },
    forceCleanup: { spelling: 'force[cleanup]', value: 'none' },
    start: { spelling: 'start', value: 'none' },
    stop: { spelling: 'stop', value: 'none' },
    listInterfaces: { spelling: 'listint[erfaces]', value: 'none' },
    ...propertyOptions,
    wait: {
      spelling: 'wait',
      value: 'seconds',
      addsTo: ['evict', 'forceCleanup', 'start', 'stop', 'pause', 'resume'],
    },
  },
  fallback: 'status',
  together: ['prop', 'priv'],
  withoutCluster: ['start', 'stop', 'forceCleanup'],
  actions: {
    status: (call) => status(call),
    pause: (call) => withNodeName(call, (name) => change(call, name, 'pauseNode', 'node.pausing')),
    resume: (call) => withNodeName(call, (name) => change(call, name, 'resumeNode', 'node.resuming')),
    evict: (call) => withNodeName(call, (name) => change(call, name, 'evictNode', 'node.evicting')),
    forceCleanup: (call) => change(call, call.name ?? call.local.name, 'cleanUpNode', 'node.cleaning'),
    start: (call) => controlService(call, 'startClusterService', 'node.starting'),
    stop: (call) => controlService(call, 'stopClusterService', 'node.stopping'),
    listInterfaces: (call) => listInterfaces(call),
    prop: (call) => handleProperties(call),
    priv: (call) => handleProperties(call),
  },
};

function withNodeName(call: SubcommandCall, handler: (name: string) => ProgramResponse): ProgramResponse {
  return call.name === null ? usageErrorResponse('node', 'usage.missingName') : handler(call.name);
}

/** Returns the named node, or all nodes if the command line has no name. */
function selectNodes({ world, name }: SubcommandCall): readonly ComputerNode[] {
  const all = listClusterNodes(world);
  return name === null ? all : all.filter((node) => node.name.toLowerCase() === name.toLowerCase());
}

function status(call: SubcommandCall): ProgramResponse {
  const nodes = selectNodes(call);
  if (nodes.length === 0) return systemErrorResponse(5042);
  const heading =
    call.name === null
      ? messageLine('listing.allNodes')
      : messageLine('listing.node', { name: nodes[0]?.name ?? '' });
  return outputResponse([heading, blankLine, nodeTable(call.world, nodes)]);
}

function listInterfaces(call: SubcommandCall): ProgramResponse {
  const nodes = selectNodes(call);
  if (nodes.length === 0) return systemErrorResponse(5042);
  const interfaces = listNetInterfaces(call.world).filter(({ node }) => nodes.includes(node));
  const heading =
    call.name === null
      ? messageLine('listing.allInterfaces')
      : messageLine('listing.interfacesOfNode', { name: nodes[0]?.name ?? '' });
  return outputResponse([heading, blankLine, interfaceTable(call.world, interfaces)]);
}

function handleProperties(call: SubcommandCall): ProgramResponse {
  const nodes = selectNodes(call);
  if (nodes.length === 0) return systemErrorResponse(5042);
  return getOrSetProperties(
    call,
    nodes.map((row) => ({
      label: row.name,
      row,
      object: { kind: 'node', name: row.name },
      common: nodeProperties,
      private: [],
    })),
  );
}

/** Issues a node command and prints the node's new state. */
function change(
  call: SubcommandCall,
  typed: string,
  type: NodeCommand,
  opening: PromptMessageKey,
): ProgramResponse {
  const node = findNodeByName(call.world, typed);
  const name = node?.name ?? typed;
  return commandResponse({
    commands: [type === 'evictNode' ? { type, node: name, evenIfActive: true } : { type, node: name }],
    opening: [messageLine(opening, { name })],
    ...parseWaitOption(call, () => true),
    tellsWarnings: true,
    getOutput: (world) => {
      const remaining = listClusterNodes(world).filter((row) => row.id === node?.id);
      return remaining.length === 0
        ? [messageLine('node.done', { name })]
        : [blankLine, nodeTable(world, remaining)];
    },
  });
}

/** Whether the Cluster service on a node is in a stable state, rather than starting or stopping. */
export function isClusterServiceSettled(world: World, node: ComputerNode | undefined): boolean {
  if (node === undefined || isNodeKeptWaiting(world, node.id)) return true;
  const path = chartStatePath(world, clusterServiceChartId(node.id));
  return ['up', 'paused', 'stopped', 'waitingForRestart', 'hung', ''].includes(path);
}

function controlService(
  call: SubcommandCall,
  type: 'startClusterService' | 'stopClusterService',
  opening: PromptMessageKey,
): ProgramResponse {
  const typed = call.name ?? call.local.name;
  const node = findNodeByName(call.world, typed);
  const name = node?.name ?? typed;
  const starts = type === 'startClusterService';
  return commandResponse({
    commands: [{ type, node: name }],
    opening: [messageLine(opening, { name })],
    ...parseWaitOption(call, (world) => isClusterServiceSettled(world, node)),
    getOutput: (world) => [blankLine, nodeTable(world, node === undefined ? [] : [node])],
    getFailureCode: (world) => {
      const waited = node !== undefined && isClusterServiceSettled(world, node);
      return waited && starts && nodeState(world, node.id) === 'Down' ? 1067 : null;
    },
  });
}
