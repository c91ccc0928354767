import { overlapArea, type PageRect, type Size } from './page-geometry.ts';

/** The margin around a message. */
const GAP = 8;

/** The cost of covering one square pixel of each kind of area. */
const COSTS = {
  /** The place where the trainee must act, and any open menu. */
  target: 1e12,
  /** Something else that the message is about, such as the name plate of a device that it names. */
  related: 1e10,
  pager: 1e8,
  /** A phone's tabs, which lead to every other view. */
  tabs: 1e7,
  /** The window or panel in use. */
  container: 1e5,
  /** A device that the message names. */
  device: 1e4,
  control: 1e2,
  display: 1,
} as const;

/** The cost of one pixel of distance from the anchor. */
const DISTANCE_COST = 40;

/** The areas that a message should leave uncovered, by kind. */
export type PageAreas = Readonly<Partial<Record<keyof typeof COSTS, readonly PageRect[]>>>;

/** Whether a position covers any of the areas that a message must leave uncovered. */
export const coversEssentials = (
  place: PageRect,
  { target = [], related = [], pager = [] }: PageAreas,
): boolean => [...target, ...related, ...pager].some((box) => overlapArea(place, box) > 0);

/** Returns the position in the viewport that covers the least and is closest to `anchor`. */
export function placeMessage(size: Size, anchor: PageRect, areas: PageAreas, viewport: Size): PageRect {
  const weighted = (Object.keys(COSTS) as (keyof typeof COSTS)[]).flatMap((kind) =>
    (areas[kind] ?? []).map((box) => ({ box, cost: COSTS[kind] })),
  );
  const boxes = weighted.map(({ box }) => box);
  const ideal = {
    left: anchor.left + (anchor.width - size.width) / 2,
    top: anchor.top + (anchor.height - size.height) / 2,
  };
  // On each axis, the best position is the ideal one or touches the edge of an area or of the viewport.
  const listOffsets = (start: 'left' | 'top', length: 'width' | 'height') => {
    const last = viewport[length] - size[length] - GAP;
    const edges = boxes.flatMap((box) => [box[start] - size[length] - GAP, box[start] + box[length] + GAP]);
    return new Set(
      [ideal[start], 0, last, ...edges].map((at) => Math.round(Math.max(GAP, Math.min(at, last)))),
    );
  };
  const tops = listOffsets('top', 'height');
  let best = { place: { ...ideal, ...size }, cost: Number.POSITIVE_INFINITY };
  for (const left of listOffsets('left', 'width'))
    for (const top of tops) {
      const place = { left, top, ...size };
      let cost = Math.hypot(left - ideal.left, top - ideal.top) * DISTANCE_COST;
      for (const area of weighted) {
        if (cost >= best.cost) break;
        cost += overlapArea(place, area.box) * area.cost;
      }
      if (cost < best.cost) best = { place, cost };
    }
  return best.place;
}
