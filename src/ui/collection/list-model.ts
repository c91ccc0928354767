import type { IconName, IconOverlayName } from '../icon/icon.tsx';

/** The properties of a column that do not depend on the rows. */
export interface ColumnLayout {
  readonly id: string;
  readonly label: string;
  /** Width in pixels at the default text size. If omitted, the column fills the remaining space. */
  readonly width?: number;
  readonly align?: 'start' | 'end';
  readonly isSortable?: boolean;
  /** Whether a long text or header wraps instead of being truncated. */
  readonly wraps?: boolean;
}

export interface ListColumn<Row> extends ColumnLayout {
  /** Returns the cell text. It is also the default sort key and, in the first column, the type-ahead text. */
  readonly text: (row: Row) => string;
  /** Returns a sort key to use instead of the text. */
  readonly sortBy?: (row: Row) => string | number;
}

/** A row as it is displayed, with one text per column. */
export interface RowContent {
  readonly id: string;
  readonly icon: RowIcon | undefined;
  readonly texts: readonly string[];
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
