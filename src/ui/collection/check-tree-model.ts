import { findTreeNode, type TreeNode } from './tree-model.ts';

export type CheckState = 'checked' | 'mixed' | 'cleared';

export function listLeafIds(node: TreeNode): readonly string[] {
  return node.children === undefined || node.children.length === 0
    ? [node.id]
    : node.children.flatMap(listLeafIds);
}

export function getCheckState(node: TreeNode, checkedIds: readonly string[]): CheckState {
  const leaves = listLeafIds(node);
  if (leaves.every((id) => checkedIds.includes(id))) return 'checked';
  return leaves.some((id) => checkedIds.includes(id)) ? 'mixed' : 'cleared';
}

/** Lists the nodes, at any depth, whose leaves are all checked. */
export function listCheckedNodeIds(nodes: readonly TreeNode[], checkedIds: readonly string[]): string[] {
  return nodes.flatMap((node) => [
    ...(getCheckState(node, checkedIds) === 'checked' ? [node.id] : []),
    ...listCheckedNodeIds(node.children ?? [], checkedIds),
  ]);
}

/** Returns the checked leaves after the user has changed the set of checked nodes to `nodeIds`. */
export function applyCheckedNodes(
  nodes: readonly TreeNode[],
  checkedIds: readonly string[],
  nodeIds: readonly string[],
): readonly string[] {
  const before = listCheckedNodeIds(nodes, checkedIds);
  const listLeavesOnlyIn = (ids: readonly string[], others: readonly string[]) =>
    ids.flatMap((id) => {
      const node = others.includes(id) ? undefined : findTreeNode(nodes, id);
      return node === undefined ? [] : listLeafIds(node);
    });
  const added = listLeavesOnlyIn(nodeIds, before);
  const removed = listLeavesOnlyIn(before, nodeIds);
  return nodes
    .flatMap(listLeafIds)
    .filter((id) => added.includes(id) || (checkedIds.includes(id) && !removed.includes(id)));
}
