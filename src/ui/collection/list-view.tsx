import { type ComponentProps, type KeyboardEvent, type PointerEvent, type ReactNode, useState } from 'react';
import {
  Row as AriaRow,
  Cell,
  Column,
  ColumnResizer,
  type Key,
  ResizableTableContainer,
  type Selection,
  type SortDescriptor,
  Table,
  TableBody,
  TableHeader,
} from 'react-aria-components';
import { currentLanguage } from '#i18n';
import { Icon } from '../icon/icon.tsx';
import type { MenuEntry } from '../menu/menu-model.ts';
import { useContextMenu } from '../menu/use-context-menu.tsx';
import { useTranslator } from '../use-text.ts';
import { findRowKey } from './find-row-key.ts';
import { type ListColumn, type ListSort, type RowIcon, sortRows } from './list-model.ts';
import { type ColumnSizeProps, useColumnSizes } from './use-column-sizes.ts';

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
  const sizes = useColumnSizes(props.label, props.columns, rows, props.fitsColumns === true);
  const selection = getSelectionProps(props);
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
    <div className="c-list-box c-sunken" ref={sizes.box} {...menu.props} onKeyDown={onKeyDown}>
      <ResizableTableContainer className="c-list-scroll" {...sizes.container}>
        <Table
          className="c-list"
          aria-label={props.label}
          selectionBehavior="replace"
          disallowEmptySelection
          {...selection}
          {...(sort === null ? {} : { sortDescriptor: sort })}
          onSortChange={(next: SortDescriptor) => {
            const requested = { column: String(next.column), direction: next.direction };
            setSort(requested);
            props.onSort?.(requested);
          }}
          {...(props.onOpen ? { onRowAction: (key: Key) => props.onOpen?.(String(key)) } : {})}
        >
          <TableHeader className="c-list-head">
            {props.columns.map((column, index) => (
              <HeaderCell
                key={column.id}
                column={column}
                isFirst={index === 0}
                isResizable={rows.length > 0}
                size={sizes.of(column)}
              />
            ))}
          </TableHeader>
          <TableBody
            renderEmptyState={() => <span className="c-empty">{props.emptyText ?? t('ui:list.empty')}</span>}
          >
            {rows.map((row) => (
              <AriaRow
                key={row.id}
                id={row.id}
                className="c-list-row"
                textValue={props.columns[0]?.text(row) ?? row.id}
              >
                {props.columns.map((column, index) => (
                  <Cell key={column.id} className="c-list-cell" data-align={column.align}>
                    {cellContent(row, column, index === 0 ? props.icon?.(row) : undefined)}
                  </Cell>
                ))}
              </AriaRow>
            ))}
          </TableBody>
        </Table>
      </ResizableTableContainer>
      {menu.menu}
    </div>
  );
}

function getSelectionProps<Row extends { readonly id: string }>(props: ListViewProps<Row>) {
  const { multiple, selectedId } = props;
  const single = selectedId ? [selectedId] : [];
  return {
    selectionMode: multiple === undefined ? 'single' : 'multiple',
    selectedKeys: multiple?.ids.length ? multiple.ids : single,
    onSelectionChange(selection: Selection) {
      const ids = selection === 'all' ? props.rows.map(({ id }) => id) : [...selection].map(String);
      if (ids.length > 1) multiple?.onSelect(ids);
      else props.onSelect?.(ids[0] ?? null);
    },
  } as const;
}

/** Shows the full text as a tooltip if it is truncated. */
function showTitleIfTruncated({ currentTarget }: PointerEvent<HTMLElement>): void {
  const isTruncated = currentTarget.scrollWidth > currentTarget.clientWidth;
  if (isTruncated) currentTarget.title = currentTarget.textContent;
  else currentTarget.removeAttribute('title');
}

/** Renders a cell's content, preceded by the row icon in the first column. */
function cellContent<Row>(
  row: Row,
  column: ListColumn<Row>,
  icon: ComponentProps<typeof Icon> | undefined,
): ReactNode {
  return (
    <span className="c-list-cell-inner">
      {icon === undefined ? null : <Icon {...icon} />}
      <span className="c-list-text" onPointerEnter={showTitleIfTruncated}>
        {column.cell ? column.cell(row) : column.text(row)}
      </span>
    </span>
  );
}

function HeaderCell<Row>({
  column,
  isFirst,
  isResizable,
  size,
}: {
  column: ListColumn<Row>;
  isFirst: boolean;
  /** False in an empty table, where React Aria's resizer would trap the Tab key. */
  isResizable: boolean;
  size: ColumnSizeProps;
}): ReactNode {
  const t = useTranslator();
  return (
    <Column
      id={column.id}
      className="c-list-column"
      isRowHeader={isFirst}
      allowsSorting={column.isSortable !== false}
      {...size}
    >
      {({ sortDirection }) => (
        <div className="c-list-column-inner">
          <span
            className="c-list-column-label"
            data-align={column.align}
            onPointerEnter={showTitleIfTruncated}
          >
            {column.label}
            {sortDirection === undefined ? null : (
              <span className="c-list-sort" aria-hidden="true">
                {sortDirection === 'ascending' ? '▴' : '▾'}
              </span>
            )}
          </span>
          {isResizable && (
            <ColumnResizer
              className="c-list-resizer"
              aria-label={t('ui:list.resizeColumn', { column: column.label })}
            />
          )}
        </div>
      )}
    </Column>
  );
}
