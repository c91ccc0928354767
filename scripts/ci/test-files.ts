import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';

export const SLOW_TESTS = ['test/**/*.slow.test.{ts,tsx}'];
export const BROWSER_TESTS = ['test/e2e/**/*.test.{ts,tsx}'];

export const DURATIONS_FILE = 'test/durations.generated.json';

/** The seconds that each file adds to a run: its own time, divided by the number of parallel workers. */
export type Durations = Readonly<Record<string, number>>;

/** The assumed duration of a file that has not been measured yet. Most files are faster. */
const DEFAULT_SECONDS = 10;

export interface TestFile {
  readonly path: string;
  readonly seconds: number;
}

export const readDurations = (): Durations => JSON.parse(readFileSync(DURATIONS_FILE, 'utf8'));

/** Lists the files of the slow tier. */
export function listSlowTests(): readonly TestFile[] {
  const durations = readDurations();
  return globSync([...SLOW_TESTS, ...BROWSER_TESTS])
    .sort()
    .map((path) => ({ path, seconds: durations[path] ?? DEFAULT_SECONDS }));
}

export const sumSeconds = (tests: readonly TestFile[]): number =>
  tests.reduce((sum, { seconds }) => sum + seconds, 0);

/**
 * Converts measured durations to the speed of the machine on which `recorded` was measured. Otherwise, recording
 * them on a faster computer would make CI select more tests than it has time for.
 */
export function calibrate(measured: Durations, recorded: Durations): Durations {
  const ratios = Object.entries(measured)
    // The time of a short file depends mostly on which modules its worker has already loaded.
    .filter(([path]) => (recorded[path] ?? 0) >= 3)
    .map(([path, seconds]) => (recorded[path] ?? 0) / seconds)
    .sort((a, b) => a - b);
  const median = ratios[Math.floor(ratios.length / 2)] ?? 1;
  return Object.fromEntries(
    Object.entries(measured).map(([path, seconds]) => [path, Math.ceil(seconds * median * 10) / 10]),
  );
}
