import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { strToU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { zipWindowsFolder } from '../../../scripts/release/windows-zip.ts';
import { prepareLaunch } from '../../../src/cli/windows/prepare-launch.ts';
import { createTempDataFolder } from './data-folder.ts';

const FIRST = 'Downloads/cluster-room-1.1.0-windows/Cluster Room';
const FIRST_NODE = `${FIRST}/app-1.1.0/node.exe`;
const firstRelease = (folder = FIRST, classes = 'classes') => ({
  [`${folder}/Teach.cmd`]: 'old',
  [`${folder}/Play.cmd`]: 'old',
  [`${folder}/app-1.1.0/node.exe`]: 'node 1.1.0',
  [`${folder}/data/classes.db`]: classes,
});

/** A user profile in which ZIP files are extracted and started. */
function createComputer(files: Readonly<Record<string, string>> = {}) {
  const { folder: home, errors, output } = createTempDataFolder(files);
  const write = (file: string, content: string | Uint8Array) => {
    fs.mkdirSync(dirname(file), { recursive: true });
    fs.writeFileSync(file, content);
  };
  const read = (...path: readonly string[]) => fs.readFileSync(join(...path), 'utf8');
  /** The default destination is the one that Extract All proposes. */
  function extract(version: string, destination = `Downloads/cluster-room-${version}-windows`) {
    const node = { executable: strToU8(`node ${version}`), license: strToU8('MIT') };
    for (const [name, bytes] of Object.entries(unzipSync(zipWindowsFolder(version, [], node))))
      write(join(home, destination, name), bytes);
    const folder = join(home, destination, 'Cluster Room');
    write(join(folder, `app-${version}/program/cli/windows-launcher.js`), '');
    const questions: string[] = [];
    const start = (...answers: string[]) =>
      prepareLaunch({
        bundledNode: join(folder, `app-${version}/node.exe`),
        home,
        localAppData: join(home, 'AppData/Local'),
        oneDrive: join(home, 'OneDrive'),
        ask: async (question) => (questions.push(question) > 0 && answers.shift()) || '',
        output,
      });
    return { folder, start, questions, classes: () => read(folder, 'data/classes.db') };
  }
  return { home, errors, extract, read, write };
}

describe('an update with the default answers', () => {
  it('keeps the classes of 1.1.0 and the path that its firewall rule names, through later updates', async () => {
    const { home, extract, read } = createComputer(firstRelease());
    const second = extract('1.2.0');
    fs.mkdirSync(join(second.folder, 'data'));
    expect(await second.start()).toBe(join(home, FIRST_NODE));
    expect([second.classes(), read(home, FIRST_NODE)]).toEqual(['classes', 'node 1.2.0']);
    expect(read(home, FIRST, 'Teach.cmd')).toMatch(/if exist "%~dp0\.\..\.\..cluster-room-1\.2\.0-windows/);
    await second.start();
    expect(second.questions).toHaveLength(1);

    fs.rmSync(dirname(join(home, FIRST)), { recursive: true });
    const third = extract('1.3.0', 'Downloads/cluster-room-1.3.0-windows (1)');
    expect(await third.start()).toBe(join(home, FIRST_NODE));
    expect([third.classes(), read(home, FIRST_NODE)]).toEqual(['classes', 'node 1.3.0']);
  });

  it('runs every version of a new installation from one path, and finds a folder that was moved', async () => {
    const { extract, read, write } = createComputer();
    const first = extract('1.2.0', 'Courses/2027/Spring');
    const node = (await first.start()) ?? expect.fail();
    write(join(first.folder, 'data/classes.db'), 'classes');
    const second = extract('1.3.0');
    expect(await second.start()).toBe(node);
    fs.rmSync(first.folder, { recursive: true });
    expect([first.questions, second.classes(), read(node)]).toEqual([[], 'classes', 'node 1.3.0']);
  });

  it('asks nothing if it is extracted over the earlier version', async () => {
    const { home, extract } = createComputer(firstRelease());
    const update = extract('1.2.0', dirname(FIRST));
    expect(await update.start()).toBe(join(home, FIRST_NODE));
    expect([update.classes(), update.questions]).toEqual(['classes', []]);
  });

  it('moves the copy of solo progress', async () => {
    const { extract, read, write } = createComputer();
    write(join(extract('1.2.0').folder, 'data/progress/copy.json'), 'medals');
    const update = extract('1.3.0');
    await update.start();
    expect(read(update.folder, 'data/progress/copy.json')).toBe('medals');
  });
});

describe('the classes in another folder', () => {
  it('stay there if the user declines, and are offered again until this folder has its own', async () => {
    const { home, extract, read, write } = createComputer(firstRelease());
    const update = extract('1.2.0');
    expect(await update.start('no', '7', '0')).not.toBeNull();
    expect([read(home, FIRST, 'data/classes.db'), read(home, FIRST, 'Teach.cmd')]).toEqual([
      'classes',
      'old',
    ]);
    write(join(update.folder, 'data/progress/copy.json'), 'medals');
    await update.start();
    const setAside = fs.readdirSync(update.folder).find((name) => name.startsWith('data-')) ?? expect.fail();
    expect([update.classes(), read(update.folder, setAside, 'progress/copy.json')]).toEqual([
      'classes',
      'medals',
    ]);
  });

  it('never replace the classes or snapshots of this folder', async () => {
    const { home, extract, read, write } = createComputer(firstRelease());
    const update = extract('1.2.0');
    write(join(update.folder, 'data/snapshots/monday'), '');
    await update.start();
    expect([update.questions, read(home, FIRST, 'data/classes.db')]).toEqual([[], 'classes']);
  });

  it.each([
    ['', 'recent'],
    ['2', 'old'],
  ])('are listed by their last use (answer "%s")', async (answer, expected) => {
    const files = { ...firstRelease(FIRST, 'old'), ...firstRelease('Documents/Cluster Room', 'recent') };
    const { home, extract } = createComputer(files);
    fs.utimesSync(join(home, FIRST, 'data/classes.db'), 1, 1);
    const update = extract('1.2.0');
    await update.start(answer);
    expect(update.classes()).toBe(expected);
  });

  it('prevent the start if they cannot be moved', async () => {
    const { home, extract, read, write, errors } = createComputer(firstRelease());
    const update = extract('1.2.0');
    write(join(update.folder, 'data'), 'a file');
    expect(await update.start()).toBeNull();
    expect(errors()).toMatch(/cannot be moved.*\n {2}Close every other Cluster Room window/);
    expect([read(home, FIRST, 'data/classes.db'), read(home, FIRST, 'Teach.cmd')]).toEqual([
      'classes',
      'old',
    ]);
  });
});

it('runs from its own folder if the profile cannot be written, and warns about OneDrive', async () => {
  const { extract, errors } = createComputer({ AppData: 'a file' });
  const { folder, start } = extract('1.2.0', 'OneDrive/Desktop');
  expect(await start()).toBe(join(folder, 'app-1.2.0/node.exe'));
  expect(errors()).toContain('move the folder out of OneDrive');
});
