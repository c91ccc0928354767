import { describe, expect, it, test } from 'vitest';
import { countInRanges, getMailCompleteness, listLogFiles } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { initialShellState } from '#prompt';
import { createDatabasePrompt, createSwapPrompt, DATA, mailboxStore } from './database-support.ts';
import { typeLine } from './support.ts';

type Prompt = ReturnType<typeof createDatabasePrompt>;

const countLogs = ({ run, placed }: Prompt) => countInRanges(listLogFiles(run.world, placed().group));
const names = (prompt: Prompt, pattern: string) => prompt.type(`dir /b ${pattern}`).text.split('\n');
const freeBytes = (prompt: Prompt, path: string) =>
  Number(/([\d,]+) bytes free/.exec(prompt.type(`dir ${path}`).text)?.[1]?.replaceAll(',', ''));

describe('dir', () => {
  test('lists every log of a full drive, in the order in which they were written (D-2, D-66)', () => {
    const prompt = createDatabasePrompt('logDriveFull');
    expect(countLogs(prompt)).toBeGreaterThan(5000);
    expect(names(prompt, 'E00*.log')).toHaveLength(countLogs(prompt));
    expect(names(prompt, '/od E00*.log')).toEqual([...names(prompt, 'E000*.log'), 'E00.log']);
    expect(freeBytes(prompt, '*.edb')).toBe(0);
  });

  test('dates no log to a time at which the store was down', () => {
    const prompt = createDatabasePrompt();
    const minuteOf = (line: string) => /\d\d:\d\d/.exec(line)?.[0];
    prompt.act({ type: 'offlineGroup', group: 'EVS1' }, minutes(5));
    const duringOutage = minuteOf(prompt.type('time /t').text);
    prompt.run.wait(minutes(5));
    prompt.act({ type: 'onlineGroup', group: 'EVS1' }, minutes(5));
    const afterOutage = minuteOf(prompt.type('time /t').text);
    prompt.run.wait(minutes(2));
    prompt.inject('logDriveFull');
    const stamps = prompt.type('dir E000*.log').text.split('\n').slice(-2500).map(minuteOf);
    expect(stamps).toContain(afterOutage);
    expect(stamps).not.toContain(duringOutage);
  });

  test('spreads the logs over the time since tracking began, and keeps their dates when they move', () => {
    const prompt = createDatabasePrompt('badPage');
    prompt.run.wait(hours(48));
    const listing = (folder: string) => prompt.type(`dir ${folder}\\E000*.log | find ".log"`).text;
    const dates = (text: string) => text.split('\n').map((line) => line.slice(0, 10));
    const before = dates(listing('.'));
    expect([...new Set(before)]).toEqual(['03/07/2005', '03/08/2005', '03/09/2005']);
    prompt.type('move E000*.log C:\\');
    expect([...new Set(dates(listing('C:')))]).toEqual([...new Set(before)]);
  });

  test('shows the quarantine folder only on the node that has it (K-7)', () => {
    const prompt = createDatabasePrompt('logMissing');
    expect(names(prompt, 'C:\\Quarantine')).toEqual(['E00.log']);
    expect(typeLine(prompt.run, 'dir C:\\Quarantine', initialShellState('NODE2')).exitCode).toBe(1);
  });
});

describe('transaction logs', () => {
  test('moving the committed logs to the archive share frees the drive (D-67)', () => {
    const prompt = createDatabasePrompt('logDriveFull');
    const committed = countLogs(prompt) - 1;
    expect(prompt.type('net view \\\\dc1').text).toContain('Archive');
    expect(prompt.type('move E000*.log C:\\').results).toMatchObject([{ reason: 'file.noSpace' }]);
    expect(prompt.type('move E000*.log \\\\dc1\\archive\\EVS1').text).toContain('first create it with md');
    const { text } = prompt.type(
      'md \\\\dc1\\archive\\EVS1\\Logs && move E000*.log \\\\DC1\\Archive\\evs1\\logs\\',
    );
    expect(text).toContain(`${committed} file(s) moved`);
    expect(names(prompt, '\\\\dc1.corp.example\\Archive\\EVS1\\Logs')).toHaveLength(committed);
    expect(prompt.canMount()).toBe(true);
    expect(prompt.type('del \\\\dc1\\archive\\evs1\\logs').commands).toEqual([]);
    expect(prompt.type('y').commands).toMatchObject([{ type: 'deleteLogFiles', logs: [[1, committed]] }]);
  });

  test('E00*.log also matches the current log, unless a store has it open (D-69)', () => {
    const mounted = createDatabasePrompt();
    expect(mounted.type('del E00*.log')).toMatchObject({
      exitCode: 1,
      text: expect.stringContaining('E00.log is locked'),
    });
    expect(names(mounted, 'E00*.log')).toEqual(['E00.log']);
    const stopped = createDatabasePrompt('logDriveFull');
    expect(stopped.type('erase /q *.LOG').exitCode).toBe(0);
    expect(countLogs(stopped)).toBe(0);
  });

  test('a pattern that matches scattered logs is split into several commands', () => {
    const prompt = createDatabasePrompt('logDriveFull');
    const left =
      countLogs(prompt) - ['1', '3'].flatMap((digit) => names(prompt, `E00????${digit}.log`)).length;
    expect(prompt.type('del E00????1.log E00????3.log').exitCode).toBe(0);
    expect(countLogs(prompt)).toBe(left);
    expect(prompt.type('eseutil /ml E00').text).toContain('Missing log file: E0000003.log');
  });

  it.each([
    'move C:\\Quarantine\\E00.log',
    `copy c:\\quarantine\\*.* ${DATA}`,
    'move /y \\\\NODE1\\c$\\Quarantine\\e00.log .\\E00.log',
  ])('%s returns the quarantined log (F2-3)', (line) => {
    const prompt = createDatabasePrompt('logMissing');
    expect(prompt.canMount()).toBe(false);
    expect(prompt.type(line).exitCode).toBe(0);
    expect(prompt.canMount()).toBe(true);
  });

  test('copies use space on drive C', () => {
    const prompt = createDatabasePrompt();
    const before = freeBytes(prompt, 'C:\\');
    prompt.type('copy E000000?.log C:\\WINDOWS\\Temp');
    expect(before - freeBytes(prompt, 'C:\\')).toBe(12 * 5 * 1_048_576);
    expect(countLogs(prompt)).toBe(13);
  });
});

