import { type ComponentProps, type RefObject, useRef, useState } from 'react';
import type { Column, Key } from 'react-aria-components';
import type { ColumnLayout, RowContent } from './list-model.ts';
import { useFittedColumns } from './use-fitted-columns.ts';

type ColumnSize = NonNullable<ComponentProps<typeof Column>['width']>;
type Widths = ReadonlyMap<Key, ColumnSize>;
export type ColumnSizeProps = Pick<ComponentProps<typeof Column>, 'width' | 'minWidth' | 'defaultWidth'>;

const MIN_WIDTH = 40;
const noRows: readonly never[] = [];

/** Returns a key made of a list's label and columns, so that resizing does not carry over to another list. */
function columnsKey(label: string, columns: readonly ColumnLayout[]): string {
  return [label, ...columns.map(({ id, label: heading }) => `${id}=${heading}`)].join('|');
}

/** Uses the declared width, but leaves enough space for the header text, whose length varies by language. */
function getDeclaredSize({ width }: ColumnLayout, heading: number | undefined): ColumnSizeProps {
  return { minWidth: heading ?? MIN_WIDTH, defaultWidth: width ?? '1fr' };
}

/**
 * Uses the width set by the user, or else the content width. A column with no declared width fills the rest.
 */
function getFittedSize(
  { width }: ColumnLayout,
  fitted: number | undefined,
  userWidth: ColumnSize | undefined,
): ColumnSizeProps {
  if (userWidth !== undefined) return { minWidth: MIN_WIDTH, width: userWidth };
  return width === undefined
    ? { minWidth: fitted ?? MIN_WIDTH, width: '1fr' }
    : { minWidth: MIN_WIDTH, width: fitted ?? width };
}

/** Computes column widths from the column definitions or, if `fits` is true, from the content. */
export function useColumnSizes(
  label: string,
  columns: readonly ColumnLayout[],
  rows: readonly RowContent[],
  fits: boolean,
): {
  readonly box: RefObject<HTMLDivElement | null>;
  /** Props for the table container, which reports when the user resizes a column. */
  readonly container: { readonly onResize?: (widths: Widths) => void };
  readonly of: (column: ColumnLayout) => ColumnSizeProps;
} {
  const box = useRef<HTMLDivElement>(null);
  const list = columnsKey(label, columns);
  const fitted = useFittedColumns(box, list, columns, fits ? rows : noRows);
  const [resized, setResized] = useState<{ readonly list: string; readonly widths: Widths } | null>(null);
  const userWidths = resized?.list === list ? resized.widths : null;
  return {
    box,
    container: fits ? { onResize: (widths) => setResized({ list, widths }) } : {},
    of: (column) =>
      fits
        ? getFittedSize(column, fitted[column.id], userWidths?.get(column.id))
        : getDeclaredSize(column, fitted[column.id]),
  };
}
