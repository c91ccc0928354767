import { dequal } from 'dequal/lite';
import { memo, type ReactNode, useState } from 'react';
import {
  type Key,
  type Selection,
  Tree,
  TreeItem,
  TreeItemContent,
  type TreeProps,
} from 'react-aria-components';
import { Icon } from '../icon/icon.tsx';
import type { MenuEntry } from '../menu/menu-model.ts';
import { useContextMenu } from '../menu/use-context-menu.tsx';
import { useStableCallback } from '../use-stable-callback.ts';
import { VisuallyHidden } from '../visually-hidden.tsx';
import { findRowKey } from './find-row-key.ts';
import type { TreeNode } from './tree-model.ts';
import { TreeToggle } from './tree-toggle.tsx';

export interface TreeViewProps {
  readonly label: string;
  readonly nodes: readonly TreeNode[];
  readonly selectedId?: string | null;
  readonly onSelect?: (id: string) => void;
  /**
   * The controlled set of expanded nodes. If omitted, the tree manages it, starting from
   * `defaultExpandedIds`.
   */
  readonly expandedIds?: readonly string[];
  readonly defaultExpandedIds?: readonly string[];
  readonly onExpandedChange?: (ids: readonly string[]) => void;
  /** Called on double-click or Enter. */
  readonly onOpen?: (id: string) => void;
  /** Returns a node's context menu. As in Windows Explorer, opening the menu also selects the node. */
  readonly contextMenu?: (id: string) => readonly MenuEntry[];
}

/** A classic Windows tree view with dotted lines and plus/minus buttons. Selection follows focus. */
export function TreeView(props: TreeViewProps): ReactNode {
  const [ownExpanded, setOwnExpanded] = useState<readonly string[]>(props.defaultExpandedIds ?? []);
  const expanded = props.expandedIds ?? ownExpanded;
  const menu = useContextMenu((target) => {
    const id = findRowKey(target);
    if (id === null || props.contextMenu === undefined) return [];
    props.onSelect?.(id);
    return props.contextMenu(id);
  });
  const onSelectionChange = useStableCallback((selection: Selection) => {
    const [first] = selection === 'all' ? [] : selection;
    if (first !== undefined) props.onSelect?.(String(first));
  });
  const onExpandedChange = useStableCallback((keys: Set<Key>) => {
    const ids = [...keys].map(String);
    setOwnExpanded(ids);
    props.onExpandedChange?.(ids);
  });
  const onAction = useStableCallback((key: Key) => props.onOpen?.(String(key)));
  return (
    <div className="c-tree-box c-sunken" {...menu.props}>
      <NodeTree
        nodes={props.nodes}
        aria-label={props.label}
        selectedKeys={props.selectedId ? [props.selectedId] : []}
        onSelectionChange={onSelectionChange}
        expandedKeys={expanded}
        onExpandedChange={onExpandedChange}
        {...(props.onOpen && { onAction })}
      />
      {menu.menu}
    </div>
  );
}

type NodeTreeProps = TreeProps<never> & { readonly nodes: readonly TreeNode[] };

/** Compares its props by value, for the same reason as `ListTable`. */
const NodeTree = memo(function NodeTree({ nodes, ...props }: NodeTreeProps): ReactNode {
  return (
    <Tree
      className="c-tree"
      selectionMode="single"
      selectionBehavior="replace"
      disallowEmptySelection
      {...props}
    >
      {renderTreeNodes(nodes)}
    </Tree>
  );
}, dequal);

/**
 * Renders nodes recursively. `renderMark` adds content before a node's icon. `guides` says whether each
 * ancestor's guide line continues below this row.
 */
export function renderTreeNodes(
  nodes: readonly TreeNode[],
  renderMark?: (node: TreeNode) => ReactNode,
  guides: readonly boolean[] = [],
): ReactNode {
  return nodes.map((node, index) => {
    const isLast = index === nodes.length - 1;
    const children = node.children ?? [];
    return (
      <TreeItem key={node.id} id={node.id} textValue={getAccessibleName(node)} className="c-tree-row">
        <TreeItemContent>
          {({ isExpanded }) => (
            <Row
              node={node}
              mark={renderMark?.(node)}
              guides={guides}
              isLast={isLast}
              isExpanded={isExpanded}
              hasChildren={children.length > 0}
            />
          )}
        </TreeItemContent>
        {renderTreeNodes(children, renderMark, [...guides, !isLast])}
      </TreeItem>
    );
  });
}

interface RowProps {
  readonly node: TreeNode;
  readonly mark: ReactNode;
  readonly guides: readonly boolean[];
  readonly isLast: boolean;
  readonly isExpanded: boolean;
  readonly hasChildren: boolean;
}

function Row({ node, mark, guides, isLast, isExpanded, hasChildren }: RowProps): ReactNode {
  return (
    <div className="c-tree-content">
      {guides.map((continues, level) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: guides are identified by their level
        <span key={level} className="c-tree-guide" data-line={(continues && level > 0) || undefined} />
      ))}
      <span
        className="c-tree-elbow"
        data-last={isLast || undefined}
        data-root={guides.length === 0 || undefined}
      >
        {hasChildren ? <TreeToggle isExpanded={isExpanded} /> : null}
      </span>
      {mark}
      {node.icon === undefined ? null : <Icon name={node.icon} state={node.state} />}
      <span className="c-tree-label">{node.label}</span>
      {node.stateText ? <VisuallyHidden>{` (${node.stateText})`}</VisuallyHidden> : null}
    </div>
  );
}

function getAccessibleName(node: TreeNode): string {
  return node.stateText ? `${node.label} (${node.stateText})` : node.label;
}
