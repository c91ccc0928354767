import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ServerProcess } from '../support/class/server-process.ts';
import { freePort } from '../support/serve-built-app.ts';
import type { Center } from './center.ts';
import { jsonFixture, readFixture } from './fixtures.ts';
import type { NextRelease } from './next-release.ts';

export const center = jsonFixture<Center>('10/center.json');

/**
 * Starts the next release with the released database. The clock is set back so that no records have expired.
 */
export async function startUpgradedServer(next: NextRelease): Promise<ServerProcess> {
  const data = join(next.folder, 'data');
  mkdirSync(data);
  writeFileSync(join(data, 'classes.db'), readFixture('10/classes.db'));
  const clock = `data:text/javascript,const { now } = Date; Date.now = () => now() - (${Date.now() - center.recordedAt});`;
  const server = new ServerProcess(await freePort(), ['--data', data], ['--import', clock, ...next.program]);
  await server.start();
  return server;
}
