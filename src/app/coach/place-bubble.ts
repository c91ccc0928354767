/** A box on the page, in CSS pixels. */
export interface Box {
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

export function boxAround(boxes: readonly Box[]): Box {
  const left = Math.min(...boxes.map((box) => box.left));
  const top = Math.min(...boxes.map((box) => box.top));
  const right = Math.max(...boxes.map((box) => box.left + box.width));
  const bottom = Math.max(...boxes.map((box) => box.top + box.height));
  return { left, top, width: right - left, height: bottom - top };
}

/** The area of the intersection, in square pixels. */
export function overlap(a: Box, b: Box): number {
  const width = Math.min(a.left + a.width, b.left + b.width) - Math.max(a.left, b.left);
  const height = Math.min(a.top + a.height, b.top + b.height) - Math.max(a.top, b.top);
  return width > 0 && height > 0 ? width * height : 0;
}

/** Bubble positions in the four corners of a box, bottom corners first. */
export function cornersOf(box: Box, bubble: Size): readonly Box[] {
  const [left, right] = [box.left + GAP, box.left + box.width - bubble.width - GAP];
  const [top, foot] = [box.top + GAP, box.top + box.height - bubble.height - GAP];
  return [
    { left, top: foot, ...bubble },
    { left: right, top: foot, ...bubble },
    { left, top, ...bubble },
    { left: right, top, ...bubble },
  ];
}

/**
 * Places the bubble in a preferred position or next to its target. `keepClear` lists the areas to leave
 * uncovered, most important first.
 */
export function placeBubble(needed: readonly Box[], quiet: readonly Box[], bubble: Size, view: Size): Box {
  const [target] = needed;
  const corner = quiet[0] ?? { left: GAP, top: view.height - bubble.height - GAP, ...bubble };
  if (target === undefined) return corner;
  const inView = (left: number, top: number): Box => ({
    left: Math.max(GAP, Math.min(left, view.width - bubble.width - GAP)),
    top: Math.max(GAP, Math.min(top, view.height - bubble.height - GAP)),
    ...bubble,
  });
  const beside = needed.toReversed().flatMap((box) => {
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
  const cost = (place: Box): number =>
    needed.reduce((sum, box, index) => sum + overlap(place, box) * 1000 ** (needed.length - index - 1), 0);
  return [...quiet, ...beside, corner].reduce((best, place) => (cost(place) < cost(best) ? place : best));
}
