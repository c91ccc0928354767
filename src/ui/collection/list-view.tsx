import { type KeyboardEvent, type ReactNode, useState } from 'react';
import type { Key, Selection, SortDescriptor } from 'react-aria-components';
import { currentLanguage } from '#i18n';
import type { MenuEntry } from '../menu/menu-model.ts';
import { useContextMenu } from '../menu/use-context-menu.tsx';
import { useStableCallback } from '../use-stable-callback.ts';
import { useTranslator } from '../use-text.ts';
import { findRowKey } from './find-row-key.ts';
import { type ListColumn, type ListSort, type RowIcon, sortRows } from './list-model.ts';
import { ListTable } from './list-table.tsx';

export interface ListViewProps<Row extends { readonly id: string }> {
  readonly label: string;
  readonly columns: readonly ListColumn<Row>[];
  readonly rows: readonly Row[];
  readonly icon?: (row: Row) => RowIcon;
  readonly selectedId?: string | null;
  readonly onSelect?: (id: string | null) => void;
  /** Lets the user select several rows with Ctrl or Shift. `onSelect` still reports a single row. */
  readonly multiple?: {
    readonly ids: readonly string[];
    readonly onSelect: (ids: readonly string[]) => void;
  };
  /** Called on double-click or Enter. */
  readonly onOpen?: (id: string) => void;
  /** Called when Delete is pressed while a row is selected. */
  readonly onDelete?: (id: string) => void;
  /** Returns the context menu for a row, or for the empty area if `id` is null. */
  readonly contextMenu?: (id: string | null) => readonly MenuEntry[];
  readonly defaultSort?: ListSort;
  /** The controlled sort order. `onSort` is called when the user clicks a column header. */
  readonly sort?: ListSort | null;
  readonly onSort?: (sort: ListSort) => void;
  /** Whether to size columns to their content. The list scrolls if they do not all fit. */
  readonly fitsColumns?: boolean;
  /** Shown when there are no rows. */
  readonly emptyText?: string | undefined;
}

/** A list with sortable, resizable columns, as used in a console's details pane. */
export function ListView<Row extends { readonly id: string }>(props: ListViewProps<Row>): ReactNode {
  const t = useTranslator();
  const [internalSort, setSort] = useState<ListSort | null>(props.defaultSort ?? null);
  const sort = props.sort === undefined ? internalSort : props.sort;
  const rows = sortRows(props.rows, props.columns, sort, currentLanguage().tag);
  const selection = useSelection(props);
  const onSortChange = useStableCallback(({ column, direction }: SortDescriptor) => {
    const requested = { column: String(column), direction };
    setSort(requested);
    props.onSort?.(requested);
  });
  const onRowAction = useStableCallback((key: Key) => props.onOpen?.(String(key)));
  const menu = useContextMenu((target) => {
    if (props.contextMenu === undefined || target.closest('.c-list-head') !== null) return [];
    const id = findRowKey(target);
    const isRow = id !== null && props.rows.some((row) => row.id === id);
    if (isRow && props.multiple?.ids.includes(id) !== true) props.onSelect?.(id);
    return props.contextMenu(isRow ? id : null);
  });
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    menu.props.onKeyDown?.(event);
    if (event.key !== 'Delete' || !props.selectedId || event.defaultPrevented) return;
    props.onDelete?.(props.selectedId);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: key events bubble up from the table
    <div className="c-list-box c-sunken" {...menu.props} onKeyDown={onKeyDown}>
      <ListTable
        label={props.label}
        columns={props.columns.map(({ text, sortBy, ...layout }) => layout)}
        rows={rows.map((row) => ({
          id: row.id,
          icon: props.icon?.(row),
          texts: props.columns.map((column) => column.text(row)),
        }))}
        fitsColumns={props.fitsColumns === true}
        emptyText={props.emptyText ?? t('ui:list.empty')}
        sort={sort}
        {...selection}
        onSortChange={onSortChange}
        onRowAction={props.onOpen && onRowAction}
      />
      {menu.menu}
    </div>
  );
}

function useSelection<Row extends { readonly id: string }>(props: ListViewProps<Row>) {
  const { multiple, selectedId } = props;
  const single = selectedId ? [selectedId] : [];
  return {
    selectionMode: multiple === undefined ? 'single' : 'multiple',
    selectedKeys: multiple?.ids.length ? multiple.ids : single,
    onSelectionChange: useStableCallback((selection: Selection) => {
      const ids = selection === 'all' ? props.rows.map(({ id }) => id) : [...selection].map(String);
      if (ids.length > 1) multiple?.onSelect(ids);
      else props.onSelect?.(ids[0] ?? null);
    }),
  } as const;
}
