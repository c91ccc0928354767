import type { ComputerNode, World } from '#domain';
import {
  findNodeByName,
  isRunningAsClusterMember,
  isWaitingForQuorum,
  listClusterNodes,
  sameName,
} from '#domain/selectors';
import { hasWildcard } from '../files/paths.ts';
import { canReachServer } from '../network/hosts.ts';
import { findServer, listServerNames } from '../programs/remote-server.ts';
import type { ProgramContext } from '../prompt-types.ts';
import type {
  Change,
  CmdletCall,
  Operation,
  ParameterName,
  ParameterSpec,
  PipelineData,
} from './cmdlet-spec.ts';
import { attempt, createError, type ScriptError, toRejectionError } from './messages.ts';
import { type ClusterObjectType, listObjects } from './objects.ts';
import { toText } from './values/convert.ts';
import { isLike } from './values/patterns.ts';
import { getTypeName, type PsObject, type Value } from './values/values.ts';

const RPC_SERVER_UNAVAILABLE = 1722;
const notFoundCodes = {
  ClusterNode: 5042,
  ClusterGroup: 5013,
  ClusterResource: 5007,
  ClusterResourceType: 5078,
  ClusterNetwork: 5045,
  ClusterNetworkInterface: 5047,
};

type NamedType = keyof typeof notFoundCodes;

export const suggestNames =
  (type: ClusterObjectType) =>
  (world: World): readonly string[] =>
    listObjects(world, type).map((object) => toText(object));

export const clusterParameter: ParameterSpec = {
  name: 'Cluster',
  type: 'string',
  suggest: suggestNames('Cluster'),
};

export const waitParameter: ParameterSpec = { name: 'Wait', type: 'number' };

export const createNameParameter = (type: ClusterObjectType): ParameterSpec => ({
  name: 'Name',
  type: 'list',
  isPositional: true,
  suggest: suggestNames(type),
});

/** Shortens a fully qualified name, and resolves the names for the local computer. */
function toHostName({ world, at }: ProgramContext, typed: string): string {
  if (typed === '.' || sameName(typed, 'localhost')) return at.node;
  const [host = '', ...domain] = typed.split('.');
  return sameName(domain.join('.'), world.directory.domain) ? host : typed;
}

export function canReach({ world, at }: ProgramContext, node: ComputerNode): boolean {
  const local = findNodeByName(world, at.node);
  return local !== undefined && canReachServer(world, local, node);
}

/** Returns a computer that the local one can reach. */
export function connectToComputer(context: ProgramContext, typed: string): ComputerNode {
  const node = findNodeByName(context.world, toHostName(context, typed));
  if (node === undefined) throw toRejectionError({ reason: 'node.unknown', params: { node: typed } });
  if (!canReach(context, node))
    throw createError('unreachable', { name: node.name, node: context.at.node }, RPC_SERVER_UNAVAILABLE);
  return node;
}

/** Like `connectToComputer`, but the name of a cluster or role leads to its owner node. */
export function connectToHost(context: ProgramContext, typed: string): ComputerNode {
  const name = toHostName(context, typed);
  const owner = findNodeByName(context.world, name) ? undefined : findServer(context, name);
  return owner ?? connectToComputer(context, typed);
}

/** Requires the name of the cluster or one of its reachable nodes. */
export function checkClusterName(context: ProgramContext, typed: string): void {
  const { world } = context;
  const name = toHostName(context, typed);
  if (world.cluster !== null && sameName(world.cluster.name, name)) return;
  if (findNodeByName(world, name)?.clusterMember !== true)
    throw createError('unknownCluster', { name }, RPC_SERVER_UNAVAILABLE);
  connectToComputer(context, name);
}

/** Requires the local computer to be a running cluster member. */
function checkLocalMembership({ world, at }: ProgramContext): void {
  const node = findNodeByName(world, at.node);
  if (node?.clusterMember !== true)
    throw createError('notClustered', { node: at.node }, RPC_SERVER_UNAVAILABLE);
  if (isRunningAsClusterMember(world, node.id)) return;
  throw createError(
    isWaitingForQuorum(world, node.id) ? 'noQuorum' : 'serviceStopped',
    { node: at.node },
    RPC_SERVER_UNAVAILABLE,
  );
}

