import { dequal } from 'dequal/lite';
import { type ComponentProps, memo, type PointerEvent, type ReactNode } from 'react';
import {
  Cell,
  Column,
  ColumnResizer,
  type Key,
  ResizableTableContainer,
  Row,
  type Selection,
  type SortDescriptor,
  Table,
  TableBody,
  TableHeader,
} from 'react-aria-components';
import { Icon } from '../icon/icon.tsx';
import { useTranslator } from '../use-text.ts';
import type { ColumnLayout, ListSort, RowContent } from './list-model.ts';
import { type ColumnSizeProps, useColumnSizes } from './use-column-sizes.ts';

/** Plain data and handlers that keep their identity, so that the props can be compared by value. */
interface ListTableProps {
  readonly label: string;
  readonly columns: readonly ColumnLayout[];
  readonly rows: readonly RowContent[];
  readonly fitsColumns: boolean;
  readonly emptyText: string;
  readonly sort: ListSort | null;
  readonly selectionMode: 'single' | 'multiple';
  readonly selectedKeys: readonly string[];
  readonly onSelectionChange: (selection: Selection) => void;
  readonly onSortChange: (sort: SortDescriptor) => void;
  readonly onRowAction: ((key: Key) => void) | undefined;
}

/**
 * The table inside a `ListView`. A console renders on every simulation step and React Aria renders every cell
 * twice, so the table renders only when its content changes.
 */
export const ListTable = memo(function ListTable(props: ListTableProps): ReactNode {
  const { columns, rows, sort, onRowAction } = props;
  const sizes = useColumnSizes(props.label, columns, rows, props.fitsColumns);
  return (
    <ResizableTableContainer className="c-list-scroll" ref={sizes.box} {...sizes.container}>
      <Table
        className="c-list"
        aria-label={props.label}
        selectionBehavior="replace"
        disallowEmptySelection
        selectionMode={props.selectionMode}
        selectedKeys={props.selectedKeys}
        onSelectionChange={props.onSelectionChange}
        onSortChange={props.onSortChange}
        {...(sort && { sortDescriptor: sort })}
        {...(onRowAction && { onRowAction })}
      >
        <TableHeader className="c-list-head">
          {columns.map((column, index) => (
            <HeaderCell
              key={column.id}
              column={column}
              isFirst={index === 0}
              isResizable={rows.length > 0}
              size={sizes.of(column)}
            />
          ))}
        </TableHeader>
        <TableBody renderEmptyState={() => <span className="c-empty">{props.emptyText}</span>}>
          {rows.map(({ id, icon, texts }) => (
            <Row
              key={id}
              id={id}
              className="c-list-row"
              textValue={texts[0] ?? id}
              // A row is named after its first cell, which in an event log is only "Error" or "Warning".
              render={(row) => (
                <tr
                  {...(row as ComponentProps<'tr'>)}
                  aria-description={texts.slice(1).filter(Boolean).join(', ')}
                />
              )}
            >
              {columns.map((column, index) => (
                <Cell key={column.id} className="c-list-cell" data-align={column.align}>
                  <span className="c-list-cell-inner">
                    {index === 0 && icon !== undefined && <Icon {...icon} />}
                    <span
                      className="c-list-text"
                      data-wraps={column.wraps || undefined}
                      onPointerEnter={showTitleIfTruncated}
                    >
                      {texts[index]}
                    </span>
                  </span>
                </Cell>
              ))}
            </Row>
          ))}
        </TableBody>
      </Table>
    </ResizableTableContainer>
  );
}, dequal);

/** Shows the full text as a tooltip if it is truncated. */
function showTitleIfTruncated({ currentTarget }: PointerEvent<HTMLElement>): void {
  const isTruncated = currentTarget.scrollWidth > currentTarget.clientWidth;
  if (isTruncated) currentTarget.title = currentTarget.textContent;
  else currentTarget.removeAttribute('title');
}

function HeaderCell({
  column,
  isFirst,
  isResizable,
  size,
}: {
  column: ColumnLayout;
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
            data-wraps={column.wraps || undefined}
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
