import { describe, expect, it, test } from 'vitest';
import { toCalendarDate } from '#content';
import { consoleIds } from '#levels';
import {
  getTabCompletions,
  initialShellState,
  type PromptMessageKey,
  planCommandLine,
  toTranslationKey,
} from '#prompt';
import { createEnglishFormatter } from '../../../src/courseware/prompt-formatter.ts';
import { formatTimestamp } from '../../../src/prompt/calendar.ts';
import { consolePrograms } from '../../../src/prompt/programs/consoles.ts';
import { clusterRun, typeLine } from './support.ts';

const run = clusterRun();
const typed = (line: string) => typeLine(run, line);

describe('command chains', () => {
  it.each([
    ['echo a & echo b', 'a\nb', 0],
    ['echo a&&echo b', 'a\nb', 0],
    ['echo a || echo b', 'a', 0],
    ['cluster group Nobody 2>nul && echo b', '', 5013],
    ['cluster group Nobody 2>nul || echo b', 'b', 0],
    ['cluster group Nobody 2>nul && echo b || echo c', 'c', 0],
    ['echo a || echo b && echo c', 'a', 0],
    ['echo a || echo b & echo c', 'a\nc', 0],
    ['echo a | find "b" || echo none', 'none', 0],
    ['echo "a & b" ^> c &', '"a & b" > c', 0],
    ['rem a & echo b', '', 0],
    ['cd windows & cd', 'C:\\WINDOWS', 0],
  ])('%s', (line, text, exitCode) => {
    expect(typed(line)).toMatchObject({ text, exitCode });
  });

  it.each(['&& echo a', 'echo a &&', 'echo a || || echo b', 'cluster node NODE2 /pause & echo >'])(
    '%s is a syntax error and runs nothing',
    (line) => expect(typed(line)).toMatchObject({ exitCode: 1, commands: [] }),
  );

  test('plan each command against the result of the previous one', () => {
    const result = typeLine(clusterRun(), 'cluster group EVS1 /moveto:NODE2 /wait >nul && s:');
    expect(result).toMatchObject({ exitCode: 1, text: 'The system cannot find the drive specified.' });
  });
});

describe('redirection', () => {
  it.each([
    ['echo a > x & echo b >> X & type x', 'a\nb'],
    ['echo a > x & echo b > x & more < x', 'b'],
    ['>"my file.txt" echo a & findstr a "my file.txt"', 'a'],
    ['echo a > s:\\x.txt & dir /b s:\\*.txt & find /c "a" < s:\\x.txt', 'x.txt\n1'],
    ['echo a > x & type \\\\NODE1\\c$\\x', 'a'],
    ['echo a 2> x & type x', 'a'],
    ['type none > x', 'The system cannot find the file specified.'],
    ['type none 2> x & find /c "cannot" < x', '1'],
    ['type none > x 2>&1 & find /c "cannot" < x', '1'],
    ['type none 2>&1 > x & find /c "cannot" < x', 'The system cannot find the file specified.\n0'],
    ['type none 2>&1 | find /c "cannot"', '1'],
    ['nothing >nul 2>&1', ''],
    ['echo a > windows\\cluster\\cluster.log', 'Access is denied.'],
    ['echo a > windows', 'Access is denied.'],
  ])('%s', (line, text) => expect(typed(line).text).toBe(text));

  test('does not run the command if the file cannot be opened', () => {
    expect(typed('cluster node NODE2 /pause > c:\\none\\x')).toMatchObject({ exitCode: 1, commands: [] });
  });

  test('keeps a file on its volume', () => {
    const own = clusterRun();
    const { place } = typeLine(
      own,
      'echo a > c:\\x & echo b > s:\\y & cluster group EVS1 /moveto:NODE2 /wait',
    );
    const other = { ...place, node: 'NODE2' };
    expect(typeLine(own, 'type c:\\x', other).exitCode).toBe(1);
    expect(typeLine(own, 'type s:\\y', other).text).toBe('b');
  });
});

describe('findstr', () => {
  it.each([
    ['findstr "one three"', 'one two\nThree three', 0],
    ['findstr /c:"one three"', '', 1],
    ['findstr /i /b three', 'Three three', 0],
    ['findstr /vn o', '2:Three three', 0],
    ['findstr "^[a-z]*.t.o$"', 'one two', 0],
    ['findstr /l o.e', '', 1],
    ['findstr /x one', '', 1],
    ['findstr /m two', 'x', 0],
    ['findstr "\\<wo"', '', 1],
  ])('%s', (line, text, exitCode) => {
    expect(typed(`echo one two> x & echo Three three>> x & ${line} x`)).toMatchObject({ text, exitCode });
  });

  it.each(['findstr', 'findstr a', 'findstr /z a x', 'findstr a none', 'echo a | findstr [z-a]'])(
    '%s is an error',
    (line) => expect(typed(line).exitCode).toBe(2),
  );
});

describe('consoles', () => {
  const opened = (line: string, consoles: readonly string[]) =>
    planCommandLine(run.world, { ...initialShellState('NODE1'), consoles }, line).opensConsole;

  it.each(Object.entries(consolePrograms))('%s starts only if the level offers it', (name, entry) => {
    const id = entry.console ?? '';
    expect(consoleIds).toContain(id);
    for (const file of [name, ...(entry.aliases ?? [])]) {
      expect(opened(`"${file}"`, [id])).toBe(id);
      expect(opened(`START "" "${file.toUpperCase()}"`, [id])).toBe(id);
    }
    const place = { ...initialShellState('NODE1'), consoles: [] };
    expect(typeLine(run, `"${name}"`, place).exitCode).toBe(9009);
    expect(typeLine(run, 'help', place).text).not.toContain(`\n${name.toUpperCase()} `);
  });
});

it.each([
  ['cd win', ['WINDOWS']],
  ['cd pro', ['"Program Files"']],
  ['type windows\\cluster\\cluster.', ['windows\\cluster\\cluster.log']],
  ['dir q:\\m', ['q:\\MSCS']],
  ['cluster node | finds', ['findstr']],
  ['sc \\\\NODE2 qc clu', ['ClusSvc']],
  ['net sh', ['share']],
  ['tasklist /sv', ['/svc']],
  ['gpresult /user adm', ['Administrator']],
  ['start event', ['eventvwr']],
])('Tab completes %s', (line, choices) => {
  expect(getTabCompletions(run.world, line, initialShellState('NODE1')).choices).toEqual(choices);
});

describe('the command-line formatter', () => {
  const formatter = createEnglishFormatter(0);

  it.each<PromptMessageKey>([
    'shell.badSyntax',
    'prompt-database:summary.eseutil',
    'prompt-network:summary.arp',
    'prompt-system:summary.cd',
    'consoles-services:untouchable.vital',
    'values:userRight.actAsSystem',
  ])('loads the namespace of %s', (key) => {
    expect(formatter.text(key, {})).not.toBe(toTranslationKey(key));
  });

  test('dates files by the same calendar as the logs', () => {
    for (let ms = -40_000_000_000; ms < 120_000_000_000; ms += 77_777_777) {
      const expected = toCalendarDate(ms)
        .toISOString()
        .replace(/^(\d+)-(\d+)-(\d+)T(.{5}).*/, '$2/$3/$1  $4');
      expect(formatTimestamp(formatter, ms)).toBe(expected);
    }
  });
});
