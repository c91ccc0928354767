import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import {
  ConsoleFrame,
  type IconName,
  type ListColumn,
  ListView,
  type MenuItem,
  SplitPane,
  StatusBar,
  type TreeNode,
  TreeView,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from './action-menu-bar.tsx';

export interface TreeListConsoleProps<Row extends { readonly id: string; readonly icon: IconName }> {
  readonly treeLabel: string;
  readonly nodes: readonly TreeNode[];
  /** The IDs of the initially expanded branches. */
  readonly openIds: readonly string[];
  /** The ID of the selected tree item. */
  readonly place: string;
  readonly placeLabel: string;
  readonly onPlace: (place: string) => void;
  readonly listLabel: string;
  /** Replaces the default text of an empty list. */
  readonly emptyText?: string;
  readonly rows: readonly Row[];
  readonly columns: readonly ListColumn<Row>[];
  readonly onOpen: (id: string) => void;
  /** Builds the Properties menu item for a row. `id` is null if no row is selected. */
  readonly properties: (id: string | null) => MenuItem;
  /** Builds the Delete menu item, which the Delete key also runs. */
  readonly deleteItem?: (id: string | null) => MenuItem;
  /** Menu items that apply to the whole console. */
  readonly actions?: readonly MenuItem[];
  readonly fitsColumns?: boolean;
  /** The tree pane's share of the width, from 0 to 1. */
  readonly share: number;
  /** Text for a second status bar section. */
  readonly status?: string;
  /** The open property sheet, if any. */
  readonly children?: ReactNode;
}

/** The layout for simple Windows consoles: a tree, a list and an Action menu with a Properties command. */
export function TreeListConsole<Row extends { readonly id: string; readonly icon: IconName }>(
  props: TreeListConsoleProps<Row>,
): ReactNode {
  const { place, rows, properties, deleteItem, status } = props;
  const { t } = useTranslation('consoles-windows');
  const [expanded, setExpanded] = useRetainedState('treeList.expanded', props.openIds);
  const [selected, setSelected] = useRetainedState<string | null>('treeList.selected', null);
  const chosen = rows.some(({ id }) => id === selected) ? selected : null;
  const menuOf = (id: string | null) => [
    ...(props.actions ?? []),
    ...(deleteItem === undefined ? [] : [deleteItem(id)]),
    properties(id),
  ];
  const onDelete = (id: string) => {
    const item = deleteItem?.(id);
    if (item?.isDisabled !== true) item?.onAction?.();
  };
  return (
    <ConsoleFrame
      menuBar={<ActionMenuBar entries={menuOf(chosen)} />}
      statusBar={
        <StatusBar
          parts={[t('common.objects', { count: rows.length }), ...(status === undefined ? [] : [status])]}
        />
      }
    >
      <SplitPane
        firstLabel={props.treeLabel}
        secondLabel={props.placeLabel}
        initialShare={props.share}
        first={
          <TreeView
            label={props.treeLabel}
            nodes={props.nodes}
            expandedIds={expanded}
            onExpandedChange={setExpanded}
            selectedId={place}
            onSelect={props.onPlace}
          />
        }
        second={
          <ListView
            label={props.listLabel}
            rows={rows}
            columns={props.columns}
            icon={(row) => ({ name: row.icon })}
            selectedId={chosen}
            onSelect={setSelected}
            onOpen={props.onOpen}
            contextMenu={(id) => (id === null ? [] : menuOf(id))}
            onDelete={onDelete}
            fitsColumns={props.fitsColumns === true}
            emptyText={props.emptyText}
          />
        }
      />
      {props.children}
    </ConsoleFrame>
  );
}
