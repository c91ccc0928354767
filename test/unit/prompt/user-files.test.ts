import { expect, test } from 'vitest';
import { findEntry, listPlaces, measureFiles, withEntry } from '../../../src/prompt/files/user-files.ts';
import { openPowerShell } from './powershell-support.ts';

const toFile = (name: string, ...lines: readonly string[]) => ({ folder: 'c', name, lines, writtenAt: 0 });

test('a write replaces a file whatever its case, and leaves the earlier list as it was', () => {
  const first = withEntry(undefined, toFile('a.txt', 'old'));
  const second = withEntry(first, toFile('A.TXT', 'newer'));
  const other = withEntry(first, { ...toFile('Logs'), kind: 'folder' });
  expect([first, second, other].map((files) => findEntry(files, 'c', 'a.txt')?.lines)).toEqual([
    ['old'],
    ['newer'],
    ['old'],
  ]);
  expect([undefined, first, second, other].map(measureFiles)).toEqual([0, 10, 12, 15]);
  expect([second, other].map((files) => listPlaces(files, 'folder', 'c').length)).toEqual([0, 1]);
});

test('the step limit ends a loop that writes files, but not one that empties a large hash table', () => {
  const { type } = openPowerShell();
  expect(type('$i = 0; while ($true) { $i++; Set-Content "C:\\a$i.txt" 1 }')).toContain('limit on steps');
  const emptying =
    '$h = @{}; 1..9000 | % { $h[$_] = 1 }; 1..9000 | ? { $h.ContainsKey($_) } | % { $h.Remove($_) }';
  expect(type(`${emptying}; $h.Count`)).toBe('0');
});
