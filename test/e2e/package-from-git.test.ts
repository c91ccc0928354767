import { spawnSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { InstalledPackage } from '../support/installed-package.ts';

const isRepository = spawnSync('git', ['rev-parse', '--verify', 'HEAD']).status === 0;
const installed = new InstalledPackage();
afterAll(() => installed.remove());

/** Only committed files are tested, because those are what users install. */
it.runIf(isRepository)('installing from a Git URL builds the game and the command-line program', async () => {
  const done = await installed.install(`git+${pathToFileURL(process.cwd()).href}`);
  expect(done.code, done.text).toBe(0);
  const won = await installed.run(
    'npx',
    '--no',
    'cluster-room',
    'sim',
    'play',
    '01-first-cluster',
    '--solution',
  );
  expect(won.code, won.text).toBe(0);
  const files = await installed.run('ls', 'node_modules/cluster-room', 'node_modules/cluster-room/dist');
  expect(files.text).toContain('index.html');
  expect(files.text).not.toMatch(/^(?:src|test|scripts)$/m);
});
