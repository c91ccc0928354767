import { type RefObject, useCallback, useState } from 'react';
import { useResizeObserver } from '#ui';

/** Tracks an element's inner size in CSS pixels. Both values are 0 until the first measurement. */
export function useElementSize(element: RefObject<HTMLElement | null>): {
  readonly width: number;
  readonly height: number;
} {
  const [size, setSize] = useState({ width: 0, height: 0 });
  const measure = useCallback(({ clientWidth: width, clientHeight: height }: HTMLElement) => {
    setSize((old) => (old.width === width && old.height === height ? old : { width, height }));
  }, []);
  useResizeObserver(element, measure);
  return size;
}
