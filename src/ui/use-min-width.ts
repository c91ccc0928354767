import { type RefObject, useCallback, useState } from 'react';
import { useResizeObserver } from './use-resize-observer.ts';

/**
 * Tracks whether an element is at least `minWidth` CSS pixels wide. The first render assumes the window's
 * width, which usually avoids a second layout.
 */
export function useMinWidth(element: RefObject<HTMLElement | null>, minWidth: number): boolean {
  const [fits, setFits] = useState(() => window.innerWidth >= minWidth);
  const measure = useCallback(({ clientWidth }: HTMLElement) => setFits(clientWidth >= minWidth), [minWidth]);
  useResizeObserver(element, measure);
  return fits;
}
