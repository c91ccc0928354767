/** A size with a unit. Like durations, scenario sizes can have a fraction, as in `1.5GB`. */
export const scenarioSizePattern = /^(\d{1,6}(?:\.\d+)?)(MB|GB)$/;

/** Converts a string that matches `scenarioSizePattern` to whole megabytes. */
export function scenarioSizeToMb(text: string): number {
  const [, count = '0', unit = 'MB'] = scenarioSizePattern.exec(text) ?? [];
  return Math.round(Number(count) * (unit === 'GB' ? 1_024 : 1));
}
