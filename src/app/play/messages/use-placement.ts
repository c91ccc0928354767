import { useLayoutEffect } from 'react';
import { type MessageSubject, measureAll, measurePage } from './measure-page.ts';
import { elementBounds, isDefinitionOpen, type PageRect, type Size } from './page-geometry.ts';
import { coversEssentials, placeMessage } from './place-message.ts';

/** How often the page is measured again, because windows move and menus open. */
export const MEASURE_MS = 200;

/** Keeps a message beside its target and clear of its subject. Pass null while the message is not shown. */
export function usePlacement(message: HTMLElement | null, subject: MessageSubject): void {
  // This runs after every render, because the text and the size can have changed.
  useLayoutEffect(() => {
    if (message === null) return;
    let measured = '';
    const update = () => {
      if (isDefinitionOpen()) return;
      const viewport = { width: innerWidth, height: innerHeight };
      const areas = measurePage(subject, message.textContent);
      const previous = measured;
      measured = JSON.stringify([measureSize(message), viewport, areas]);
      if (measured === previous) return;
      const anchor = findAnchor(message, subject);
      const placeAs = (shape: 'narrow' | 'wide') => {
        message.toggleAttribute('data-wide', shape === 'wide');
        return placeMessage(measureSize(message), anchor, areas, viewport);
      };
      // A wide message is lower, so it can fit above or below a subject that leaves no space beside it.
      const shape = (['narrow', 'wide'] as const).find((one) => !coversEssentials(placeAs(one), areas));
      const { left, top } = placeAs(shape ?? 'narrow');
      Object.assign(message.style, { left: `${left}px`, top: `${top}px` });
    };
    update();
    const timer = setInterval(update, MEASURE_MS);
    return () => clearInterval(timer);
  });
}

const measureSize = (message: HTMLElement): Size => ({
  width: message.offsetWidth,
  height: message.offsetHeight,
});

/** A message without a target appears at the bottom of the work area, and then stays where it is if it can. */
function findAnchor(message: HTMLElement, { target }: MessageSubject): PageRect {
  const [box] = measureAll(target);
  if (box !== undefined) return box;
  if (message.style.left !== '') return elementBounds(message);
  const area = elementBounds(document.querySelector('main') ?? document.body);
  return { ...area, top: area.top + area.height, height: 0 };
}
