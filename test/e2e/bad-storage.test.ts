import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { before as until } from '../support/screens/saves.ts';
import { importRun, LEVEL, leaveBehind, leaveRoomUndrawn, runRecord } from '../support/screens/visitor.ts';

const fault = (name: string) => `new DOMException('Simulated by the test', '${name}')`;
/** Returns a script that makes an IndexedDB method throw the named `DOMException`. */
const failing = (method: string, name: string) => `${method} = function () { throw ${fault(name)}; };`;

const KINDS = [
  {
    kind: 'is blocked along with cross-tab messaging',
    script: `${failing('IDBFactory.prototype.open', 'SecurityError')}
      globalThis.BroadcastChannel = class { constructor() { throw ${fault('SecurityError')}; } };
      LockManager.prototype.request = () => Promise.reject(${fault('SecurityError')});`,
  },
  {
    kind: 'fails to open asynchronously',
    script: `IDBFactory.prototype.open = () => {
      const request = new EventTarget();
      request.error = ${fault('UnknownError')};
      setTimeout(() => request.dispatchEvent(new Event('error')), 50);
      return request;
    };`,
  },
  {
    kind: 'never responds',
    script: 'IDBFactory.prototype.open = () => new EventTarget();',
  },
  { kind: 'cannot be read', script: failing('IDBObjectStore.prototype.get', 'UnknownError') },
  { kind: 'is full', script: failing('IDBObjectStore.prototype.put', 'QuotaExceededError') },
];

describe('browser storage failures', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await workerBrowser();
  });
  afterEach(() => page.context().close());

  const notKept = () => page.getByText('Your progress cannot be saved');
  const go = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);

  it.each(KINDS)('the game can be played and exported when storage $kind', async ({ script }) => {
    page = await newPage(browser, { reducedMotion: true });
    await leaveRoomUndrawn(page);
    await page.addInitScript(script);
    await page.goto(inject('baseUrl'));
    await page.getByRole('main').waitFor();
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    await notKept().waitFor();
    await page.getByRole('button', { name: 'Open wiring list' }).click();
    await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
    await page.getByText('15 cables are connected.').waitFor();
    // Unsaved progress stays in memory until the tab closes.
    await go('#/');
    await notKept().waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export progress' }).click();
    const file: unknown = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    expect(file).toMatchObject({ format: 'cluster-room-progress', runs: [{ levelId: LEVEL }] });
    await page.getByRole('link', { name: 'Continue' }).click();
    await page.getByText('15 cables are connected.').waitFor();
    expect(pageProblems(page).filter((problem) => problem.startsWith('uncaught'))).toEqual([]);
  });

  it('a save that was temporarily unreadable is not overwritten', async () => {
    page = await newPage(browser, { reducedMotion: true });
    await leaveRoomUndrawn(page);
    await page.goto(inject('baseUrl'));
    await page.getByRole('main').waitFor();
    const kept = until((command) => command.type === 'createCluster').save();
    await leaveBehind(page, `run:${LEVEL}`, runRecord(kept));
    await page.goto('about:blank');
    await page.addInitScript(`if (sessionStorage.isHealthy !== 'yes') {
      const get = IDBObjectStore.prototype.get;
      IDBObjectStore.prototype.get = function (key) {
        if (!globalThis.isReadable) throw ${fault('UnknownError')};
        return get.call(this, key);
      };
    }`);
    await page.goto(`${inject('baseUrl')}#/play/${LEVEL}?seed=3`);
    await notKept().waitFor();
    await page.evaluate('globalThis.isReadable = true');
    await page.getByRole('radio', { name: '60×' }).click();
    await page.waitForTimeout(2500);
    await page.evaluate('sessionStorage.isHealthy = "yes"');
    await page.goto('about:blank');
    await page.goto(`${inject('baseUrl')}#/play/${LEVEL}`);
    await page.waitForURL(new RegExp(`seed=${kept.seed}`));
    await page.getByText('16 cables are connected.').waitFor();
  });
});
