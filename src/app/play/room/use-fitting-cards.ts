import { type RefObject, useLayoutEffect, useState } from 'react';

interface FittingCards {
  /** The height of the cards that fit, in pixels. Undefined if all cards fit. */
  readonly height: number | undefined;
  /** The number of cards that do not fit. */
  readonly overflowCount: number;
}

/**
 * Measures how many whole cards of the list in `scroller` fit into a share of the sidebar's height. The first
 * card always counts as fitting.
 */
export function useFittingCards(scroller: RefObject<HTMLElement | null>, share: number): FittingCards {
  const [height, setHeight] = useState<number>();
  const [overflowCount, setOverflowCount] = useState(0);
  useLayoutEffect(() => {
    const list = scroller.current?.firstElementChild;
    const sidebar = list?.closest('.side');
    if (!list || !sidebar) return;
    const measure = () => {
      const { top } = list.getBoundingClientRect();
      const bottoms = [...list.children].map((card) => card.getBoundingClientRect().bottom - top);
      const limit = sidebar.clientHeight * share;
      const fitting = bottoms.filter((bottom, index) => index === 0 || bottom <= limit);
      setHeight(fitting.length < bottoms.length ? fitting.at(-1) : undefined);
      setOverflowCount(bottoms.length - fitting.length);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(list);
    observer.observe(sidebar);
    return () => observer.disconnect();
  }, [scroller, share]);
  return { height, overflowCount };
}
