import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { initialShellState, planCommandLine, powerShell } from '#prompt';
import { adaptExample } from '../../../src/prompt/example-names.ts';
import { cmdlets } from '../../../src/prompt/powershell/cmdlets/registry.ts';
import { openPowerShell } from './powershell-support.ts';
import { commandsForLine } from './support.ts';

const recorded: readonly { line: string; prints: string }[] = readFileSync(
  new URL('powershell-reference/recorded.jsonl', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((record) => JSON.parse(record));

test.each(recorded)('prints what PowerShell does for $line', (run) => {
  expect(openPowerShell().runStep({ run })).toBeNull();
});

test('a scenario compares the whole output', () => {
  expect(openPowerShell().runStep({ run: { line: '1; 2', prints: 1 } })).toContain('printed "1\\n2"');
});

test.each([
  ["'a::b'.Split('::').Count", '3'],
  ["('b', 'a' | Group-Object).Name -join ''", 'ba'],
  ['$null -eq ([pscustomobject]@{ a = 1 }).Count', 'True'],
  ['0.1 + 0.2', '0.3'],
])('follows Windows PowerShell 5.1 for %s', (line, output) => {
  expect(openPowerShell().type(line)).toBe(output);
});

test.each([
  ['while ($true) {}', 'limit on steps'],
  ['while ($true) { 1 }', 'too much output'],
  ['function f { f }; f', 'nested too deeply'],
  ['('.repeat(5_000), 'nested too deeply'],
  [`1${'+1'.repeat(20_000)}`, 'nested too deeply'],
  ["$a = 'x'; while ($true) { $a += $a }", 'memory limit'],
  ['$a = @(); while ($true) { $a += ,(1..100000) }', 'memory limit'],
  ['Start-Sleep 100000', '24 simulated hours'],
  ['#'.repeat(1_000_000), 'longer than'],
  ["('a' * 5000 + '!') -match '^(a+)+$'", 'False'],
  ["('a' * 100 + '!') -match '^(a+)+\\1$'", 'limit on steps'],
  ["('a' * 900000) -match ('a?' * 400 + 'b')", 'limit on steps'],
  ["('a' * 900000) -like ('*a' * 400 + 'b')", 'limit on steps'],
  ["@('a') * 100000 -contains ('b' * 900000)", 'limit on steps'],
  ["'a' -match '((a{1000}){1000}){1000}'", 'memory limit'],
  ['while ($true) { Start-Sleep -Milliseconds 1; 1..300 | % { Get-Cluster } > $null }', 'Wait longer'],
  ["''.constructor()", 'not simulated'],
  ["''.__proto__.toString()", 'null value'],
  ['@{}.hasOwnProperty(1)', 'not simulated'],
  ['[constructor]::name', 'not simulated'],
])('ends the unreasonable script %#', (line, message) => {
  expect(openPowerShell().type(line)).toContain(message);
});

test('a loop that sleeps can poll for hours', () => {
  const line = '$end = (Get-Date).AddHours(6); while ((Get-Date) -lt $end) { sleep 2; $n = Get-Cluster }; 1';
  expect(openPowerShell().runStep({ run: { line, prints: 1 } })).toBeNull();
});

test('the help examples bind, and can be completed and entered at any length', () => {
  const { type, world } = openPowerShell();
  for (const { name, examples } of cmdlets)
    for (const example of examples) {
      expect(type(`Get-Help ${name}`)).toContain(adaptExample(example, world()));
      expect(example).toContain(name);
      expect(openPowerShell().type(example), example).not.toMatch(
        /not simulated|Nothing was run|Specify (a|only|exactly)/,
      );
      for (const line of [...example].map((_, length) => example.slice(0, length))) {
        expect(line).toContain(powerShell.complete(world(), line, initialShellState('A')).before);
        expect(() => commandsForLine(world(), line, 'A')).not.toThrow();
      }
    }
});

const fragments = [...new Set(recorded.flatMap(({ line }) => line.split(' ')))];

/** Splices random fragments into a valid line, so that many results still parse. */
const mutatedLine = fc
  .tuple(
    fc.constantFrom(
      ...recorded.slice(0, 100).map(({ line }) => line),
      ...cmdlets.flatMap(({ examples }) => examples),
    ),
    fc.array(
      fc.tuple(fc.nat(), fc.nat(2), fc.oneof(fc.constantFrom(...fragments), fc.string({ maxLength: 3 }))),
      { maxLength: 3 },
    ),
  )
  .map(([line, edits]) =>
    edits
      .reduce(
        (words, [at, removed, word]) => words.toSpliced(at % words.length, removed, word),
        line.split(' '),
      )
      .join(' '),
  );

test('random input neither throws nor hangs, and runs nothing unless it parses', async () => {
  const world = openPowerShell().world();
  const at = { ...initialShellState('A'), isUnattended: true };
  const property = fc.property(mutatedLine, (line) => {
    const plan = planCommandLine(world, at, `Stop-ClusterNode B; ${line}`);
    const output = JSON.stringify(plan.commands.length === 0 ? plan.outcome([], world).output : []);
    expect(plan.commands.length === 0).toBe(output.includes('powershell:fatal.'));
    // An endless loop returns at its first pause.
    planCommandLine(world, at, line).outcome([], world);
    powerShell.complete(world, line, at);
  });
  await fc.assert(property, { seed: 1, numRuns: 5_000 });
});

test.each([
  ['$a = @(); foreach ($i in 1..50000) { $a += $i }; $a.Count', '50000'],
  ["$s = ''; foreach ($i in 1..50000) { $s += 'abcde' }; $s.Length", '250000'],
  ['$h = [ordered]@{}; foreach ($i in 1..20000) { $h["k$i"] = $i; $x = $h["k$i"] }; $x', '20000'],
  ['$a = @(); $a += 1; $b = $a; $a += 2; "$b/$a"', '1/1 2'],
  ['$a = @(); $a += 1; $b = ($a += 2); $a += 3; "$b/$a"', '1 2/1 2 3'],
  ['$a = @(); $a += 1; $a += $a; $a += , $a; "$($a.Count)/$($a[2].Count)"', '3/2'],
  ['$a = @(); $a += 1; function f { $a += 2 }; f; "$a"', '1'],
  ['$a = @(); $a += 1; function f { $script:a += 2 }; f; "$a"', '1 2'],
  ['$a = @(); $a += 1; $a += 2; foreach ($i in $a) { $a += $i }; "$a"', '1 2 1 2'],
])('appending stays within the step limit, and changes no other reference: %s', (line, expected) => {
  expect(openPowerShell().type(line)).toBe(expected);
});
