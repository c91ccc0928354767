import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { type DeploymentProxy, startDeploymentProxy } from '../support/deployment-proxy.ts';
import { menuButton, openWiringList, setSpeed } from '../support/play/controls.ts';
import { revealLab } from '../support/screens/course-map.ts';
import { blockRackScene, DEFAULT_LEVEL_ID, exportRun, importRun } from '../support/screens/game-page.ts';
import { almostWonSession, sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';

const halfWay = () => until(({ type }) => type === 'createCluster');
const otherTabNotice = (page: Page) => page.getByText('This run is open in another tab');
const inRoom = (page: Page) => menuButton(page, 'game').waitFor();
const unplug = async (page: Page, port: string) => {
  await page.getByRole('button', { name: `Unplug ${port}`, exact: true }).click();
};

async function takeOver(page: Page, from: Page): Promise<void> {
  await page.getByRole('button', { name: 'Continue here' }).click();
  await inRoom(page);
  await otherTabNotice(from).waitFor();
}

/**
 * A LAN origin is not a secure context, so it has no Web Locks or `crypto.subtle`. The name maps to loopback.
 */
const LAN = 'cluster.test';

describe.each([
  { origin: 'localhost', hasLocks: true },
  { origin: LAN, hasLocks: false },
])('two tabs at http://$origin', ({ origin, hasLocks }) => {
  let browser: Browser;
  let address: DeploymentProxy;
  let one: Page;
  let url: string;
  beforeAll(async () => {
    browser = await workerBrowser();
    address = await startDeploymentProxy(inject('baseUrl'));
    url = `http://${origin}:${address.port}/`;
  });
  beforeEach(async () => {
    one = await newPage(browser);
    await blockRackScene(one);
    await one.goto(url);
    await one.getByRole('main').waitFor();
  });
  afterEach(() => one.context().close());
  afterAll(async () => {
    await address.close();
  });

  const openTab = async (hash: string) => {
    const page = await one.context().newPage();
    await blockRackScene(page);
    await page.goto(`${url}${hash}`);
    return page;
  };

  it('keep the medals earned in both', async () => {
    const other = await openTab('#/course');
    const levels = ['02-two-of-everything', '20-glass-doors'];
    await importRun(one, almostWonSession('02-two-of-everything'));
    await importRun(other, almostWonSession('20-glass-doors'));
    for (const page of [one, other]) {
      await setSpeed(page, '10×');
      await page.getByRole('link', { name: 'View debrief' }).waitFor();
    }
    for (const page of [one, other, await openTab('#/course')]) {
      await page.evaluate('location.hash = "#/course/library"');
      for (const level of levels)
        await (await revealLab(page, level)).and(page.locator('[data-state=mastered]')).waitFor();
    }
  });

  it('transfer the run when the active tab closes or crashes', async () => {
    expect(await one.evaluate('"locks" in navigator')).toBe(hasLocks);
    await importRun(one, halfWay());
    const other = await openTab(`#/play/${DEFAULT_LEVEL_ID}`);
    await otherTabNotice(other).waitFor();
    // The other tab has not loaded the following change.
    await openWiringList(one);
    await unplug(one, 'NODE1 · NIC1');
    await one.getByText('15 cables are connected.').waitFor();
    const third = await openTab(`#/play/${DEFAULT_LEVEL_ID}`);
    await otherTabNotice(third).waitFor();
    await one.close();
    await other.getByText('15 cables are connected.').waitFor();
    expect(await otherTabNotice(third).isVisible()).toBe(true);
    await openWiringList(other);
    await unplug(other, 'NODE2 · NIC1');
    await other.getByText('14 cables are connected.').waitFor();
    const crashed = other.waitForEvent('crash');
    other.goto('chrome://crash').catch(() => {});
    await crashed;
    await third.getByText('14 cables are connected.').waitFor();
    expect([one, third].flatMap(pageProblems).filter((problem) => problem.startsWith('uncaught'))).toEqual(
      [],
    );
  });

  it('transfer the run to the tab that the player chooses, but only after it has been saved', async () => {
    await importRun(one, halfWay());
    const other = await openTab(`#/play/${DEFAULT_LEVEL_ID}`);
    await takeOver(other, one);
    await takeOver(one, other);
    // Opening the course map releases the run.
    await one.evaluate('location.hash = "#/course"');
    await inRoom(other);
    expect((await exportRun(other)).log).toHaveLength(halfWay().log().length);

    await one.goBack();
    await takeOver(one, other);
    await one.evaluate(`{
      window.workingPut = IDBObjectStore.prototype.put;
      IDBObjectStore.prototype.put = () => { throw new DOMException('Simulated', 'QuotaExceededError'); };
    }`);
    await openWiringList(one);
    await unplug(one, 'NODE1 · NIC1');
    await other.getByRole('button', { name: 'Continue here' }).click();
    await other.getByText('The other tab has not released this run').waitFor();
    await one.evaluate('void (IDBObjectStore.prototype.put = window.workingPut)');
    await other.getByText('15 cables are connected.').waitFor();
    await otherTabNotice(one).waitFor();
  });
});
