/** Matches a scenario time span such as `2.4s`, `10m`, `1.5h`, `250ms` or `2d`. */
export const timeSpanPattern = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/;

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Converts a string that matches `timeSpanPattern` to whole milliseconds. */
export function timeSpanToMs(text: string): number {
  const [, count = '0', unit = 'ms'] = timeSpanPattern.exec(text) ?? [];
  return Math.round(Number(count) * (unitMs[unit] ?? 1));
}

/** Formats a time span in scenario syntax, preferring the largest unit that divides it evenly. */
export function formatTimeSpan(ms: number): string {
  const units: readonly string[] = ['d', 'h', 'm', 's'];
  const unit = units.find((each) => ms !== 0 && ms % (unitMs[each] ?? 1) === 0);
  if (unit !== undefined) return `${ms / (unitMs[unit] ?? 1)}${unit}`;
  return ms >= 1_000 ? `${ms / 1_000}s` : `${ms}ms`;
}
