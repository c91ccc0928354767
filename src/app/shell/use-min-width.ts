import { type RefObject, useLayoutEffect, useState } from 'react';

/**
 * Tracks whether an element is at least `minWidth` CSS pixels wide. The first render assumes the window's
 * width, which usually avoids a second layout.
 */
export function useMinWidth(element: RefObject<HTMLElement | null>, minWidth: number): boolean {
  const [fits, setFits] = useState(() => window.innerWidth >= minWidth);
  useLayoutEffect(() => {
    const measured = element.current;
    if (measured === null) return;
    const measure = () => setFits(measured.clientWidth >= minWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(measured);
    return () => observer.disconnect();
  }, [element, minWidth]);
  return fits;
}
