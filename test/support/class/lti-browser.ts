import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findFreePort } from '../free-port.ts';
import { LtiPlatform } from './lti-platform.ts';
import { ServerProcess } from './server-process.ts';

/** Starts a class server process and a mock LMS. The server hosts the game that global setup built. */
export async function startLtiSite(isRegistered: boolean) {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-lti-'));
  const server = new ServerProcess(await findFreePort(), ['--data', folder]);
  const platform = new LtiPlatform(await findFreePort(), `${server.url}/`);
  const settings = isRegistered ? platform.settings() : { address: server.url };
  writeFileSync(join(folder, 'lti.json'), JSON.stringify(settings));
  await Promise.all([server.start(), platform.open()]);
  const close = async () => {
    await server.kill();
    await platform.close();
    rmSync(folder, { recursive: true, force: true });
  };
  return { folder, server, platform, close };
}
