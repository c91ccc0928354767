// Usage: npm run test:ci [list]
// Runs the static checks, the fast tier and a selection of the slow tier. With `list`, only prints the selection.
import { formatClosingLine } from '../../test/support/closing-line-reporter.ts';
import { readHistory } from './history.ts';
import { SELECTION_POLICY } from './policy.ts';
import { runStages } from './run-stages.ts';
import { selectTests } from './select-tests.ts';
import { listSlowTests, type TestFile } from './test-files.ts';

const npm = process.env['npm_execpath'];
const option = process.argv.slice(2).join(' ');
if (npm === undefined || !['', 'list'].includes(option)) {
  console.error('Usage: npm run test:ci [list]');
  process.exit(2);
}

function printTests(heading: string, files: readonly TestFile[]): void {
  if (files.length > 0)
    console.log([`${heading} (${files.length}):`, ...files.map(({ path }) => path)].join('\n  '));
}

const tests = listSlowTests();
const { required, changed, rotating, omittedChanged, omitted } = selectTests(
  tests,
  readHistory('.'),
  SELECTION_POLICY,
);
const selected = [...required, ...changed, ...rotating].map(({ path }) => path);
// The lists come first, so that a failure is at the end of the output.
printTests('Always selected', required);
printTests('Selected for recent changes', changed);
printTests('Selected by rotation', rotating);
printTests('Left out for lack of time, despite recent changes', omittedChanged);
printTests('Left out', omitted);

if (option === '') {
  const stages = [
    { name: 'Static checks', args: [npm, 'run', 'check'] },
    { name: 'Fast tests', args: [npm, 'test'] },
    // npm would pass the files through a shell, whose command line is too short on Windows.
    { name: 'Selected slow tests', args: ['node_modules/vitest/vitest.mjs', 'run', ...selected] },
  ];
  const { counts, summary } = await runStages(stages, console.log);
  console.log(`\n${summary.join('\n')}`);
  console.log(
    `The selection left out ${tests.length - selected.length} of ${tests.length} slow test files, which are listed at the top. To run them all, use "npm run test:all".`,
  );
  console.log(formatClosingLine(counts));
  process.exitCode = counts.failed > 0 ? 1 : 0;
}
