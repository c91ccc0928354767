import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSimCli } from '../../../src/cli/run.ts';

/** Runs a `sim` command on a JSON file, and returns its exit code and output. */
export async function runSimOnFile(command: string, content: unknown, ...flags: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-sim-'));
  const file = join(folder, 'input.json');
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  const code = await runSimCli([command, file, ...flags], { line: print, error: print });
  rmSync(folder, { recursive: true });
  return { code, text: lines.join('\n') };
}

/** Runs `sim evidence`, and returns its exit code followed by its output. */
export async function runEvidenceCommand(evidence: unknown, key?: string): Promise<string> {
  const { code, text } = await runSimOnFile(
    'evidence',
    evidence,
    ...(key === undefined ? [] : [`--key=${key}`]),
  );
  return `${code} ${text}`;
}
