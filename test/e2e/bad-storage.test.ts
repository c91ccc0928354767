import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { openWiringList, setSpeed } from '../support/play/controls.ts';
import {
  blockRackScene,
  DEFAULT_LEVEL_ID,
  importRun,
  runRecord,
  seedBrowserStore,
  waitForPendingWrites,
} from '../support/screens/game-page.ts';
import { sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';

const domException = (name: string) => `new DOMException('Simulated by the test', '${name}')`;
/** Returns a script that makes an IndexedDB method throw the named `DOMException`. */
const failing = (method: string, name: string) => `${method} = function () { throw ${domException(name)}; };`;

const STORAGE_FAILURES = [
  {
    kind: 'is blocked along with cross-tab messaging',
    script: `${failing('IDBFactory.prototype.open', 'SecurityError')}
      globalThis.BroadcastChannel = class { constructor() { throw ${domException('SecurityError')}; } };
      LockManager.prototype.request = () => Promise.reject(${domException('SecurityError')});`,
  },
  {
    kind: 'fails to open asynchronously',
    script: `IDBFactory.prototype.open = () => {
      const request = new EventTarget();
      request.error = ${domException('UnknownError')};
      setTimeout(() => request.dispatchEvent(new Event('error')));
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

  const storageWarning = () => page.getByText('Your progress cannot be saved');
  const go = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);

  it.each(STORAGE_FAILURES)('the game can be played and exported when storage $kind', async ({ script }) => {
    page = await newPage(browser);
    await blockRackScene(page);
    await page.addInitScript(script);
    await page.goto(inject('baseUrl'));
    await page.getByRole('main').waitFor();
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    await storageWarning().waitFor();
    await openWiringList(page);
    await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
    await page.getByText('15 cables are connected.').waitFor();
    // Unsaved progress stays in memory until the tab closes.
    await go('#/');
    await storageWarning().waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export progress' }).click();
    const file: unknown = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
    expect(file).toHaveProperty('createdWith', expect.stringMatching(/^[\d.]+\+[\da-f]{8}$/));
    expect(file).toMatchObject({ format: 'cluster-room-progress', runs: [{ levelId: DEFAULT_LEVEL_ID }] });
    await page.getByRole('link', { name: 'Continue' }).click();
    await page.getByText('15 cables are connected.').waitFor();
    expect(pageProblems(page).filter((problem) => problem.startsWith('uncaught'))).toEqual([]);
  });

  it('a save that was temporarily unreadable is not overwritten', async () => {
    page = await newPage(browser);
    await blockRackScene(page);
    await page.goto(inject('baseUrl'));
    await page.getByRole('main').waitFor();
    const saved = until((command) => command.type === 'createCluster').save();
    await seedBrowserStore(page, `run:${DEFAULT_LEVEL_ID}`, runRecord(saved));
    await page.goto('about:blank');
    await page.clock.install();
    await page.addInitScript(`if (sessionStorage.isHealthy !== 'yes') {
      const get = IDBObjectStore.prototype.get;
      IDBObjectStore.prototype.get = function (key) {
        if (!globalThis.isReadable) throw ${domException('UnknownError')};
        return get.call(this, key);
      };
    }`);
    await page.goto(`${inject('baseUrl')}#/play/${DEFAULT_LEVEL_ID}?seed=3`);
    await storageWarning().waitFor();
    await page.evaluate('globalThis.isReadable = true');
    await setSpeed(page, '60×');
    // This is long enough for two autosaves.
    await page.clock.runFor(2500);
    await waitForPendingWrites(page);
    await page.evaluate('sessionStorage.isHealthy = "yes"');
    await page.goto('about:blank');
    await page.goto(`${inject('baseUrl')}#/play/${DEFAULT_LEVEL_ID}`);
    await page.waitForURL(new RegExp(`seed=${saved.seed}`));
    await page.getByText('16 cables are connected.').waitFor();
  });
});
