import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { before as until } from '../support/screens/saves.ts';
import { importRun, LEVEL, leaveBehind, leaveRoomUndrawn, runRecord } from '../support/screens/visitor.ts';

const fault = (name: string) => `new DOMException('As planned by the test', '${name}')`;
/** Has a method of the browser's store fail as another browser does. */
const failing = (method: string, name: string) => `${method} = function () { throw ${fault(name)}; };`;

const KINDS = [
  {
    kind: 'does not open, and tabs cannot speak',
    script: `${failing('IDBFactory.prototype.open', 'SecurityError')}
      globalThis.BroadcastChannel = class { constructor() { throw ${fault('SecurityError')}; } };
      LockManager.prototype.request = () => Promise.reject(${fault('SecurityError')});`,
  },
  {
    kind: 'says later that it does not open',
    script: `IDBFactory.prototype.open = () => {
      const request = new EventTarget();
      request.error = ${fault('UnknownError')};
      setTimeout(() => request.dispatchEvent(new Event('error')), 50);
      return request;
    };`,
  },
  {
    kind: 'never answers',
    script: 'IDBFactory.prototype.open = () => new EventTarget();',
  },
  { kind: 'cannot be read', script: failing('IDBObjectStore.prototype.get', 'UnknownError') },
  { kind: 'is full', script: failing('IDBObjectStore.prototype.put', 'QuotaExceededError') },
];

describe('a store that', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await workerBrowser();
  });
  afterEach(() => page.context().close());

  const notKept = () => page.getByText('This browser keeps nothing for the game at the moment');
  const go = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);

  it.each(KINDS)('$kind leaves a game that can be played and exported', async ({ script }) => {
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
    // What is not kept is there all the same until the tab closes.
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

  it('could not be read for a while is not written over', async () => {
    page = await newPage(browser, { reducedMotion: true });
    await leaveRoomUndrawn(page);
    await page.goto(inject('baseUrl'));
    await page.getByRole('main').waitFor();
    const kept = until((command) => command.type === 'createCluster').save();
    await leaveBehind(page, `run:${LEVEL}`, runRecord(kept));
    await page.goto('about:blank');
    await page.addInitScript(`if (sessionStorage.isWell !== 'yes') {
      const get = IDBObjectStore.prototype.get;
      IDBObjectStore.prototype.get = function (key) {
        if (!globalThis.isBack) throw ${fault('UnknownError')};
        return get.call(this, key);
      };
    }`);
    await page.goto(`${inject('baseUrl')}#/play/${LEVEL}?seed=3`);
    await notKept().waitFor();
    await page.evaluate('globalThis.isBack = true');
    await page.getByRole('radio', { name: '60 times' }).click();
    await page.waitForTimeout(2500);
    await page.evaluate('sessionStorage.isWell = "yes"');
    await page.goto('about:blank');
    await page.goto(`${inject('baseUrl')}#/play/${LEVEL}`);
    await page.waitForURL(new RegExp(`seed=${kept.seed}`));
    await page.getByText('16 cables are connected.').waitFor();
  });
});
