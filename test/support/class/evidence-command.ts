import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSimCli } from '../../../src/cli/run.ts';

/** Runs `sim evidence`, and returns its exit code followed by its output. */
export async function runEvidenceCommand(evidence: unknown, key?: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-evidence-'));
  const file = join(folder, 'exam.json');
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  writeFileSync(file, JSON.stringify(evidence));
  const code = await runSimCli(['evidence', file, ...(key === undefined ? [] : [`--key=${key}`])], {
    line: print,
    error: print,
  });
  rmSync(folder, { recursive: true });
  return `${code} ${lines.join('\n')}`;
}
