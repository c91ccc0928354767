import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, inject } from 'vitest';
import { closePages, workerBrowser } from '../browser.ts';
import { findFreePort } from '../free-port.ts';
import { ServerProcess } from './server-process.ts';

/** Runs a class server for the tests in a file, and closes each test's pages in the worker's browser. */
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
    [fixture.browser] = await Promise.all([workerBrowser(), fixture.server.start()]);
  });
  afterEach(() => closePages(fixture.browser));
  afterAll(async () => {
    await fixture.server.kill();
    rmSync(folder, { recursive: true, force: true });
  });
  return fixture;
}
