import { type RefObject, useLayoutEffect } from 'react';

/** Calls `measure` before the first paint and whenever the element is resized. `measure` must be stable. */
export function useResizeObserver(
  element: RefObject<HTMLElement | null>,
  measure: (element: HTMLElement) => void,
): void {
  useLayoutEffect(() => {
    const observed = element.current;
    if (observed === null) return;
    measure(observed);
    const observer = new ResizeObserver(() => measure(observed));
    observer.observe(observed);
    return () => observer.disconnect();
  }, [element, measure]);
}
