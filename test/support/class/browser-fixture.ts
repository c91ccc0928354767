import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import { launchBrowser } from '../browser.ts';
import { findFreePort } from '../free-port.ts';
import { ServerProcess } from './server-process.ts';

/** Runs a class server and a browser for the tests in a file. They are available from the first test on. */
export function setUpServerAndBrowser(): {
  readonly folder: string;
  readonly server: ServerProcess;
  readonly browser: Browser;
} {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-room-class-'));
  const fixture = { folder } as { folder: string; server: ServerProcess; browser: Browser };
  beforeAll(async () => {
    // Global setup has already built the game files that the server hosts.
    expect(inject('baseUrl')).not.toBe('');
    fixture.server = new ServerProcess(await findFreePort(), ['--data', folder]);
    [fixture.browser] = await Promise.all([launchBrowser(), fixture.server.start()]);
  });
  afterAll(async () => {
    await fixture.browser.close();
    await fixture.server.kill();
    rmSync(folder, { recursive: true, force: true });
  });
  return fixture;
}
