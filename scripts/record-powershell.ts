// Records what real PowerShell prints for the reference lines. It needs `pwsh`. See docs/developers/testing.md.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';

const FOLDER = 'test/unit/prompt/powershell-reference';
const SEPARATOR = '=== next line ===';

const operands = ['0', '10', '1.5', "'10'", "'9'", "'abc'", "''", '$null', '$true', '(1, 10)'];
const operators = ['+', '-', '*', '-eq', '-ne', '-lt', '-ge', '-like', '-contains', '-and', '-join'];

/** Each generated line applies one operator to one left operand and every right one. */
const generated = operators.flatMap((operator) =>
  operands.map((left) =>
    operands.map((right) => `try { "[$(${left} ${operator} ${right})]" } catch { 'error' }`).join('; '),
  ),
);
const lines = [...readFileSync(`${FOLDER}/lines.txt`, 'utf8').trim().split('\n'), ...generated];

const script = [
  `. ./${FOLDER}/stand-ins.ps1`,
  '[Console]::In.ReadToEnd() -split "`n" | ForEach-Object {',
  `  & ([scriptblock]::Create($_)) | Out-Host; Write-Host '${SEPARATOR}'`,
  '}',
].join('\n');
const outputs = execFileSync('pwsh', ['-NoProfile', '-Command', script], {
  input: lines.join('\n'),
  encoding: 'utf8',
  env: { ...process.env, NO_COLOR: '1', POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' },
}).split(SEPARATOR);

const records = lines.map((line, index) => {
  const prints = (outputs[index] ?? '').split(/\r?\n/).flatMap((text) => text.trimEnd() || []);
  return JSON.stringify({ line, prints: prints.join('\n') });
});
writeFileSync(`${FOLDER}/recorded.jsonl`, `${records.join('\n')}\n`);
