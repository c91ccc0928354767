import { type RefObject, useEffect, useRef } from 'react';

const CELL = '[data-cell]';

type Move = (grid: HTMLElement, from: HTMLElement) => HTMLElement | undefined;

const moves: Readonly<Record<string, Move>> = {
  ArrowRight: (_, from) => moveHorizontally(from, 1),
  ArrowLeft: (_, from) => moveHorizontally(from, -1),
  ArrowDown: (grid, from) => moveVertically(grid, from, 1),
  ArrowUp: (grid, from) => moveVertically(grid, from, -1),
  PageDown: (_, from) => cellsOf(from.closest('tbody')?.nextElementSibling)[0],
  PageUp: (_, from) => findPreviousGroupStart(from),
  Home: (_, from) => cellsOf(rowOf(from))[0],
  End: (_, from) => cellsOf(rowOf(from)).at(-1),
};

/**
 * Adds arrow key navigation with a roving tab index to a grid's `data-cell` elements. The tab index is set
 * directly in the DOM because the last focused cell is not part of React state.
 */
export function useGridKeyboardNavigation(): RefObject<HTMLTableElement | null> {
  const grid = useRef<HTMLTableElement>(null);
  const last = useRef<{ readonly cell: HTMLElement; readonly row: HTMLElement | null } | null>(null);
  useEffect(() => {
    const element = grid.current;
    if (element === null) return;
    const onKeyDown = (event: KeyboardEvent) => {
      const from = event.target instanceof Element ? event.target.closest<HTMLElement>(CELL) : null;
      const move = moves[event.key];
      if (from === null || move === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      move(element, from)?.focus();
    };
    const onFocusIn = (event: FocusEvent) => {
      const cell = event.target instanceof Element ? event.target.closest<HTMLElement>(CELL) : null;
      if (cell === null) return;
      for (const other of element.querySelectorAll<HTMLElement>(`${CELL}[tabindex="0"]`)) other.tabIndex = -1;
      cell.tabIndex = 0;
      last.current = { cell, row: rowOf(cell) };
    };
    element.addEventListener('keydown', onKeyDown);
    element.addEventListener('focusin', onFocusIn);
    return () => {
      element.removeEventListener('keydown', onKeyDown);
      element.removeEventListener('focusin', onFocusIn);
    };
  }, []);
  useEffect(() => {
    const element = grid.current;
    if (element === null) return;
    const previous = last.current;
    // If the focused button was removed, move focus to the first cell in its row.
    if (previous !== null && !previous.cell.isConnected && document.activeElement === document.body)
      cellsOf(previous.row)[0]?.focus();
    if (element.querySelector(`${CELL}[tabindex="0"]`) !== null) return;
    const first = element.querySelector<HTMLElement>(CELL);
    if (first !== null) first.tabIndex = 0;
  });
  return grid;
}

function rowOf(cell: HTMLElement): HTMLElement | null {
  return cell.closest('tr');
}

function cellsOf(row: Element | null | undefined): readonly HTMLElement[] {
  return row === null || row === undefined ? [] : [...row.querySelectorAll<HTMLElement>(CELL)];
}

function moveHorizontally(from: HTMLElement, step: number): HTMLElement | undefined {
  const cells = cellsOf(rowOf(from));
  return cells[cells.indexOf(from) + step];
}

/** Returns the first cell of the current row group or, from its first row, that of the previous group. */
function findPreviousGroupStart(from: HTMLElement): HTMLElement | undefined {
  const group = from.closest('tbody');
  return cellsOf(group?.firstElementChild === rowOf(from) ? group?.previousElementSibling : group)[0];
}

/** Returns the cell `step` rows away in the same column, clamped to the grid. */
function moveVertically(grid: HTMLElement, from: HTMLElement, step: number): HTMLElement | undefined {
  const all = [...grid.querySelectorAll('tbody tr')];
  const row = rowOf(from);
  if (row === null) return undefined;
  const target = all[Math.max(0, Math.min(all.length - 1, all.indexOf(row) + step))];
  const cells = cellsOf(target);
  const column = cellsOf(row).indexOf(from);
  return cells[Math.min(column, cells.length - 1)];
}
