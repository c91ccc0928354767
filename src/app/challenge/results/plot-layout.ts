import type { DesignScores } from '#domain';

export interface PlotPoint {
  readonly id: string;
  readonly label: string;
  /** Replaces a long label next to the point. The legend explains it. */
  readonly shortLabel?: string;
  readonly kind: 'attempt' | 'current' | 'reference' | 'trainee';
  readonly scores: DesignScores;
}

export interface PlotGoal {
  readonly budget: number;
  readonly targetMinutes: number;
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface PlacedPoint extends PlotPoint {
  readonly x: number;
  readonly y: number;
  /** Whether the point lies beyond an axis, and is drawn at its end instead. */
  readonly isOffScale: boolean;
  /** Null if no position near the point is free. */
  readonly labelBox: (Box & { readonly text: string }) | null;
}

interface Tick {
  readonly value: number;
  readonly at: number;
}

export interface PlotLayout {
  readonly area: Box;
  /** The region that meets the brief. */
  readonly goal: Box;
  readonly costTicks: readonly Tick[];
  readonly downtimeTicks: readonly Tick[];
  readonly points: readonly PlacedPoint[];
}

/** The axes end at these multiples of the budget and the target, so that an outlier cannot squeeze the rest. */
const COST_RANGE = [0, 2] as const;
const DOWNTIME_RANGE = [0.05, 50] as const;
const MAX_LABEL_LENGTH = 44;
/** The average width of a character, as a fraction of the font size. */
const CHARACTER_WIDTH = 0.56;
const labelOrder: readonly PlotPoint['kind'][] = ['current', 'reference', 'trainee', 'attempt'];

const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value));

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

function getExtent(goal: number, values: readonly number[], [low, high]: readonly [number, number]) {
  const limited = [goal, ...values.map((value) => clamp(value, goal * low, goal * high))];
  return [Math.min(...limited), Math.max(...limited)] as const;
}

/** Keeps the first tick, which is the goal, and each further one that has room for its label. */
function spaceTicks(
  values: readonly number[],
  scale: (value: number) => number,
  gap: number,
): readonly Tick[] {
  const ticks: Tick[] = [];
  for (const value of values)
    if (ticks.every(({ at }) => Math.abs(at - scale(value)) >= gap)) ticks.push({ value, at: scale(value) });
  return ticks;
}

const directions = [
  [1, 0],
  [-1, 0],
  [1, -1],
  [1, 1],
  [-1, -1],
  [-1, 1],
  [0, -1],
  [0, 1],
] as const;

function placeLabel(point: PlacedPoint, area: Box, taken: Box[], fontSize: number): PlacedPoint['labelBox'] {
  const maxLength = Math.min(MAX_LABEL_LENGTH, Math.floor((0.8 * area.width) / fontSize / CHARACTER_WIDTH));
  const label = point.shortLabel ?? point.label;
  const text = label.length > maxLength ? `${label.slice(0, maxLength - 1)}…` : label;
  const [width, height] = [(text.length + 0.5) * fontSize * CHARACTER_WIDTH, fontSize * 1.2];
  for (const distance of [1.1, 2.3, 3.6, 4.9])
    for (const [dx, dy] of directions) {
      const gap = distance * fontSize;
      const x = clamp(point.x + dx * gap + ((dx - 1) * width) / 2, area.x + 2, area.x + area.width - width);
      const box = { x, y: point.y + dy * gap * 0.85 + ((dy - 1) * height) / 2, width, height };
      const fits = box.y >= area.y && box.y + height <= area.y + area.height;
      if (!fits || taken.some((other) => overlaps(box, other))) continue;
      taken.push(box);
      return { ...box, text };
    }
  return null;
}

/** Labels the most important points first, and keeps the labels clear of the points and the goal's caption. */
function placeLabels(placed: readonly PlacedPoint[], area: Box, fontSize: number): readonly PlacedPoint[] {
  const bottom = area.y + area.height;
  const taken: Box[] = [
    { x: area.x, y: bottom - 1.6 * fontSize, width: 11 * fontSize, height: 1.6 * fontSize },
    ...placed.map(({ x, y }) => ({
      x: x - fontSize / 2,
      y: y - fontSize / 2,
      width: fontSize,
      height: fontSize,
    })),
  ];
  const labels = new Map(
    placed
      .toReversed()
      .toSorted((a, b) => labelOrder.indexOf(a.kind) - labelOrder.indexOf(b.kind))
      .map((point) => [point, placeLabel(point, area, taken, fontSize)]),
  );
  return placed.map((point) => ({ ...point, labelBox: labels.get(point) ?? null }));
}

/** Lays out the plot in pixels. The downtime axis is logarithmic. A design that was not built has no position. */
export function layOutPlot(
  { budget, targetMinutes }: PlotGoal,
  all: readonly PlotPoint[],
  { width, height, fontSize }: { readonly width: number; readonly height: number; readonly fontSize: number },
): PlotLayout {
  const area = {
    x: 3.4 * fontSize,
    y: 1.8 * fontSize,
    width: width - 3.8 * fontSize,
    height: height - 5 * fontSize,
  };
  const bottom = area.y + area.height;
  const built = all.flatMap((point) => {
    const { cost, downtimeMinutes: minutes } = point.scores;
    return minutes === null ? [] : { point, cost, minutes };
  });
  const costs = getExtent(
    budget,
    built.map(({ cost }) => cost),
    COST_RANGE,
  );
  const times = getExtent(
    targetMinutes,
    built.map(({ minutes }) => minutes),
    DOWNTIME_RANGE,
  );
  const [left, right] = [Math.min(costs[0] - 0.08 * budget, 0.7 * budget), costs[1] + 0.15 * budget];
  const [low, high] = [
    Math.min(times[0] / 1.8, targetMinutes / 2.5),
    Math.max(times[1] * 1.4, targetMinutes * 3),
  ];
  const toX = (cost: number) => area.x + (area.width * (cost - left)) / (right - left);
  const toY = (minutes: number) => bottom - (area.height * Math.log(minutes / low)) / Math.log(high / low);
  const goal = {
    x: area.x,
    y: toY(targetMinutes),
    width: toX(budget) - area.x,
    height: bottom - toY(targetMinutes),
  };
  const placed = built.map(({ point, cost, minutes }): PlacedPoint => {
    const [shownCost, shownMinutes] = [clamp(cost, ...costs), clamp(minutes, ...times)];
    const isOffScale = shownCost !== cost || shownMinutes !== minutes;
    return { ...point, x: toX(shownCost), y: toY(shownMinutes), isOffScale, labelBox: null };
  });
  const step = 10 ** Math.round(Math.log10(budget / 4));
  const roundCosts = Array.from({ length: Math.ceil(right / step) }, (_, index) => index * step);
  const roundTimes = [1, 3].flatMap((digit) => [1, 10, 100, 1000, 10_000].map((power) => digit * power));
  const hasRoom = (cost: number) => cost >= left && toX(cost) < width - 2.5 * fontSize;
  return {
    area,
    goal,
    costTicks: spaceTicks([budget, ...roundCosts.filter(hasRoom)], toX, 5.2 * fontSize),
    downtimeTicks: spaceTicks(
      [targetMinutes, ...roundTimes.filter((one) => one >= low && one <= high)],
      toY,
      1.5 * fontSize,
    ),
    points: placeLabels(placed, area, fontSize),
  };
}
