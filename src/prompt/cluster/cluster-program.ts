import {
  activeClusterName,
  clusterNameResource,
  findNodeByName,
  isNodeOperational,
  listOperationalMemberIds,
  resourceState,
  type World,
} from '#domain';
import type { Program, ProgramResponse } from '../prompt-types.ts';
import { messageLine, outputResponse, systemErrorResponse } from '../responses.ts';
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
  if (line.options.some(({ word }) => /^(\?|h|help)$/i.test(word))) return help(line.object);
  const options = resolveOptions(line, spec);
  if (!options.ok) return options.error;
  const { uses, main } = options.value;
  const action = spec.actions[main];
  if (action === undefined) return help(line.object);
  if (local === undefined) return systemErrorResponse(5042);
  if (!spec.withoutCluster.includes(main) && !isClusterReachable(world, local.name, line.cluster))
    return systemErrorResponse(1722);
  return action({ world, at, local, name: line.name, cluster: line.cluster, uses });
};

function help(object: ClusterObjectType): ProgramResponse {
  const key: PromptMessageKey = `help.${object}`;
  return outputResponse([messageLine(key)]);
}

/**
 * Whether the cluster is reachable through the given node name or cluster name, or locally if there is no
 * name (C-12).
 */
function isClusterReachable(world: World, local: string, typed: string | null): boolean {
  const name = (typed === null || typed === '.' ? local : typed).toLowerCase();
  const node = findNodeByName(world, name);
  if (node !== undefined)
    return world.cluster !== null && node.clusterMember && isNodeOperational(world, node.id);
  if (activeClusterName(world)?.toLowerCase() !== name || listOperationalMemberIds(world).length === 0)
    return false;
  const nameResource = clusterNameResource(world);
  return nameResource === undefined || resourceState(world, nameResource.id) === 'Online';
}
