import type { IconName, IconOverlayName } from '../icon/icon.tsx';

export interface TreeNode {
  readonly id: string;
  readonly label: string;
  readonly icon?: IconName;
  readonly state?: IconOverlayName | undefined;
  /** The screen reader text for the state overlay, such as "Down". */
  readonly stateText?: string | undefined;
  readonly children?: readonly TreeNode[];
}

/** Lists the IDs of all nodes that have children. Use it to expand an entire tree. */
export function listBranchIds(nodes: readonly TreeNode[]): readonly string[] {
  return nodes.flatMap((node) =>
    node.children !== undefined && node.children.length > 0 ? [node.id, ...listBranchIds(node.children)] : [],
  );
}

/** Finds a node by ID at any depth. */
export function findTreeNode(nodes: readonly TreeNode[], id: string): TreeNode | undefined {
  for (const node of nodes) {
    if (node.id === id) return node;
    const inside = findTreeNode(node.children ?? [], id);
    if (inside !== undefined) return inside;
  }
  return undefined;
}