/** Requires a running member: the local computer, or one that `-Cluster` or a piped object leads to. */
export function checkClusterAccess(
  call: CmdletCall,
  worksWithoutCluster: boolean,
  typed = call.args.Cluster?.[0],
): void {
  const { world, input } = call;
  if (typed !== undefined) checkClusterName(call, typed);
  if (worksWithoutCluster) return;
  const named = findNodeByName(world, toHostName(call, typed ?? ''));
  const members = typed === undefined && input === null ? [] : named ? [named] : listClusterNodes(world);
  if (members.some((node) => isRunningAsClusterMember(world, node.id) && canReach(call, node))) return;
  if (typed !== undefined)
    throw createError('clusterDown', { name: typed, node: call.at.node }, RPC_SERVER_UNAVAILABLE);
  checkLocalMembership(call);
}

export function getByName(
  call: CmdletCall,
  type: NamedType,
  typed: string,
  objects = listObjects(call.world, type),
): PsObject {
  const name = type === 'ClusterNode' ? toHostName(call, typed) : typed;
  const found = objects.find((object) => sameName(toText(object), name));
  if (found === undefined)
    throw createError('notFound', { name, cmdlet: `Get-${type}` }, notFoundCodes[type]);
  return found;
}

const ownerProperties: Readonly<Record<string, readonly string[]>> = {
  ClusterNode: ['OwnerNode', 'Node'],
  ClusterGroup: ['OwnerGroup'],
  ClusterResourceType: ['ResourceType'],
  ClusterNetwork: ['Network'],
};

const belongsTo = (object: PsObject, owner: Value): boolean =>
  ownerProperties[getTypeName(owner)]?.some((name) => toText(object.get(name) ?? null) === toText(owner)) ??
  true;

/** Implements a Get cmdlet. It lists the objects that belong to the pipeline input and match `-Name`. */
export const createReader = (type: NamedType) => (call: CmdletCall) => {
  const all = listObjects(call.world, type);
  const owned = call.input?.flatMap((owner) => all.filter((object) => belongsTo(object, owner))) ?? all;
  const matches = (call.args.Name ?? ['*']).flatMap((pattern) =>
    hasWildcard(pattern)
      ? owned.filter((object) => isLike(toText(object), pattern))
      : [attempt(() => getByName(call, type, pattern, owned))],
  );
  return { objects: [...new Set(matches)] };
};

/** Returns a change's output: the objects as they are afterward. */
export const createOutput = (type: ClusterObjectType, names?: readonly string[]) => (world: World) => ({
  objects: listObjects(world, type).filter((object) => names?.includes(toText(object)) ?? true),
});

/** Lists the objects that are named or piped. A node cmdlet defaults to the local node. */
export function listTargets(
  call: CmdletCall,
  type: NamedType,
  parameter: ParameterName = 'Name',
): readonly string[] {
  const piped = call.input?.filter((value) => getTypeName(value) === type).map((value) => toText(value));
  const typed =
    call.args[parameter] ??
    (piped?.length ? piped : type === 'ClusterNode' && !piped ? [call.at.node] : null);
  if (typed === null) throw createError('missingValue', { name: parameter });
  const candidates = listObjects(call.world, type).filter(
    (object) => !piped?.length || piped.includes(toText(object)),
  );
  return [...new Set(typed.map((name) => toText(getByName(call, type, name, candidates))))];
}

export function changeEach(
  call: CmdletCall,
  type: NamedType,
  toOperation: (name: string) => Operation,
  parameter?: ParameterName,
): Change {
  const names = listTargets(call, type, parameter);
  return {
    operations: names.map((name) => attempt(() => toOperation(name))),
    getOutput: createOutput(type, names),
  };
}

export const computerParameter: ParameterSpec = {
  name: 'ComputerName',
  type: 'list',
  aliases: ['cn'],
  suggest: listServerNames,
};

/** Reads from each computer that a parameter names, or else from the local one. */
export const readComputers = (
  call: CmdletCall,
  read: (node: ComputerNode) => readonly (Value | ScriptError)[],
): PipelineData => ({
  objects: (call.args.ComputerName ?? call.args.CimSession ?? [call.at.node]).flatMap((name) =>
    attempt(() => read(connectToHost(call, name))),
  ),
});

/** Selects objects by name. A name without a wildcard must exist. */
export function selectByName(
  objects: readonly PsObject[],
  patterns: readonly string[] | undefined,
  cmdlet: string,
  properties = ['Name'],
): readonly (PsObject | ScriptError)[] {
  const matches = (patterns ?? ['*']).flatMap((name): readonly (PsObject | ScriptError)[] => {
    const found = objects.filter((object) =>
      properties.some((one) => isLike(toText(object.get(one) ?? null), name)),
    );
    return found.length > 0 || hasWildcard(name) ? found : [createError('notFound', { name, cmdlet })];
  });
  return [...new Set(matches)];
}
