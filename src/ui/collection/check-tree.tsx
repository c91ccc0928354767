import type { ReactNode } from 'react';
import { type Selection, Tree } from 'react-aria-components';
import { applyCheckedNodes, getCheckState, listCheckedNodeIds, listLeafIds } from './check-tree-model.ts';
import { listBranchIds, type TreeNode } from './tree-model.ts';
import { renderTreeNodes } from './tree-view.tsx';

export interface CheckTreeProps {
  readonly label: string;
  readonly nodes: readonly TreeNode[];
  /** The IDs of the checked leaves. A branch derives its state from them. */
  readonly checkedIds: readonly string[];
  readonly onChange: (checkedIds: readonly string[]) => void;
  /** The screen reader text for a branch in which only some leaves are checked. */
  readonly mixedText: string;
}

/** A tree with a check box on each node. It starts fully expanded. */
export function CheckTree({ label, nodes, checkedIds, onChange, mixedText }: CheckTreeProps): ReactNode {
  const describe = (node: TreeNode): TreeNode => ({
    ...node,
    stateText: getCheckState(node, checkedIds) === 'mixed' ? mixedText : node.stateText,
    children: node.children?.map(describe) ?? [],
  });
  const onSelection = (selection: Selection) =>
    onChange(
      selection === 'all'
        ? nodes.flatMap(listLeafIds)
        : applyCheckedNodes(nodes, checkedIds, [...selection].map(String)),
    );
  const renderCheckBox = (node: TreeNode) => {
    const state = getCheckState(node, checkedIds);
    return (
      <span className="c-check-box" data-state={state} aria-hidden="true">
        <svg viewBox="0 0 9 9" width="9" height="9" aria-hidden="true">
          <path d={state === 'mixed' ? 'M2 2h5v5H2z' : 'M1 3v3l2 2 5-5V0L3 5z'} fill="currentColor" />
        </svg>
      </span>
    );
  };
  return (
    <div className="c-tree-box c-sunken">
      <Tree
        className="c-tree c-check-tree"
        aria-label={label}
        selectionMode="multiple"
        escapeKeyBehavior="none"
        selectedKeys={listCheckedNodeIds(nodes, checkedIds)}
        onSelectionChange={onSelection}
        defaultExpandedKeys={listBranchIds(nodes)}
      >
        {renderTreeNodes(nodes.map(describe), renderCheckBox)}
      </Tree>
    </div>
  );
}
