import type { Range } from './world.ts';

/** Sorts the ranges, drops empty ones and joins those that overlap or are adjacent. */
export function mergeRanges(ranges: readonly Range[]): readonly Range[] {
  const merged: Range[] = [];
  for (const [first, last] of ranges.filter(([a, b]) => a <= b).toSorted((a, b) => a[0] - b[0])) {
    const previous = merged.at(-1);
    if (previous === undefined || first > previous[1] + 1) merged.push([first, last]);
    else merged[merged.length - 1] = [previous[0], Math.max(previous[1], last)];
  }
  return merged;
}

export function intersectRanges(a: readonly Range[], b: readonly Range[]): readonly Range[] {
  return mergeRanges(a.flatMap((x) => b.map((y): Range => [Math.max(x[0], y[0]), Math.min(x[1], y[1])])));
}

export function subtractRanges(from: readonly Range[], removed: readonly Range[]): readonly Range[] {
  return removed.reduce(
    (left, [first, last]) =>
      intersectRanges(left, [
        [Number.MIN_SAFE_INTEGER, first - 1],
        [last + 1, Number.MAX_SAFE_INTEGER],
      ]),
    from,
  );
}

export const countInRanges = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
