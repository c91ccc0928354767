import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { parseClosingLine, type TestCounts, withExitCode } from '../../test/support/closing-line-reporter.ts';

export interface Stage {
  readonly name: string;
  /** The arguments for Node.js. */
  readonly args: readonly string[];
}

const NO_TESTS: TestCounts = { passed: 0, failed: 0, skipped: 0 };

type Print = (line: string) => void;

/** Runs the stages in order until one fails. Returns the total counts, and one line about each stage. */
export async function runStages(stages: readonly Stage[], print: Print) {
  const counts = { ...NO_TESTS };
  const summary: string[] = [];
  for (const stage of stages) {
    if (counts.failed > 0) {
      summary.push(`${stage.name}: not run, because an earlier stage failed`);
      continue;
    }
    print(`\n== ${stage.name} ==`);
    const start = performance.now();
    const own = await runStage(stage, print);
    for (const key of ['passed', 'failed', 'skipped'] as const) counts[key] += own[key];
    const seconds = Math.round((performance.now() - start) / 1000);
    summary.push(`${stage.name}: ${own.failed > 0 ? 'failed' : 'passed'} in ${seconds} s`);
  }
  return { counts, summary };
}

/** Passes on a stage's output, except for its closing line, so that the run has only one. */
async function runStage({ args }: Stage, print: Print): Promise<TestCounts> {
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  let counts = NO_TESTS;
  createInterface(child.stdout).on('line', (line) => {
    const closing = parseClosingLine(line);
    if (closing === null) print(line);
    else counts = closing;
  });
  const [exitCode] = await once(child, 'close');
  return withExitCode(counts, exitCode ?? 1);
}
