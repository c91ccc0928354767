import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/serve-built-app.ts';
import { readFixture, readJsonFixture } from './fixtures.ts';
import type { NextRelease } from './next-release.ts';
import type { ServerFixture } from './server-fixture.ts';

export const serverFixture = readJsonFixture<ServerFixture>('10/center.json');

/** Returns the Node arguments that set a server's clock back, so that no recorded data has expired. */
export const setClockTo = (wallClockMs: number): readonly string[] => [
  '--import',
  `data:text/javascript,const { now } = Date; Date.now = () => now() - (${Date.now() - wallClockMs});`,
];

/** Starts the next release with the released database. */
export async function startUpgradedServer(next: NextRelease): Promise<ServerProcess> {
  const data = join(next.folder, 'data');
  mkdirSync(data);
  writeFileSync(join(data, 'classes.db'), readFixture('10/classes.db'));
  const server = new ServerProcess(
    await findFreePort(),
    ['--data', data],
    [...setClockTo(serverFixture.recordedAt), ...next.program],
  );
  await server.start();
  return server;
}
