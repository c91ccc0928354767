import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { postgresPrerequisite } from './class/temporary-postgres.ts';
import { browserPrerequisite } from './find-chromium.ts';

/** Lists what a passing run would otherwise hide: retried tests, skipped tests and missing programs. */
export class SkipsAndRetriesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const retried = tests.filter((test) => (test.diagnostic()?.retryCount ?? 0) > 0);
    printList('Tests that needed a retry:', retried.map(describeRetry));

    // A name filter (-t) marks every other test as skipped.
    if (modules[0]?.project.globalConfig.testNamePattern !== undefined) return;
    const skipped = tests.filter((test) => test.result().state === 'skipped');
    if (skipped.length === 0) return;
    printList('Skipped tests:', skipped.map(nameOf));
    const missing = [browserPrerequisite, postgresPrerequisite].filter((program) => !program.isInstalled());
    printList(
      'Missing programs:',
      missing.map(({ remedy }) => remedy),
    );
  }
}

const nameOf = (test: TestCase): string => `${test.module.relativeModuleId} > ${test.fullName}`;

function describeRetry(test: TestCase): string {
  const [firstError = 'unknown'] = test.result().errors?.[0]?.message.split('\n') ?? [];
  return `${nameOf(test)}\n    First error: ${firstError}`;
}

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(`${[heading, ...lines].join('\n  ')}\n`);
}
