import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launchBrowser } from '../browser.ts';
import { findFreePort } from '../free-port.ts';
import { LtiPlatform } from './lti-platform.ts';
import { ServerProcess } from './server-process.ts';

/** Starts a class server process, a mock LMS and a browser. The server hosts the game that global setup built. */
export async function startLtiSite(isRegistered: boolean, ...browserFlags: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-lti-'));
  const server = new ServerProcess(await findFreePort(), ['--data', folder]);
  const platform = new LtiPlatform(await findFreePort(), `${server.url}/`);
  const settings = isRegistered ? platform.settings() : { address: server.url };
  writeFileSync(join(folder, 'lti.json'), JSON.stringify(settings));
  const [browser] = await Promise.all([launchBrowser(...browserFlags), server.start(), platform.open()]);
  const close = async () => {
    await browser.close();
    await server.kill();
    await platform.close();
    rmSync(folder, { recursive: true, force: true });
  };
  return { folder, server, platform, browser, close };
}
