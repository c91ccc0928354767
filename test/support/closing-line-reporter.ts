import { writeSync } from 'node:fs';
import type { Reporter, SerializedError, TestModule } from 'vitest/node';

/** Totals for a test run. A file that fails to load or an error outside a test counts as one failure. */
export interface TestCounts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

/**
 * Prints `N passed, N failed` as the last line of a test run. It waits for process exit because servers and
 * other reporters may print after the tests finish, and because the line must also appear when setup fails.
 */
export class ClosingLineReporter implements Reporter {
  #counts: TestCounts | undefined;

  onInit(vitest: { readonly config: { readonly watch: boolean } }): void {
    if (vitest.config.watch) return;
    process.once('exit', (code) => {
      writeSync(1, `${formatClosingLine(withExitCode(this.#counts, code))}\n`);
    });
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly SerializedError[]): void {
    this.#counts = countRun(modules, unhandledErrors.length);
  }
}

/** Formats the summary line. The skipped count is omitted if it is zero. */
export function formatClosingLine(counts: TestCounts): string {
  const skipped = counts.skipped > 0 ? `, ${counts.skipped} skipped` : '';
  return `${counts.passed} passed, ${counts.failed} failed${skipped}`;
}

/** Returns null for any other line. */
export function parseClosingLine(line: string): TestCounts | null {
  const [match, passed, failed, skipped = 0] =
    /^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/.exec(line) ?? [];
  return match === undefined
    ? null
    : { passed: Number(passed), failed: Number(failed), skipped: Number(skipped) };
}

/** Counts one failure if the run ended abnormally without a failed test. */
export function withExitCode(counts: TestCounts | undefined, exitCode: number): TestCounts {
  const known = counts ?? { passed: 0, failed: 0, skipped: 0 };
  const hasUncountedFailure = known.failed === 0 && (exitCode !== 0 || counts === undefined);
  return hasUncountedFailure ? { ...known, failed: 1 } : known;
}

function countRun(modules: readonly TestModule[], unhandledErrors: number): TestCounts {
  const counts = { passed: 0, failed: unhandledErrors, skipped: 0 };
  for (const module of modules) {
    counts.failed += module.errors().length;
    for (const suite of module.children.allSuites()) counts.failed += suite.errors().length;
    for (const test of module.children.allTests()) {
      const { state } = test.result();
      // A test that is still pending never finished, so it counts as failed.
      if (state === 'passed') counts.passed += 1;
      else if (state === 'skipped') counts.skipped += 1;
      else counts.failed += 1;
    }
  }
  return counts;
}
