import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { runClusterRoomCli } from '../../src/cli/run.ts';
import { createTempDataFolder } from '../unit/cli/data-folder.ts';

const NAME = 'third-party-licenses.txt';

it('ships the license text of every library and font in the game', () => {
  const notices = readFileSync(join('dist', NAME), 'utf8');
  const [, section = ''] =
    /## In the game(.*?)\n## /s.exec(readFileSync('docs/reference/credits.md', 'utf8')) ?? [];
  const credited = [...section.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
  expect(credited).toEqual(expect.arrayContaining(['phaser', '@fontsource/ibm-plex-mono']));
  // Phaser bundles eventemitter3, and React DOM depends on scheduler.
  for (const name of [...credited, 'eventemitter3', 'scheduler']) {
    const folder = join('node_modules', name);
    const license = readdirSync(folder).find((file) => /^license/i.test(file)) ?? expect.fail(name);
    expect(notices).toContain(`=\n${name} `);
    expect(notices).toContain(readFileSync(join(folder, license), 'utf8').trim());
  }
});

it('includes the notices in a SCORM package', async () => {
  const { folder, output } = createTempDataFolder({});
  const out = join(folder, 'package.zip');
  expect(
    await runClusterRoomCli(['scorm', '01-first-cluster', '--version', '2004', '--out', out], output),
  ).toBe(0);
  const files = unzipSync(readFileSync(out));
  const text = (name: string) => Buffer.from(files[name] ?? []).toString();
  expect(text(NAME)).toBe(readFileSync(join('dist', NAME), 'utf8'));
  expect(text('imsmanifest.xml')).toContain(NAME);
  expect(text('imsmanifest.xml')).toContain('<schemaversion>2004');
});
