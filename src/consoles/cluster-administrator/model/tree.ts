import type { ComputerNode, World } from '#domain';
import { listClusterNodes, rows } from '#domain/selectors';
import { type ClusterObject, type ObjectDisplayName, objectKey } from './cluster-object.ts';
import { type DisplayState, groupDisplayState, networkDisplayState, nodeDisplayState } from './states.ts';

/** An item in the console tree. */
export interface TreeRow {
  /** Unique within the tree. A group has different keys under Groups and under its owner node. */
  readonly key: string;
  readonly object: ClusterObject;
  readonly label: ObjectDisplayName;
  /** Null for items that have no state, such as folders. */
  readonly state: DisplayState | null;
  readonly children: readonly TreeRow[];
}

/** Builds the console tree (U-1 to U-6), or returns null if there is no cluster. */
export function buildClusterTree(world: World): TreeRow | null {
  if (world.cluster === null) return null;
  return {
    key: 'cluster',
    object: { kind: 'cluster' },
    label: { text: world.cluster.name },
    state: null,
    children: [
      {
        key: 'groups',
        object: { kind: 'groups' },
        label: { key: 'folder.groups' },
        state: null,
        children: groupRows(world, null),
      },
      folder('resources'),
      {
        key: 'configuration',
        object: { kind: 'configuration' },
        label: { key: 'folder.configuration' },
        state: null,
        children: [
          folder('resourceTypes'),
          {
            key: 'networks',
            object: { kind: 'networks' },
            label: { key: 'folder.networks' },
            state: null,
            children: networkRows(world),
          },
          folder('interfaces'),
        ],
      },
      ...listClusterNodes(world).map((node) => nodeRow(world, node)),
    ],
  };
}

export function findRow(root: TreeRow, key: string): TreeRow | null {
  if (root.key === key) return root;
  for (const child of root.children) {
    const found = findRow(child, key);
    if (found !== null) return found;
  }
  return null;
}

/** Finds the child row for an object, so that opening it in the list can select it in the tree. */
export function findChildRow(row: TreeRow, object: ClusterObject): TreeRow | null {
  const wanted = objectKey(object);
  return row.children.find((child) => objectKey(child.object) === wanted) ?? null;
}

/** Returns the keys of the rows that start expanded: the root, Groups and each node. */
export function defaultExpandedKeys(root: TreeRow): readonly string[] {
  const nodes = root.children.filter((child) => child.object.kind === 'node');
  return [root.key, 'groups', ...nodes.map((node) => node.key)];
}

function folder(kind: 'resources' | 'resourceTypes' | 'interfaces'): TreeRow {
  return { key: kind, object: { kind }, label: { key: `folder.${kind}` }, state: null, children: [] };
}

function groupRows(world: World, owner: ComputerNode | null): readonly TreeRow[] {
  return rows(world, 'group')
    .filter((group) => owner === null || group.owner === owner.id)
    .map((group) => ({
      key: owner === null ? group.id : `${owner.id}/${group.id}`,
      object: { kind: 'group', id: group.id },
      label: { text: group.name },
      state: groupDisplayState(world, group),
      children: [],
    }));
}

function networkRows(world: World): readonly TreeRow[] {
  return rows(world, 'network').map((network) => ({
    key: network.id,
    object: { kind: 'network', id: network.id },
    label: { text: network.name },
    state: networkDisplayState(world, network.id),
    children: [],
  }));
}

function nodeRow(world: World, node: ComputerNode): TreeRow {
  return {
    key: node.id,
    object: { kind: 'node', id: node.id },
    label: { text: node.name },
    state: nodeDisplayState(world, node.id),
    children: [
      {
        key: `${node.id}/groups`,
        object: { kind: 'activeGroups', node: node.id },
        label: { key: 'folder.activeGroups' },
        state: null,
        children: groupRows(world, node),
      },
      {
        key: `${node.id}/resources`,
        object: { kind: 'activeResources', node: node.id },
        label: { key: 'folder.activeResources' },
        state: null,
        children: [],
      },
      {
        key: `${node.id}/interfaces`,
        object: { kind: 'nodeInterfaces', node: node.id },
        label: { key: 'folder.interfaces' },
        state: null,
        children: [],
      },
    ],
  };
}
