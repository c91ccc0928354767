import { runSimCli } from '../../../src/cli/run.ts';

/** Runs a `sim` command in this process, and collects its output. */
export async function sim(...args: string[]) {
  const out: string[] = [];
  const errors: string[] = [];
  const code = await runSimCli(args, { line: (text) => out.push(text), error: (text) => errors.push(text) });
  return { code, out: out.join('\n'), errors: errors.join('\n') };
}
