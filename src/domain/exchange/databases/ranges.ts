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
  if (removed.length === 0) return from;
  const gaps = mergeRanges(removed);
  const left: Range[] = [];
  let index = 0;
  for (const [first, last] of mergeRanges(from)) {
    let start = first;
    for (let gap = gaps[index]; gap !== undefined && gap[0] <= last; gap = gaps[++index]) {
      if (gap[0] > start) left.push([start, gap[0] - 1]);
      start = Math.max(start, gap[1] + 1);
      if (gap[1] > last) break;
    }
    if (start <= last) left.push([start, last]);
  }
  return left;
}

export const countInRanges = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);

/** Returns the lowest `count` numbers of sorted ranges. */
export function takeFromRanges(ranges: readonly Range[], count: number): readonly Range[] {
  let left = count;
  return ranges.flatMap(([first, last]): readonly Range[] => {
    const taken = Math.min(left, last - first + 1);
    left -= taken;
    return taken > 0 ? [[first, first + taken - 1]] : [];
  });
}