describe('databases', () => {
  test('a database can be moved away for dial tone and swapped back (D-60, D-62)', () => {
    const prompt = createDatabasePrompt();
    const mail = () => getMailCompleteness(prompt.placed().store, prompt.run.world.now);
    expect(prompt.type('mkdir Old & move priv1.* Old').text).toContain('used by another process');
    prompt.dismount();
    expect(prompt.type('move priv1.* Old').text).toContain('2 file(s) moved');
    expect(prompt.type('eseutil /mh Old\\priv1.edb').text).toContain('Clean Shutdown');
    prompt.act({ type: 'mountStore', ...mailboxStore });
    expect(mail()).toBe('none');
    prompt.dismount();
    expect(prompt.type('move Old\\priv1.edb .').text).toContain('will be overwritten: priv1.edb');
    expect(prompt.type('n').commands).toEqual([]);
    prompt.type('ren priv1.* dialtone.* && move Old\\priv1.stm');
    expect(prompt.run.try({ type: 'mountStore', ...mailboxStore })).toMatchObject({
      reason: 'database.streamLeftBehind',
    });
    prompt.type('move Old\\priv1.edb');
    expect(names(prompt, 'dial* priv*')).toEqual(['dialtone.edb', 'dialtone.stm', 'priv1.edb', 'priv1.stm']);
    expect(prompt.canMount()).toBe(false);
    prompt.act({ type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true });
    expect(prompt.canMount()).toBe(true);
    expect(mail()).not.toBe('none');
    expect(prompt.type('del dialtone.edb dialtone.stm').results).toMatchObject([{ ok: true }, { ok: true }]);
  });

  test('the documented lines swap a database with the one in the recovery storage group (D-62)', () => {
    const prompt = createSwapPrompt();
    const signatures = () =>
      ['.', 'S:\\RSG'].map((folder) => prompt.type(`eseutil /mh ${folder}\\priv1.edb | find "Rand"`).text);
    const before = signatures();
    expect(new Set(before).size).toBe(2);
    expect(
      prompt.type('ren priv1.* old.* && move S:\\RSG\\priv1.* && move old.* S:\\RSG\\priv1.*').exitCode,
    ).toBe(0);
    expect(signatures()).toEqual(before.toReversed());
  });

  test('a copy can be repaired without changing the store, and then takes its place (D-77)', () => {
    const prompt = createDatabasePrompt('storeDamaged');
    const before = freeBytes(prompt, '.');
    expect(prompt.type('md C:\\Work & copy priv1.* C:\\Work').text).toContain('2 file(s) copied');
    expect(prompt.type('eseutil /p C:\\Work\\priv1.edb').text).toContain('No store uses this file');
    expect(prompt.type('y').exitCode).toBe(0);
    expect(prompt.type('eseutil /g C:\\Work\\priv1.edb').exitCode).toBe(0);
    expect(prompt.canMount()).toBe(false);
    expect(prompt.type('copy /y C:\\Work\\priv1.* .').exitCode).toBe(0);
    expect(before - freeBytes(prompt, '.')).toBeLessThan(1e9);
    expect(prompt.canMount()).toBe(true);
  });

  test('a streaming file from an earlier time does not match the database (D-120)', () => {
    const prompt = createDatabasePrompt();
    prompt.dismount();
    prompt.type('copy priv1.stm C:\\');
    prompt.act({ type: 'mountStore', ...mailboxStore }, hours(1));
    prompt.dismount();
    prompt.type('ren priv1.stm good.stm && move C:\\priv1.stm');
    expect(prompt.type('eseutil /g priv1.edb').exitCode).toBe(-2204);
    expect(prompt.canMount()).toBe(false);
    prompt.type('move /y good.stm priv1.stm');
    expect(prompt.canMount()).toBe(true);
  });

  test('the checkpoint file and logs can be renamed, and renamed back (D-4)', () => {
    const prompt = createDatabasePrompt();
    prompt.dismount();
    prompt.act({ type: 'dismountStore', ...mailboxStore, store: 'Public Folder Store (EVS1)' });
    const before = names(prompt, 'E00*');
    expect(prompt.type('ren E00*.log *.old && ren E00.chk chk.old').exitCode).toBe(0);
    expect(names(prompt, '*.old')).toHaveLength(before.length);
    expect(prompt.type('eseutil /ml E00').exitCode).toBe(-1811);
    expect(prompt.type('ren E00*.old *.log && del chk.old').exitCode).toBe(0);
    expect(names(prompt, 'E00*')).toEqual(before.filter((name) => name !== 'E00.chk'));
    expect(prompt.canMount()).toBe(true);
    expect(names(prompt, 'E00*')).toEqual(before);
  });

  test('the partial file of an interrupted defragmentation can be deleted (D-83)', () => {
    const prompt = createDatabasePrompt();
    prompt.dismount();
    const before = freeBytes(prompt, '.');
    prompt.act({ type: 'runDatabaseTool', ...mailboxStore, tool: 'defragment' }, hours(1));
    prompt.act({ type: 'stopDatabaseTool', node: 'NODE1' });
    expect(before - freeBytes(prompt, '.')).toBeGreaterThan(1e9);
    expect(prompt.type('del tempdfrg*').exitCode).toBe(0);
    expect(before - freeBytes(prompt, '.')).toBeLessThan(1e9);
  });

  test('deleting the misplaced backup makes room for the database (D-70)', () => {
    const prompt = createDatabasePrompt('dataDriveFull');
    expect(prompt.canMount()).toBe(false);
    expect(prompt.type('del *.bkf').exitCode).toBe(0);
    expect(prompt.canMount()).toBe(true);
  });
});

