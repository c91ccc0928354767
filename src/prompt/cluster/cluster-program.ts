import {
  clusterNameResource,
  clusterNetworkName,
  isServing,
  nodeNamed,
  resourceState,
  servingMembers,
  type World,
} from '#domain';
import { printed, say, systemError } from '../answers.ts';
import type { Answer, Program } from '../prompt-types.ts';
import type { PromptKey } from '../text-keys.ts';
import { type ClusterObject, readClusterLine } from './cluster-line.ts';
import { clusterObject } from './cluster-object.ts';
import { groupObject } from './group-object.ts';
import { netInterfaceObject, networkObject } from './network-objects.ts';
import { nodeObject } from './node-object.ts';
import { type ObjectSpec, readOptions } from './options.ts';
import { resourceObject } from './resource-object.ts';
import { resourceTypeObject } from './resource-type-object.ts';

/** The cluster.exe subcommands by object type. */
export const clusterObjects: Readonly<Record<ClusterObject, ObjectSpec>> = {
  cluster: clusterObject,
  node: nodeObject,
  group: groupObject,
  resource: resourceObject,
  resourceType: resourceTypeObject,
  network: networkObject,
  netInterface: netInterfaceObject,
};

/** Simulates cluster.exe (C-1 to C-13). */
export const clusterProgram: Program = ({ world, at, words }) => {
  const read = readClusterLine(words);
  if (!read.ok) return read.error;
  const line = read.value;
  const spec = clusterObjects[line.object];
  const local = nodeNamed(world, at.node);
  if (line.options.some(({ word }) => /^(\?|h|help)$/i.test(word))) return help(line.object);
  const options = readOptions(line, spec);
  if (!options.ok) return options.error;
  const { uses, main } = options.value;
  const action = spec.actions[main];
  if (action === undefined) return help(line.object);
  if (local === undefined) return systemError(5042);
  if (!spec.withoutCluster.includes(main) && !answers(world, local.name, line.cluster))
    return systemError(1722);
  return action({ world, at, local, name: line.name, cluster: line.cluster, uses });
};

function help(object: ClusterObject): Answer {
  const key: PromptKey = `help.${object}`;
  return printed([say(key)]);
}

/**
 * Whether the cluster is reachable through the given node name or cluster name, or locally if there is no
 * name (C-12).
 */
function answers(world: World, local: string, typed: string | null): boolean {
  const name = (typed === null || typed === '.' ? local : typed).toLowerCase();
  const node = nodeNamed(world, name);
  if (node !== undefined) return world.cluster !== null && node.clusterMember && isServing(world, node.id);
  if (clusterNetworkName(world)?.toLowerCase() !== name || servingMembers(world).length === 0) return false;
  const named = clusterNameResource(world);
  return named === undefined || resourceState(world, named.id) === 'Online';
}
