import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { postgresPrerequisite } from './class/temporary-postgres.ts';
import { firefoxPrerequisite } from './find-firefox.ts';

const SLOWEST_FILE_COUNT = 10;

/** Lists what a passing run would otherwise hide: slow files, retries, skipped tests and missing programs. */
export class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    printList('Slowest files:', describeSlowestFiles(modules));

    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const retried = tests.filter((test) => (test.diagnostic()?.retryCount ?? 0) > 0);
    printList('Tests that needed a retry:', retried.map(describeRetry));

    // A name filter (-t) marks every other test as skipped.
    if (modules[0]?.project.globalConfig.testNamePattern !== undefined) return;
    const skipped = tests.filter((test) => test.result().state === 'skipped');
    if (skipped.length === 0) return;
    printList('Skipped tests:', skipped.map(nameOf));
    const missing = [firefoxPrerequisite, postgresPrerequisite].filter((program) => !program.isInstalled());
    printList(
      'Missing programs:',
      missing.map(({ remedy }) => remedy),
    );
  }
}

const nameOf = (test: TestCase): string => `${test.module.relativeModuleId} > ${test.fullName}`;

/** The time that a file took to load and run. */
export function getFileSeconds(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1000;
}

function describeSlowestFiles(modules: readonly TestModule[]): string[] {
  return modules
    .map((module) => ({ file: module.relativeModuleId, seconds: getFileSeconds(module) }))
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_FILE_COUNT)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(6)} s  ${file}`);
}

/** Includes the stack, because the message of a timeout does not say which step failed. */
function describeRetry(test: TestCase): string {
  const error = test.result().errors?.[0];
  const [summary = 'unknown'] = error?.message.split('\n') ?? [];
  const stack = (error?.stacks ?? []).map(({ file, line }) => `  at ${file}:${line}`);
  return [nameOf(test), `First error: ${summary}`, ...stack].join('\n    ');
}

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(`${[heading, ...lines].join('\n  ')}\n`);
}