test('text files can be copied, renamed and deleted, but the cluster log is read-only', () => {
  const prompt = createDatabasePrompt();
  expect(prompt.type('del C:\\WINDOWS\\Cluster\\cluster.log').exitCode).toBe(1);
  prompt.type(
    'md C:\\Case 2>nul & copy C:\\WINDOWS\\Cluster\\cluster.log C:\\Case >nul & ren C:\\Case\\*.log *.txt',
  );
  expect(names(prompt, 'C:\\Case')).toEqual(['cluster.txt']);
  prompt.type('del C:\\Case\\cluster.txt & echo new >> C:\\Case\\cluster.txt');
  expect(prompt.type('type C:\\Case\\*').text.trim()).toBe('new');
});

it.each([
  ['move', /syntax/],
  ['move a b c', /syntax/],
  ['ren priv1.edb', /syntax/],
  ['del /s *.log', /\/s/],
  ['del missing.log', /cannot find the file/],
  ['del E00.chk', /E00\.chk is locked/],
  ['copy priv1.edb C:\\', /is being used by another process/],
  ['move E0000001.log Z:\\', /cannot find the path/],
  ['move E0000001.log Missing\\', /cannot find the path/],
  ['move E0000001.log \\\\NODE2\\c$', /Archive share/],
  ['move E0000001.log \\\\DC1\\Missing', /network name/],
  ['move E000*.log S:\\Swap', /first create it with md/],
  ['move S:\\Exchsrvr C:\\', /is a folder/],
  ['ren E0000001.log E0000099.log', /name of a different log/],
  ['ren priv1.edb C:\\old.edb', /invalid/],
  ['md S:\\Exchsrvr', /already exists/],
  ['md priv1.edb\\x', /already exists/],
  ['md a*b', /invalid/],
  ['md Z:\\x', /cannot find the path/],
])('%s fails without changing anything', (line, message) => {
  expect(createDatabasePrompt().type(line)).toMatchObject({
    text: expect.stringMatching(message),
    exitCode: 1,
    commands: [],
  });
});

test('dir dates the logs of a mail loop within the hour in which it ran (D-7)', () => {
  const prompt = createDatabasePrompt();
  prompt.backUp();
  const target = { kind: 'evs', evs: 'EVS1', writesMb: 600 } as const;
  prompt.act({ type: 'injectFault', fault: 'mailLoop', target }, hours(8));
  // A later change must not spread the timestamps over the whole day.
  prompt.dismount();
  const stamps = prompt.type('dir E0*.log').text.match(/^\S+ +\d\d(?=:.*\.log$)/gm) ?? [];
  const perHour = [...new Set(stamps)].map((hour) => stamps.filter((one) => one === hour).length);
  const [busiest = 0, second = 0] = perHour.toSorted((a, b) => b - a);
  expect(busiest + second).toBeGreaterThanOrEqual(120);
});
