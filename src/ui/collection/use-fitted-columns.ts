import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { ColumnLayout, RowContent } from './list-model.ts';

/** Maximum automatic column width, in pixels at the default text size. */
const MAX_WIDTH = 260;
/** Space that a cell needs in addition to its text. Only the first column has an icon. */
const CELL_PADDING = 22;
const ICON_WIDTH = 22;
/** Width of the sort indicator after the header text. */
const SORT_INDICATOR_WIDTH = 14;
const MAX_MEASURED_ROWS = 200;

/** The width that each column's content needs, by column ID. Columns never shrink, to avoid layout shifts. */
export type FittedColumnWidths = Readonly<Record<string, number>>;

const none: FittedColumnWidths = {};

/** Returns the width that each column's header and text need. Changing the `list` key resets the widths. */
export function useFittedColumns(
  box: RefObject<HTMLElement | null>,
  list: string,
  columns: readonly ColumnLayout[],
  rows: readonly RowContent[],
): FittedColumnWidths {
  const [fitted, setFitted] = useState({ list, widths: none });
  const measured = useRef(new Map<string, number>());
  useLayoutEffect(() => {
    if (box.current === null) return;
    const widthOf = createTextMeasurer(box.current, measured.current);
    const before = fitted.list === list ? fitted.widths : none;
    const widths: Record<string, number> = { ...before };
    columns.forEach((column, index) => {
      const texts = rows.slice(0, MAX_MEASURED_ROWS).map((row) => widthOf(row.texts[index] ?? ''));
      const label = Math.max(...(column.wraps ? column.label.split(' ') : [column.label]).map(widthOf));
      const extra = CELL_PADDING + (index === 0 ? ICON_WIDTH : 0);
      const needed = Math.ceil(Math.max(label + SORT_INDICATOR_WIDTH, ...texts)) + extra;
      widths[column.id] = Math.max(before[column.id] ?? 0, Math.min(MAX_WIDTH, needed));
    });
    const hasGrown = columns.some(({ id }) => widths[id] !== before[id]);
    if (hasGrown || fitted.list !== list) setFitted({ list, widths });
  });
  return fitted.list === list ? fitted.widths : none;
}

function createTextMeasurer(box: HTMLElement, cache: Map<string, number>): (text: string) => number {
  const context = document.createElement('canvas').getContext('2d');
  if (context !== null) context.font = getComputedStyle(box).font;
  return (text) => {
    const width = cache.get(text) ?? context?.measureText(text).width ?? 0;
    cache.set(text, width);
    return width;
  };
}
