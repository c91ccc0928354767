/** A box on the page, in CSS pixels. */
export interface PageRect {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export type Size = Pick<PageRect, 'width' | 'height'>;

export const isSameRect = (a: PageRect, b: PageRect): boolean =>
  a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height;

/** The area of the intersection, in square pixels. */
export function overlapArea(a: PageRect, b: PageRect): number {
  const width = Math.min(a.left + a.width, b.left + b.width) - Math.max(a.left, b.left);
  const height = Math.min(a.top + a.height, b.top + b.height) - Math.max(a.top, b.top);
  return width > 0 && height > 0 ? width * height : 0;
}

export function elementBounds(element: Element): PageRect {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { left, top, width, height };
}

/** Whether an element is visible and interactive. */
export function isElementInteractive(element: Element): boolean {
  return (
    element.getClientRects().length > 0 &&
    element.closest('[inert], [hidden]') === null &&
    getComputedStyle(element).visibility === 'visible'
  );
}

/** An open definition makes the rest of the page inert, so the page cannot be measured until it closes. */
export const isDefinitionOpen = (): boolean => document.querySelector('.glossary-popover') !== null;
