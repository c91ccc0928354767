import type { GraphPoint } from './load-history.ts';

/** The graph's size in SVG user units. */
export const GRAPH_WIDTH = 300;
export const GRAPH_HEIGHT = 100;

/** Vertical padding that keeps the line visible at its minimum and maximum values. */
export const GRAPH_PADDING = 2;

/** The visible time span and value range of a graph. */
export interface GraphAxisRanges {
  readonly now: number;
  readonly spanMs: number;
  /** Value at the upper edge. */
  readonly top: number;
}

/** Builds an SVG step line, because each value holds until the next point. Empty if no points are visible. */
export function graphPath(points: readonly GraphPoint[], frame: GraphAxisRanges): string {
  const shown = visiblePoints(points, frame);
  const from = frame.now - frame.spanMs;
  const x = (at: number) => round(((Math.max(at, from) - from) / frame.spanMs) * GRAPH_WIDTH);
  const y = (value: number) =>
    round(GRAPH_PADDING + (GRAPH_HEIGHT - 2 * GRAPH_PADDING) * (1 - Math.min(1, value / frame.top)));
  const steps = shown.map(({ at, value }, index) =>
    index === 0 ? `M${x(at)} ${y(value)}` : `H${x(at)}V${y(value)}`,
  );
  return steps.length === 0 ? '' : `${steps.join('')}H${GRAPH_WIDTH}`;
}

/** Returns the highest visible value, or 0 if no points are visible. */
export function maxVisibleValue(points: readonly GraphPoint[], frame: Omit<GraphAxisRanges, 'top'>): number {
  return visiblePoints(points, frame).reduce((highest, { value }) => Math.max(highest, value), 0);
}

const scales = [1, 5, 10, 25, 50, 100] as const;

/**
 * Returns the maximum of a percentage axis. As in Task Manager, it is the first round number above `highest`.
 */
export function getPercentAxisMax(highest: number): number {
  return scales.find((scale) => highest < scale) ?? 100;
}

/** Returns the points in the visible span, plus the last one before it. */
function visiblePoints(
  points: readonly GraphPoint[],
  { now, spanMs }: Omit<GraphAxisRanges, 'top'>,
): readonly GraphPoint[] {
  const first = points.findLastIndex(({ at }) => at <= now - spanMs);
  return points.slice(Math.max(0, first)).filter(({ at }) => at <= now);
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
