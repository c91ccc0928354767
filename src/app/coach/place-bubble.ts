/** A box on the page, in CSS pixels. */
export interface PageRect {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The margin between the bubble and its target or the viewport edge. */
const GAP = 12;

export function boundingBox(boxes: readonly PageRect[]): PageRect {
  const left = Math.min(...boxes.map((box) => box.left));
  const top = Math.min(...boxes.map((box) => box.top));
  const right = Math.max(...boxes.map((box) => box.left + box.width));
  const bottom = Math.max(...boxes.map((box) => box.top + box.height));
  return { left, top, width: right - left, height: bottom - top };
}

/** The area of the intersection, in square pixels. */
export function overlapArea(a: PageRect, b: PageRect): number {
  const width = Math.min(a.left + a.width, b.left + b.width) - Math.max(a.left, b.left);
  const height = Math.min(a.top + a.height, b.top + b.height) - Math.max(a.top, b.top);
  return width > 0 && height > 0 ? width * height : 0;
}

/** Bubble positions in the four corners of a box, bottom corners first. */
export function cornerPositions(box: PageRect, bubble: Size): readonly PageRect[] {
  const [left, right] = [box.left + GAP, box.left + box.width - bubble.width - GAP];
  const [top, bottom] = [box.top + GAP, box.top + box.height - bubble.height - GAP];
  return [
    { left, top: bottom, ...bubble },
    { left: right, top: bottom, ...bubble },
    { left, top, ...bubble },
    { left: right, top, ...bubble },
  ];
}

/**
 * Places the bubble in a preferred position or next to its target. `keepClear` lists the areas to leave
 * uncovered, most important first.
 */
export function placeBubble(
  keepClear: readonly PageRect[],
  preferred: readonly PageRect[],
  bubble: Size,
  view: Size,
): PageRect {
  const [target] = keepClear;
  const corner = preferred[0] ?? { left: GAP, top: view.height - bubble.height - GAP, ...bubble };
  if (target === undefined) return corner;
  const inView = (left: number, top: number): PageRect => ({
    left: Math.max(GAP, Math.min(left, view.width - bubble.width - GAP)),
    top: Math.max(GAP, Math.min(top, view.height - bubble.height - GAP)),
    ...bubble,
  });
  const beside = keepClear.toReversed().flatMap((box) => {
    const middle = {
      x: target.left + (target.width - bubble.width) / 2,
      y: target.top + (target.height - bubble.height) / 2,
    };
    return [
      inView(box.left + box.width + GAP, middle.y),
      inView(box.left - bubble.width - GAP, middle.y),
      inView(middle.x, box.top + box.height + GAP),
      inView(middle.x, box.top - bubble.height - GAP),
    ];
  });
  const cost = (place: PageRect): number =>
    keepClear.reduce(
      (sum, box, index) => sum + overlapArea(place, box) * 1000 ** (keepClear.length - index - 1),
      0,
    );
  return [...preferred, ...beside, corner].reduce((best, place) => (cost(place) < cost(best) ? place : best));
}
