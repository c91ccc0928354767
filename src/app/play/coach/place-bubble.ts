/** A box on the page, in CSS pixels. */
export interface PageRect {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export interface Size {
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

export const isSameRect = (a: PageRect, b: PageRect): boolean =>
  a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height;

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

/** The areas that determine where the bubble goes. */
export interface BubbleSurroundings {
  /** The highlighted area, if any. */
  readonly target: PageRect | undefined;
  /** The window or panel that contains the target. The bubble goes beside it if there is space. */
  readonly container: PageRect | undefined;
  /** The open menus, which matter as much as the target. */
  readonly menus: readonly PageRect[];
  /** The pager, which the bubble covers only if it would otherwise cover the target. */
  readonly pager?: PageRect | undefined;
  /** Controls to leave uncovered if possible. */
  readonly obstacles: readonly PageRect[];
  /** Displays to leave uncovered, unless the bubble would then cover a control. */
  readonly displays: readonly PageRect[];
  /** The positions to try first. */
  readonly preferred: readonly PageRect[];
}

/** Returns the position that covers the least, preferring one that is close to the target. */
export function placeBubble(surroundings: BubbleSurroundings, bubble: Size, view: Size): PageRect {
  const { target, container, menus, pager, obstacles, displays, preferred } = surroundings;
  const corners = cornerPositions({ left: 0, top: 0, ...view }, bubble);
  const inView = (left: number, top: number): PageRect => ({
    left: Math.max(GAP, Math.min(left, view.width - bubble.width - GAP)),
    top: Math.max(GAP, Math.min(top, view.height - bubble.height - GAP)),
    ...bubble,
  });
  const beside = (box: PageRect): readonly PageRect[] => {
    const anchor = target ?? box;
    const x = anchor.left + (anchor.width - bubble.width) / 2;
    const y = anchor.top + (anchor.height - bubble.height) / 2;
    return [
      inView(box.left + box.width + GAP, y),
      inView(box.left - bubble.width - GAP, y),
      inView(x, box.top + box.height + GAP),
      inView(x, box.top - bubble.height - GAP),
    ];
  };
  const present = (...boxes: readonly (PageRect | undefined)[]) => boxes.filter((box) => box !== undefined);
  const covered = (place: PageRect, boxes: readonly PageRect[]) =>
    boxes.reduce((sum, box) => sum + overlapArea(place, box), 0);
  const cost = (place: PageRect): number =>
    covered(place, present(target, ...menus)) * 1e12 +
    covered(place, present(pager)) * 1e9 +
    covered(place, present(container)) * 1e6 +
    covered(place, obstacles) * 1e3 +
    covered(place, displays);
  const nearTarget = present(container, target, ...menus).flatMap(beside);
  const distance = ({ left, top }: PageRect) =>
    target ? Math.hypot(left - target.left, top - target.top) : 0;
  const nearOthers = [...present(pager), ...obstacles, ...displays].flatMap(beside);
  const fallbacks = [...nearOthers.toSorted((a, b) => distance(a) - distance(b)), ...corners];
  // Without a target, a corner is less intrusive than a position beside an obstacle.
  const candidates = [...preferred, ...(target === undefined ? corners : []), ...nearTarget, ...fallbacks];
  return candidates.reduce((best, place) => (cost(place) < cost(best) ? place : best));
}
