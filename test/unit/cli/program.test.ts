import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { runClusterRoomCli } from '../../../src/cli/run.ts';

const folder = mkdtempSync(join(tmpdir(), 'program-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(line: string, ...more: readonly string[]) {
  const out: string[] = [];
  const errors: string[] = [];
  const code = await runClusterRoomCli([...line.split(' ').filter(Boolean), ...more], {
    line: (text) => out.push(text),
    error: (text) => errors.push(text),
  });
  return { code, out: out.join('\n'), errors: errors.join('\n') };
}

const data = join(folder, 'data');
/** If a server starts by mistake, these flags keep it off the network and out of the home folder. */
const isolated = ['--host', '127.0.0.1', '--no-open', '--data', data];
const simCommands = [
  'play',
  'replay',
  'scenario',
  'stress',
  'year',
  'levels',
  'items',
  'evidence',
  'commands',
  'coverage',
  'fact',
];

describe.each(['', 'class', 'scorm', 'sim', ...simCommands.map((name) => `sim ${name}`)])(
  'cluster-room %s',
  (name) => {
    const more = name === 'class' ? isolated : [];

    it('shows its own help', async () => {
      const usage = `${`Usage: cluster-room ${name}`.trim()} [options]`;
      for (const line of [`${name} help`, `help ${name}`, `${name} --help`, `${name} -h`])
        expect(await run(line, ...more)).toEqual({
          code: 0,
          out: expect.stringContaining(usage),
          errors: '',
        });
    });

    it('shows the program version', async () => {
      const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
      const out = `${version}+source`;
      expect(await run(`${name} --version`, ...more)).toEqual({ code: 0, out, errors: '' });
    });
  },
);

describe('argument parsing', () => {
  it('lists every command in the main help', async () => {
    expect((await run('--help')).out).toMatch(/^ {2}class .*^ {2}scorm .*^ {2}sim /ms);
  });

  it.each([
    ['class stop', 2],
    ['class --port 8099 help', 0],
    ['class --postgres', 2],
    ['--port 8099 class', 2],
  ])('does not start a server for "%s"', async (line, code) => {
    expect(await run(line, ...isolated)).toMatchObject({ code });
    expect(existsSync(data)).toBe(false);
  });

  it.each([
    ['clas', "unknown command 'clas'"],
    ['--port=0', 'from 1 to 65535'],
    ['sim commands --json --json', "'--json' cannot be specified more than once"],
    ['sim commands --json=yes', 'unknown option'],
    ['sim items --only --data', "'--only <id>' argument missing"],
    ['sim evidence no.json --key --3qZ8vKx1mR_b7TfW2nYc5LhJ0dGs9uEaP4oXiB6wA', 'The file was not found'],
    ['sim play --from save.json --seed 1', 'cannot be used with'],
    ['sim play 01-first-cluster --from save.json', 'one level, save file or cluster'],
    ['scorm', "missing required argument 'content'"],
    ['scorm course --version', 'requires 1.2 or 2004'],
    ['scorm course --version 3', '1.2, 2004'],
    [
      'scorm --version 2004 01-first-cluster --language=constructor',
      'title is not available in the language',
    ],
  ])('rejects "%s" with exit code 2', async (line, message) => {
    expect(await run(line)).toEqual({ code: 2, out: '', errors: expect.stringContaining(message) });
  });
});

it('sim year prints the result of a year, and rejects a level that offers none', async () => {
  const idle = await run('sim year 55-design-small-office --seed 1 --operator idle --json');
  expect(idle.code).toBe(1);
  expect(JSON.parse(idle.out)).toMatchObject({
    lostUserMinutes: expect.any(Number),
    metTarget: false,
    incidents: expect.arrayContaining([expect.objectContaining({ source: 'hardware', repairedAtMs: null })]),
  });
  expect(await run('sim year 01-first-cluster')).toMatchObject({
    code: 2,
    errors: expect.stringContaining('does not offer a year'),
  });
});
