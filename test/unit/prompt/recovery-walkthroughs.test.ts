// Each test types the commands of a recovery procedure as published guides give them, with this lab's paths.
import { expect, it } from 'vitest';
import { RECOVERY_GROUP_NAME } from '#domain/selectors';
import { hours } from '#kernel';
import { createDatabasePrompt, createRestoredPrompt, DATA, mailboxStore } from './database-support.ts';

type Prompt = ReturnType<typeof createDatabasePrompt>;

/** Types lines that must all succeed, and returns their output. */
function typeAll(prompt: Prompt, ...lines: readonly string[]): string {
  const texts = lines.map((line) => {
    const { exitCode, text } = prompt.type(line);
    expect(exitCode, `${line}\n${text}`).toBe(0);
    return text;
  });
  return texts.join('\n');
}

it('repairs a dirty database after soft recovery fails on a missing log', () => {
  const prompt = createDatabasePrompt('logMissing');
  const eseutil = '"c:\\program files\\exchsrvr\\bin\\eseutil.exe"';
  expect(typeAll(prompt, `${eseutil} /mh priv1.edb`)).toContain('Dirty Shutdown');
  expect(prompt.type(`${eseutil} /r E00`).exitCode).toBe(-543);
  expect(prompt.canMount()).toBe(false);
  typeAll(prompt, `${eseutil} /p  priv1.edb`, 'y');
  expect(prompt.canMount()).toBe(true);
});

it('archives a log that precedes the checkpoint and copies it back', () => {
  const prompt = createDatabasePrompt();
  expect(typeAll(prompt, `ESEUTIL /mk ${DATA}\\E00.chk`)).toContain('Checkpoint: (0xA,');
  expect(typeAll(prompt, 'move E0000001.log \\\\DC1\\Archive')).toContain('1 file(s) moved');
  prompt.dismount();
  for (const file of ['priv1.edb', 'priv1.stm'])
    expect(typeAll(prompt, `ESEUTIL /mh ${file}`)).toContain('Clean Shutdown');
  expect(typeAll(prompt, `copy \\\\DC1\\Archive\\*.log ${DATA}`)).toContain('1 file(s) copied');
  expect(prompt.canMount()).toBe(true);
});

it('repairs, defragments and fixes a database from the program folder', () => {
  const prompt = createDatabasePrompt('badPage');
  prompt.dismount();
  typeAll(prompt, 'c:', 'cd \\program files\\exchsrvr\\bin');
  typeAll(prompt, `eseutil /p "${DATA}\\priv1.edb"`, 'y', `eseutil /d "${DATA}\\priv1.edb"`);
  const fix = () =>
    /Fixes: (\d+)/.exec(typeAll(prompt, 'isinteg -s EVS1 -fix -test alltests', '1', 'y'))?.[1];
  expect([fix(), fix(), fix()]).toEqual(['24', '2', '0']);
  expect(prompt.canMount()).toBe(true);
});

it('runs hard recovery from the folder that contains restore.env', () => {
  const prompt = createRestoredPrompt();
  expect(typeAll(prompt, 'cd \\Restore', 'dir /b')).toContain('First Storage Group');
  expect(typeAll(prompt, 'ESEUTIL /CM "S:\\Restore\\First Storage Group"')).toContain(mailboxStore.store);
  expect(typeAll(prompt, 'cd "First Storage Group"', 'eseutil /cc')).toContain('Logs replayed');
  expect(prompt.canMount()).toBe(true);
});

it('mounts a dial-tone database, restores to the recovery storage group and swaps the two', () => {
  const prompt = createDatabasePrompt();
  const { node, server } = mailboxStore;
  const recoveryStore = { ...mailboxStore, storageGroup: RECOVERY_GROUP_NAME };
  const folder = 'S:\\Exchsrvr\\Recovery Storage Group';
  prompt.backUp();
  prompt.dismount();
  typeAll(prompt, 'md S:\\Old', 'move priv1.edb S:\\Old', 'move priv1.stm S:\\Old');
  prompt.act({ type: 'mountStore', ...mailboxStore });
  prompt.act({ type: 'createRecoveryStorageGroup', node, server, logPath: folder, systemPath: folder });
  prompt.act({ type: 'addToRecovery', ...mailboxStore });
  prompt.act({ type: 'restoreStore', ...mailboxStore, folder: 'C:\\Temp', lastRestoreSet: true }, hours(2));
  for (const type of ['mountStore', 'dismountStore'] as const) prompt.act({ type, ...recoveryStore });
  expect(typeAll(prompt, `ESEUTIL /MH "${folder}\\priv1.edb"`)).toContain('Clean Shutdown');
  prompt.dismount();
  typeAll(prompt, 'md S:\\Dialtone', 'move priv1.* S:\\Dialtone');
  typeAll(
    prompt,
    `move "${folder}\\*.edb" .`,
    `move "${folder}\\*.stm" .`,
    `move S:\\Dialtone\\*.* "${folder}"`,
  );
  typeAll(prompt, `del "${folder}\\*.log"`, `del "${folder}\\*.chk"`);
  for (const store of [mailboxStore, recoveryStore]) {
    prompt.act({ type: 'setStoreProperties', ...store, canBeOverwritten: true });
    expect(prompt.run.try({ type: 'mountStore', ...store })).toEqual({ ok: true, warnings: [] });
  }
});
