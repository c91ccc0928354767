import type { ClusterNetwork, ComputerNode, Group, Resource, World } from '#domain';
import {
  findNicOnNetwork,
  groupState,
  interfaceState,
  listClusterNodes,
  networkState,
  nodeState,
  resourceState,
  rows,
} from '#domain/selectors';
import type { PromptOutputItem } from '../prompt-types.ts';
import { tableOutput } from '../responses.ts';
import { columns } from './columns.ts';

/** Returns a node's name, or an empty string if the node no longer exists. */
export function nodeName(world: World, id: ComputerNode['id']): string {
  return world.entities.node[id]?.name ?? '';
}

/** Builds a table with Node, Node ID and Status columns. */
export function nodeTable(world: World, nodes: readonly ComputerNode[]): PromptOutputItem {
  return tableOutput(
    [columns.node, columns.nodeId, columns.nodeStatus],
    nodes.map((node) => [node.name, String(node.nodeNumber ?? ''), nodeState(world, node.id)]),
  );
}

/** Builds a table with Group, Node and Status columns. */
export function groupTable(world: World, groups: readonly Group[]): PromptOutputItem {
  return tableOutput(
    [columns.group, columns.owner, columns.status],
    groups.map((group) => [group.name, nodeName(world, group.owner), groupState(world, group)]),
  );
}

/** Builds a table with Resource, Group, Node and Status columns. */
export function resourceTable(world: World, resources: readonly Resource[]): PromptOutputItem {
  return tableOutput(
    [columns.resource, columns.group, columns.owner, columns.status],
    resources.map((resource) => {
      const group = world.entities.group[resource.group];
      const owner = group === undefined ? '' : nodeName(world, group.owner);
      const mode = resource.maintenance === true ? '(Maintenance)' : '';
      return [resource.name, group?.name ?? '', owner, resourceState(world, resource.id) + mode];
    }),
  );
}

/** Builds a table with Network and Status columns. */
export function networkTable(world: World, networks: readonly ClusterNetwork[]): PromptOutputItem {
  return tableOutput(
    [columns.network, columns.status],
    networks.map((network) => [network.name, networkState(world, network.id)]),
  );
}

/** A node's connection to a cluster network. */
export interface NetInterface {
  readonly node: ComputerNode;
  readonly network: ClusterNetwork;
}

/** Returns all cluster network interfaces, ordered by node ID and then by network. */
export function listNetInterfaces(world: World): readonly NetInterface[] {
  return listClusterNodes(world).flatMap((node) =>
    rows(world, 'network')
      .filter((network) => findNicOnNetwork(world, node.id, network) !== undefined)
      .map((network) => ({ node, network })),
  );
}

/** Builds a table with Node, Network and Status columns. */
export function interfaceTable(world: World, interfaces: readonly NetInterface[]): PromptOutputItem {
  return tableOutput(
    [columns.node, columns.network, columns.status],
    interfaces.map(({ node, network }) => [
      node.name,
      network.name,
      interfaceState(world, node.id, network.id),
    ]),
  );
}

/** Builds a single-column table of names. */
export function singleColumnTable(column: keyof typeof columns, names: readonly string[]): PromptOutputItem {
  return tableOutput(
    [columns[column]],
    names.map((name) => [name]),
  );
}
