import type { ReactNode } from 'react';
import type { IconName, IconOverlayName } from '../icon/icon.tsx';

export interface ListColumn<Row> {
  readonly id: string;
  readonly label: string;
  /** Returns the cell text. It is also the default sort key and, in the first column, the type-ahead text. */
  readonly text: (row: Row) => string;
  /** Renders custom content instead of the text. */
  readonly cell?: (row: Row) => ReactNode;
  /** Returns a sort key to use instead of the text. */
  readonly sortBy?: (row: Row) => string | number;
  /** Width in pixels at the default text size. If omitted, the column fills the remaining space. */
  readonly width?: number;
  readonly align?: 'start' | 'end';
  readonly isSortable?: boolean;
}

/** The icon at the start of a row's first cell. */
export interface RowIcon {
  readonly name: IconName;
  readonly state?: IconOverlayName | undefined;
}

export interface ListSort {
  readonly column: string;
  readonly direction: 'ascending' | 'descending';
}

/** Sorts rows stably. Numbers within text are compared by value, so NODE2 comes before NODE10. */
export function sortRows<Row>(
  rows: readonly Row[],
  columns: readonly ListColumn<Row>[],
  sort: ListSort | null,
  language: string,
): readonly Row[] {
  const column = columns.find((candidate) => candidate.id === sort?.column);
  if (sort === null || column === undefined) return rows;
  const collator = new Intl.Collator(language, { numeric: true, sensitivity: 'base' });
  const getSortKey = column.sortBy ?? column.text;
  const sign = sort.direction === 'ascending' ? 1 : -1;
  return rows.toSorted((a, b) => {
    const left = getSortKey(a);
    const right = getSortKey(b);
    if (typeof left === 'number' && typeof right === 'number') return sign * (left - right);
    return sign * collator.compare(String(left), String(right));
  });
}
