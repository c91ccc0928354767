import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { ListColumn } from './list-model.ts';

/** Maximum automatic column width, in pixels at the default text size. */
const WIDEST = 260;
/** Space that a cell needs in addition to its text. Only the first column has an icon. */
const AROUND_TEXT = 22;
const PICTURE = 22;
/** Width of the sort indicator after the header text. */
const SORT_MARK = 14;
const LOOKED_AT = 200;

/** The width that each column's content needs, by column ID. Columns never shrink, to avoid layout shifts. */
export type FittedColumns = Readonly<Record<string, number>>;

const none: FittedColumns = {};

/** Measures columns using the container's font. The widths are reset when the `list` key changes. */
export function useFittedColumns<Row>(
  box: RefObject<HTMLElement | null>,
  list: string,
  columns: readonly ListColumn<Row>[],
  rows: readonly Row[],
): FittedColumns {
  const [fitted, setFitted] = useState({ list, widths: none });
  const measured = useRef(new Map<string, number>());
  useLayoutEffect(() => {
    if (box.current === null) return;
    const widthOf = measurer(box.current, measured.current);
    const before = fitted.list === list ? fitted.widths : none;
    const widths: Record<string, number> = { ...before };
    columns.forEach((column, index) => {
      const texts = rows.slice(0, LOOKED_AT).map((row) => widthOf(column.text(row)));
      const extra = AROUND_TEXT + (index === 0 ? PICTURE : 0);
      const needed = Math.ceil(Math.max(widthOf(column.label) + SORT_MARK, ...texts)) + extra;
      widths[column.id] = Math.max(before[column.id] ?? 0, Math.min(WIDEST, needed));
    });
    const hasGrown = columns.some(({ id }) => widths[id] !== before[id]);
    if (hasGrown || fitted.list !== list) setFitted({ list, widths });
  });
  return fitted.list === list ? fitted.widths : none;
}

function measurer(box: HTMLElement, known: Map<string, number>): (text: string) => number {
  const pencil = document.createElement('canvas').getContext('2d');
  if (pencil !== null) pencil.font = getComputedStyle(box).font;
  return (text) => {
    const width = known.get(text) ?? pencil?.measureText(text).width ?? 0;
    known.set(text, width);
    return width;
  };
}
