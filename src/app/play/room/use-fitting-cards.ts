import { type RefObject, useLayoutEffect, useState } from 'react';

interface FittingCards {
  /** The height of the cards that fit, in pixels. Undefined if all cards fit. */
  readonly height: number | undefined;
  /** The number of cards that do not fit. */
  readonly overflowCount: number;
}

/** The room that the objectives and hints keep, as `.side-rest` specifies it. */
const REST = { px: 160, share: 0.24 };

/** Returns the height that the sidebar's other parts leave for the cards. */
function measureRoom(sidebar: Element, scroller: Element): number {
  const height = sidebar.clientHeight;
  const used = [...sidebar.children].map((part) =>
    part.matches('.side-rest') ? Math.min(REST.px, height * REST.share) : part.getBoundingClientRect().height,
  );
  return height - used.reduce((sum, one) => sum + one, 0) + scroller.clientHeight;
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
      const limit = Math.min(sidebar.clientHeight * share, measureRoom(sidebar, list.parentElement ?? list));
      const fitting = bottoms.filter((bottom, index) => index === 0 || bottom <= limit);
      setHeight(fitting.length < bottoms.length ? fitting.at(-1) : undefined);
      setOverflowCount(bottoms.length - fitting.length);
    };
    measure();
    const observer = new ResizeObserver(measure);
    for (const element of [list, sidebar, ...sidebar.querySelectorAll('.side-rest')])
      observer.observe(element);
    return () => observer.disconnect();
  }, [scroller, share]);
  return { height, overflowCount };
}
