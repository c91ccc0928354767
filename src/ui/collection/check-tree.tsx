import { type ReactNode, useState } from 'react';
import { type Selection, Tree } from 'react-aria-components';
import { applyCheckedNodes, getCheckStates, listCheckedNodeIds, listLeafIds } from './check-tree-model.ts';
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
  /** By default, all branches start expanded. */
  readonly initiallyExpandedIds?: readonly string[];
}

/** A tree with a check box on each node. */
export function CheckTree(props: CheckTreeProps): ReactNode {
  const { label, nodes, checkedIds, onChange, mixedText } = props;
  const [expandedIds, setExpandedIds] = useState(() => props.initiallyExpandedIds ?? listBranchIds(nodes));
  const states = getCheckStates(nodes, checkedIds);
  const describe = (node: TreeNode): TreeNode => ({
    ...node,
    stateText: states.get(node.id) === 'mixed' ? mixedText : node.stateText,
    // A collapsed branch can have thousands of children, and one is enough to make it expandable.
    children: node.children?.slice(0, expandedIds.includes(node.id) ? undefined : 1).map(describe) ?? [],
  });
  const onSelection = (selection: Selection) =>
    onChange(
      selection === 'all'
        ? nodes.flatMap(listLeafIds)
        : applyCheckedNodes(nodes, checkedIds, [...selection].map(String)),
    );
  const renderCheckBox = (node: TreeNode) => {
    const state = states.get(node.id);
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
        expandedKeys={expandedIds}
        onExpandedChange={(keys) => setExpandedIds([...keys].map(String))}
      >
        {renderTreeNodes(nodes.map(describe), renderCheckBox)}
      </Tree>
    </div>
  );
}
