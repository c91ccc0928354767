import type { TreeNode } from './tree-model.ts';

export type CheckState = 'checked' | 'mixed' | 'cleared';

export function listLeafIds(node: TreeNode): readonly string[] {
  return node.children === undefined || node.children.length === 0
    ? [node.id]
    : node.children.flatMap(listLeafIds);
}

const flatten = (nodes: readonly TreeNode[]): readonly TreeNode[] =>
  nodes.flatMap((node) => [node, ...flatten(node.children ?? [])]);

/** Returns the state of every node, at any depth, by its ID. */
export function getCheckStates(
  nodes: readonly TreeNode[],
  checkedIds: readonly string[],
): ReadonlyMap<string, CheckState> {
  const checked = new Set(checkedIds);
  const getState = (leaves: readonly string[]): CheckState => {
    if (leaves.every((id) => checked.has(id))) return 'checked';
    return leaves.some((id) => checked.has(id)) ? 'mixed' : 'cleared';
  };
  return new Map(flatten(nodes).map((node) => [node.id, getState(listLeafIds(node))]));
}

/** Lists the nodes, at any depth, whose leaves are all checked. */
export function listCheckedNodeIds(nodes: readonly TreeNode[], checkedIds: readonly string[]): string[] {
  return [...getCheckStates(nodes, checkedIds)].flatMap(([id, state]) => (state === 'checked' ? [id] : []));
}

/** Returns the checked leaves after the user has changed the set of checked nodes to `nodeIds`. */
export function applyCheckedNodes(
  nodes: readonly TreeNode[],
  checkedIds: readonly string[],
  nodeIds: readonly string[],
): readonly string[] {
  const before = new Set(listCheckedNodeIds(nodes, checkedIds));
  const after = new Set(nodeIds);
  const getLeavesOnlyIn = (ids: ReadonlySet<string>, others: ReadonlySet<string>) =>
    new Set(
      flatten(nodes).flatMap((node) => (ids.has(node.id) && !others.has(node.id) ? listLeafIds(node) : [])),
    );
  const added = getLeavesOnlyIn(after, before);
  const removed = getLeavesOnlyIn(before, after);
  return nodes.flatMap(listLeafIds).filter((id) => added.has(id) || (before.has(id) && !removed.has(id)));
}
