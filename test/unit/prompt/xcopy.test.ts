import { describe, expect, it } from 'vitest';
import { createDatabasePrompt } from './database-support.ts';

/** `C:\Src` has a file, a subfolder with two files, and an empty subfolder. */
function createTreePrompt() {
  const prompt = createDatabasePrompt();
  prompt.type('cd /d C:\\ && md Src\\Sub Src\\Empty');
  for (const path of ['a.txt', 'Sub\\b.txt', 'Sub\\c.ini']) prompt.type(`echo ${path}>Src\\${path}`);
  const list = (path: string) => {
    const { text, exitCode } = prompt.type(`dir /s /b ${path}`);
    return exitCode === 0 ? text.replaceAll(`C:\\${path}\\`, '').split('\n').filter(Boolean).toSorted() : [];
  };
  return { ...prompt, list };
}

describe('xcopy', () => {
  it.each([
    ['Src Dst /i', 1, ['a.txt']],
    ['Src Dst\\ /s', 3, ['Sub', 'Sub\\b.txt', 'Sub\\c.ini', 'a.txt']],
    ['Src Dst /E/I/Y', 3, ['Empty', 'Sub', 'Sub\\b.txt', 'Sub\\c.ini', 'a.txt']],
    ['/s /i "Src\\*.txt" Dst', 2, ['Sub', 'Sub\\b.txt', 'a.txt']],
    ['Src\\c.ini Dst\\ /s', 1, ['Sub', 'Sub\\c.ini']],
    ['Src\\*.txt Dst\\*.bak', 1, ['a.bak']],
    ['Src Dst /t /i', 0, ['Sub']],
    ['Src Dst /t /e /i', 0, ['Empty', 'Sub']],
  ])('%s copies %i files', (line, count, expected) => {
    const { type, list } = createTreePrompt();
    expect(type(`xcopy ${line}`)).toMatchObject({
      exitCode: 0,
      text: expect.stringContaining(`${count} File(s) copied`),
    });
    expect(list('Dst')).toEqual(expected);
  });

  it('lists the files as /l, /f and /q specify', () => {
    const { type, list } = createTreePrompt();
    expect(type('xcopy Src Dst\\ /l /f').text).toBe('C:\\Src\\a.txt -> C:\\Dst\\a.txt\n1 File(s)');
    expect(list('Dst')).toEqual([]);
    expect(type('xcopy Src Dst\\ /s /q').text).toBe('3 File(s) copied');
    expect(type('type Dst\\Sub\\b.txt').text).toBe('Sub\\b.txt');
  });

  it.each([
    ['f', 'Dst'],
    ['D', 'Dst\\a.txt'],
  ])('asks whether a new destination is a file or a folder: %s', (answer, path) => {
    const { type } = createTreePrompt();
    expect(type('xcopy Src\\a.txt Dst').text).toContain('file name or directory name');
    expect(type('maybe').place.interactive).toBeDefined();
    expect(type(answer).text).toContain('1 File(s) copied');
    expect(type(`type ${path}`).text).toBe('a.txt');
  });

  it('asks before it overwrites, and copies only newer files with /d and existing ones with /u', () => {
    const { type, run } = createTreePrompt();
    type('xcopy Src Dst /i');
    expect(type('xcopy Src Dst /d').text).toBe('0 File(s) copied');
    run.wait(60_000);
    type('echo new>Src\\a.txt');
    expect(type('xcopy Src Dst /d /y /-y').text).toContain('will be overwritten: a.txt');
    type('n');
    expect(type('type Dst\\a.txt').text).toBe('a.txt');
    type('xcopy Src Dst /s /u');
    expect(type('y').text).toBe('C:\\Src\\a.txt\n1 File(s) copied');
    expect(type('type Dst\\a.txt').text).toBe('new');
  });

  it.each([
    ['', 4, 'Invalid number of parameters'],
    ['Src\\no.txt Dst', 1, 'File not found - no.txt'],
    ['No\\a.txt Dst', 4, 'cannot find the path'],
    ['Src X:\\Dst /i', 4, 'cannot find the path'],
    ['Src \\\\nobody\\share /i', 4, 'network path'],
    ['Src Src\\Dst /s /i', 4, 'cyclic copy'],
    ['Src\\a.txt Src', 4, 'onto itself'],
    ['Src\\a.txt Src\\a.txt /y', 4, 'onto itself'],
    ['Src Dst /i /bogus', 4, '/bogus'],
    ['Src Dst /i/m', 50, 'xcopy supports /m, but this simulation does not'],
    ['Src Dst /i /d:03-01-2005', 50, 'this simulation does not'],
    ['Src Dst /i /EXCLUDE:list.txt', 50, 'xcopy supports /EXCLUDE'],
  ])('rejects "%s" with exit code %i and changes nothing', (line, exitCode, message) => {
    const { type } = createTreePrompt();
    const before = type('cd').place.files;
    const result = type(`xcopy ${line}`);
    expect(result).toMatchObject({ exitCode, text: expect.stringContaining(message) });
    expect(result.place.files).toEqual(before);
  });

  it('names the switches that have no effect', () => {
    const { text } = createTreePrompt().type('xcopy Src Dst /e /i /h /k');
    expect(text).toMatch(/no effect in this simulation: \/h, \/k.*3 File\(s\) copied/s);
  });

  it('copies Exchange files as copy does, and stops at one that is in use unless /c is given (D-67)', () => {
    const { type, dismount } = createDatabasePrompt();
    const copies = () => type('dir /b \\\\DC1\\Archive\\EVS1\\MDBDATA').text;
    const line = 'xcopy S:\\Exchsrvr \\\\DC1\\Archive\\EVS1 /s /i /y';
    dismount();
    expect(type(line)).toMatchObject({ exitCode: 4, text: expect.stringContaining('add /C') });
    expect(copies()).not.toContain('priv1.edb');
    expect(type(`${line} /c`).exitCode).toBe(4);
    expect(copies()).toContain('priv1.edb');
    expect(copies()).not.toContain('pub1.edb');
    const commandsOf = (program: string) => type(`${program} priv1.* \\\\DC1\\Archive /y`).commands;
    expect(commandsOf('xcopy')).toEqual(commandsOf('copy'));
  });
});
