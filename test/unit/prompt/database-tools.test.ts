import { describe, expect, it, test } from 'vitest';
import { getCheckpointLog } from '#domain/selectors';
import { hours } from '#kernel';
import { getTabCompletions, initialShellState } from '#prompt';
import { createDatabasePrompt, createRestoredPrompt, DATA, mailboxStore } from './database-support.ts';
import { commandsForLine, typeLine } from './support.ts';

describe('eseutil', () => {
  test('/mh needs a dismounted store and shows its state and last full backup (D-74)', () => {
    const prompt = createDatabasePrompt();
    expect(prompt.type('eseutil /mh priv1.edb')).toMatchObject({ exitCode: -1032 });
    prompt.backUp();
    prompt.dismount();
    const { text, exitCode } = prompt.type('eseutil /mh priv1.edb');
    expect(text).toMatch(/State: Clean Shutdown\n +Log Required: 0-0/);
    expect(text).toMatch(/Previous Full Backup: \d\d\/\d\d\/2005/);
    expect(exitCode).toBe(0);
  });

  test('/mh, /ml and /r point to a missing log (D-76, F2-5)', () => {
    const prompt = createDatabasePrompt('logMissing');
    expect(prompt.type('eseutil /mh priv1.edb').text).toMatch(
      /Dirty Shutdown\n +Log Required: 10-13 \(0xA-0xD\)/,
    );
    expect(prompt.type('eseutil /ml e00')).toMatchObject({ exitCode: -528 });
    expect(prompt.type('eseutil /r E00')).toMatchObject({ exitCode: -543 });
    const { store: _store, ...group } = mailboxStore;
    prompt.act({ type: 'moveLogFiles', ...group, folder: 'C:\\Quarantine', logs: 'all', destination: DATA });
    expect(prompt.type('eseutil /ml e00')).toMatchObject({ exitCode: 0 });
    expect(prompt.type('c: & eseutil /r E00').text).toContain('specify it with /l');
    expect(prompt.type(`eseutil /r E00 /l${DATA} /d S:\\Other`).exitCode).toBe(-1811);
    expect(prompt.type(`eseutil /r e00 /l "${DATA}" /d${DATA}\\ /i`).text).toContain(
      'Mailbox Store (EVS1): 4',
    );
    expect(prompt.type('eseutil /mh s:priv1.edb').text).toContain('Clean Shutdown');
  });

  test('in a script, /r uses the logs in the current directory before any others', () => {
    const prompt = createDatabasePrompt('logMissing');
    prompt.type('md S:\\Safe && copy *.* S:\\Safe && copy C:\\Quarantine\\E00.log S:\\Safe');
    const script = { ...initialShellState('NODE1'), cwd: 'S:\\Safe', isUnattended: true };
    expect(typeLine(prompt.run, 'eseutil /r E00 /d', script).exitCode).toBe(0);
    expect(prompt.type('eseutil /mh S:\\Safe\\priv1.edb').text).toContain('Clean Shutdown');
    expect(prompt.type('eseutil /mh priv1.edb').text).toContain('Dirty Shutdown');
  });

  test('/t cannot name an Exchange file', () => {
    const prompt = createDatabasePrompt();
    prompt.dismount();
    expect(prompt.type('eseutil /d priv1.edb /tpub1.edb')).toMatchObject({ exitCode: -1032, commands: [] });
  });

  test('/mk shows the checkpoint while the stores are mounted (D-4)', () => {
    const prompt = createDatabasePrompt();
    expect(getCheckpointLog(prompt.run.world, prompt.placed().group)).toBe(10);
    expect(prompt.type('eseutil /mk E00.chk').text).toMatch(/Checkpoint: \(0xA,.*is in E000000A\.log/s);
    expect(prompt.type('eseutil /mk E0000001.log').exitCode).toBe(-1812);
    expect(typeLine(prompt.run, `eseutil /mk ${DATA}\\E00.chk`, initialShellState('NODE2')).exitCode).toBe(
      -1023,
    );
  });

  it.each([
    `eseutil /d ${DATA}\\priv1.edb /tC:\\Temp.edb`,
    `ESEUTIL.EXE -D "${DATA.toUpperCase()}\\PRIV1.EDB" /T "C:\\Temp.edb"`,
    `"C:\\Program Files\\Exchsrvr\\bin\\eseutil" /d /t"C:\\Temp.edb" S:\\Exchsrvr\\x\\..\\mdbdata\\priv1.edb /o`,
  ])('accepts %s', (line) => {
    expect(commandsForLine(createDatabasePrompt().run.world, line)).toEqual([
      { type: 'runDatabaseTool', ...mailboxStore, tool: 'defragment', tempPath: 'C:\\Temp.edb' },
    ]);
  });

  it.each(['/z priv1.edb', '/d priv1.edb /x', '/d', '/mh a b', 'priv1.edb', '/g /'])(
    'rejects eseutil %s',
    (rest) => {
      expect(createDatabasePrompt().type(`eseutil ${rest}`)).toMatchObject({ exitCode: -1003, commands: [] });
    },
  );

  test('/k and /g find a bad page, and /d fails on it (D-79, D-93)', () => {
    const prompt = createDatabasePrompt('badPage');
    prompt.dismount();
    expect(prompt.type('eseutil /k priv1.edb').text).toMatch(/Bad checksums: 1\n.*error -1018/s);
    expect(prompt.type('eseutil /g priv1.edb').exitCode).toBe(-1206);
    expect(prompt.type('eseutil /d priv1.edb /tC:\\t.edb').exitCode).toBe(-1018);
  });

  test('/ms predicts the space that /d reclaims (D-71, D-78)', () => {
    const prompt = createDatabasePrompt();
    prompt.dismount();
    expect(prompt.type('eseutil /ms priv1.edb').text).toMatch(/amount to [1-9]\d+ MB/);
    expect(prompt.type('eseutil /d priv1.edb /tC:\\t.edb').text).toMatch(/\.{51}\n.*new signature/s);
    expect(prompt.type('eseutil /ms priv1.edb').text).toContain('amount to 0 MB');
  });

  test('/k checks only the streaming file if that is its target', () => {
    const prompt = createDatabasePrompt('badPage');
    prompt.dismount();
    expect(prompt.type('eseutil /k priv1.stm').text).toMatch(/priv1\.stm.*Bad checksums: 0/s);
    expect(prompt.type('eseutil /k E00.chk').exitCode).toBe(50);
  });

  test('/p asks first, and isinteg must then be repeated (D-77, D-80)', () => {
    const prompt = createDatabasePrompt('storeDamaged');
    expect(prompt.type('eseutil /p priv1.edb')).toMatchObject({
      commands: [],
      text: expect.stringContaining('discards'),
    });
    expect(prompt.type('maybe').place.interactive).toBeDefined();
    expect(prompt.type('n')).toMatchObject({ commands: [], exitCode: 1 });
    prompt.type('eseutil /p priv1.edb');
    expect(prompt.type('Y').text).toContain('Damaged pages discarded: 200');
    expect(prompt.type('eseutil /mh priv1.edb').text).toContain('Repair Count: 1');
    const fix = () =>
      ['isinteg -s evs1 -fix -test alltests', '1', 'y'].map((line) => prompt.type(line).text).join();
    expect([fix(), fix(), fix()].map((text) => /Fixes: (\d+)/.exec(text)?.[1])).toEqual(['24', '2', '0']);
    expect(prompt.canMount()).toBe(true);
  });

  it.each([
    'S:\\Restore',
    '"S:\\Restore\\First Storage Group"',
    '"\\restore\\first storage group\\restore.env"',
  ])('/cm and /cc find restore.env in %s (D-39)', (folder) => {
    const prompt = createRestoredPrompt();
    expect(prompt.type('dir /s /b S:\\Restore').text).toMatch(/Group\\E00\w{5}\.log.*restore\.env/s);
    expect(prompt.type(`eseutil /cm ${folder}`).text).toContain('Database Name: Mailbox Store (EVS1)');
    expect(prompt.type('eseutil /cc S:\\').exitCode).toBe(-1811);
    expect(prompt.type(`eseutil /cc ${folder}`).text).toMatch(/Logs replayed into .*: [1-9]/);
    expect(prompt.type(`eseutil /cc ${folder}`).exitCode).toBe(-1811);
    expect(prompt.canMount()).toBe(true);
  });

  test('/cc names a gap in the logs, and /t recovers without them (D-41, D-42)', () => {
    const prompt = createRestoredPrompt();
    const { store: _store, ...group } = mailboxStore;
    const gap = getCheckpointLog(prompt.run.world, prompt.placed().group) - 2;
    prompt.act({ type: 'deleteLogFiles', ...group, logs: [[gap, gap]] });
    expect(prompt.type('eseutil /cc S:\\Restore').text).toContain(
      `${gap.toString(16).toUpperCase()}.log through`,
    );
    expect(prompt.type('eseutil /cc S:\\Restore /t"First Storage Group"').exitCode).toBe(50);
    expect(prompt.type('eseutil /cc S:\\Restore /t').exitCode).toBe(0);
  });
});

describe('isinteg', () => {
  test('rejects a node name, a mounted store and a number that is not listed', () => {
    const prompt = createDatabasePrompt();
    expect(prompt.type('isinteg -s NODE1 -test alltests').text).toContain('not a node');
    prompt.type('isinteg -s EVS1 -test alltests');
    expect(prompt.type('9').exitCode).toBe(1);
    for (const line of ['isinteg -s EVS1 -test alltests', '1']) prompt.type(line);
    expect(prompt.type('y').results).toMatchObject([{ reason: 'database.mounted' }]);
  });
});

describe('ntbackup', () => {
  const selection = 'JET EVS1\\Microsoft Information Store';

  test('backs up the storage groups in a selection file, which truncates their logs (D-21)', () => {
    const prompt = createDatabasePrompt();
    prompt.type(`echo ${selection}\\First Storage Group\\ > C:\\mail.bks`);
    const { commands, exitCode } = prompt.type(
      'ntbackup backup "@C:\\mail.bks" /j Mail /v:no /f \\\\dc1\\archive\\mail.bkf',
    );
    expect(commands).toMatchObject([{ backupType: 'normal', storageGroups: ['First Storage Group'] }]);
    expect(exitCode).toBe(0);
    prompt.run.wait(hours(1));
    expect(prompt.type('dir E0000001.log').exitCode).toBe(1);
  });

  test('backs up a whole server to tape', () => {
    expect(
      createDatabasePrompt().type(`ntbackup backup "${selection}" /m COPY /p "LTO Ultrium" /um`).commands,
    ).toEqual([{ type: 'backUpStores', node: 'NODE1', server: 'EVS1', backupType: 'copy' }]);
  });

  it.each([
    `"${selection}"`,
    `"${selection}" /m daily /p LTO`,
    `"${selection}" /m copy /m normal /p LTO`,
    `"${selection}" /f C:\\mail.bkf`,
    `"${selection}\\Missing" /p LTO`,
    '"JET NODE1\\Microsoft Information Store" /p LTO',
    '"JET EVS1" /p LTO',
    '@missing.bks /p LTO',
  ])('rejects %s', (rest) => {
    const { exitCode, results } = createDatabasePrompt().type(`ntbackup backup ${rest}`);
    expect(exitCode).not.toBe(0);
    expect(results.filter(({ ok }) => ok)).toEqual([]);
  });
});

test('Tab completes the modes, files and servers of the database tools', () => {
  const { world } = createDatabasePrompt().run;
  const choices = (line: string) =>
    getTabCompletions(world, line, { ...initialShellState('NODE1'), cwd: DATA }).choices;
  expect(['ese', 'eseutil /c', 'eseutil /mh priv1.e', 'isinteg -s '].map(choices)).toEqual([
    ['eseutil'],
    ['/cc', '/cm'],
    ['priv1.edb'],
    ['EVS1'],
  ]);
});
