import type { ComputerNode, World } from '#domain';
import {
  activeClusterName,
  clusterNameResource,
  findNodeByName,
  getActiveNetworkName,
  isBlockedByFirewall,
  isClusterAuthenticationBroken,
  isLocalAdministrator,
  isNodeOperational,
  listOperationalMemberIds,
  loggedOnUser,
  nicsOf,
  resourceState,
  rows,
  sameName,
} from '#domain/selectors';
import { getExampleNames } from '../example-names.ts';
import { withNoEffectNote } from '../programs/switch-table.ts';
import type { Program, ProgramResponse } from '../prompt-types.ts';
import { messageLine, outputResponse, systemErrorResponse, systemLine } from '../responses.ts';
import type { PromptMessageKey } from '../text-keys.ts';
import { type ClusterObjectType, parseClusterCommandLine } from './cluster-command-line.ts';
import { clusterRootCommand } from './cluster-root-command.ts';
import { groupSubcommand } from './group-subcommand.ts';
import { netInterfaceSubcommand, networkSubcommand } from './network-subcommands.ts';
import { nodeSubcommand } from './node-subcommand.ts';
import { resolveOptions, type SubcommandSpec } from './options.ts';
import { resourceSubcommand } from './resource-subcommand.ts';
import { resourceTypeSubcommand } from './resource-type-subcommand.ts';

/** The cluster.exe subcommands by object type. */
export const clusterSubcommands: Readonly<Record<ClusterObjectType, SubcommandSpec>> = {
  cluster: clusterRootCommand,
  node: nodeSubcommand,
  group: groupSubcommand,
  resource: resourceSubcommand,
  resourceType: resourceTypeSubcommand,
  network: networkSubcommand,
  netInterface: netInterfaceSubcommand,
};

/** Simulates cluster.exe (C-1 to C-13). */
export const clusterProgram: Program = ({ world, at, words }) => {
  const read = parseClusterCommandLine(words);
  if (!read.ok) return read.error;
  const line = read.value;
  const spec = clusterSubcommands[line.object];
  const local = findNodeByName(world, at.node);
  if (line.options.some(({ word }) => /^(\?|h|help)$/i.test(word))) return help(world, line.object);
  const options = resolveOptions(line, spec);
  if (!options.ok) return options.error;
  const { uses, main } = options.value;
  const action = spec.actions[main];
  if (action === undefined) return help(world, line.object);
  if (local === undefined) return systemErrorResponse(5042);
  // Only the password can be changed on several clusters at once (O-22).
  const names = main === 'changePass' ? (line.cluster?.split(',') ?? [null]) : [line.cluster];
  if (!spec.withoutCluster.includes(main)) {
    if (!names.every((name) => findConnectedNode(world, local.name, name) !== undefined))
      return systemErrorResponse(1722);
    const user = loggedOnUser(local);
    // The engine checks the permissions for adding a node, on every computer that is involved (L-47).
    if (main !== 'addNodes' && user !== null && !isLocalAdministrator(world, local, user))
      return systemErrorResponse(5, systemLine('cluster.notAdministrator', { user, node: local.name })); // O-38
    // Only a local connection bypasses network authentication (K-27, K-28).
    if (isClusterAuthenticationBroken(world) && names.some((name) => name !== null && name !== '.'))
      return systemErrorResponse(5);
  } else if (line.object === 'node' && !isKnownClusterName(world, line.cluster))
    return systemErrorResponse(1722);
  const connectedNode = (findConnectedNode(world, local.name, line.cluster) ?? local).name;
  const ignored = uses.filter(([id]) => spec.options[id]?.noEffectOn?.includes(main) === true);
  return withNoEffectNote(
    action({ world, at, local, connectedNode, name: line.name, cluster: line.cluster, uses }),
    ignored.map(([, { word }]) => `/${word}`),
  );
};

function help(world: World, object: ClusterObjectType): ProgramResponse {
  const key: PromptMessageKey = `help.${object}`;
  return outputResponse([messageLine(key, getExampleNames(world))]);
}

const LOCAL_HOST = /^(\.|localhost|127\.0\.0\.1)$/i;

/** Whether the name or address belongs to the cluster or to a server, even if it is down. */
function isKnownClusterName(world: World, typed: string | null): boolean {
  if (typed === null || LOCAL_HOST.test(typed)) return true;
  const known = [
    activeClusterName(world),
    ...rows(world, 'node').flatMap((row) => [row.name, ...nicsOf(world, row).map(({ address }) => address)]),
    ...rows(world, 'resource').flatMap((row) => [getActiveNetworkName(row), row.parameters.address]),
  ];
  return known.some((name) => namesHost(world, name, typed));
}

const namesHost = (world: World, name: string | null | undefined, typed: string): boolean =>
  typeof name === 'string' && [name, `${name}.${world.directory.domain}`].some((one) => sameName(one, typed));

/**
 * Returns the node that answers to the name or address of a node or virtual server, or the local one if there
 * is no name. Returns undefined if the cluster is not reachable in that way (C-12).
 */
function findConnectedNode(world: World, local: string, typed: string | null): ComputerNode | undefined {
  const host = typed === null || LOCAL_HOST.test(typed) ? local : typed;
  const isHost = (name?: string | null): boolean => namesHost(world, name, host);
  const node = rows(world, 'node').find(
    (row) => isHost(row.name) || nicsOf(world, row).some(({ address }) => address === host),
  );
  const from = findNodeByName(world, local);
  const allowsRpc = (to: ComputerNode): boolean =>
    from === undefined || !isBlockedByFirewall(world.surroundings, 'rpc', from.id, to.id); // K-19
  if (node !== undefined) {
    const isServing = world.cluster !== null && node.clusterMember && isNodeOperational(world, node.id);
    return isServing && allowsRpc(node) ? node : undefined;
  }
  const [member] = listOperationalMemberIds(world);
  if (member === undefined) return undefined;
  if (clusterNameResource(world) === undefined && isHost(activeClusterName(world)))
    return world.entities.node[member];
  return rows(world, 'resource')
    .filter((row) => isHost(getActiveNetworkName(row)) || row.parameters.address === host)
    .filter(({ id }) => resourceState(world, id) === 'Online')
    .flatMap(({ group }) => world.entities.node[world.entities.group[group]?.owner ?? 'node:'] ?? [])
    .find(allowsRpc);
}
