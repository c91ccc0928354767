import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, inject, it } from 'vitest';
import { launch, newPage, pageProblems } from '../support/browser.ts';
import { almostWon, before as until } from '../support/screens/saves.ts';
import { exportRun, importRun, LEVEL, leaveRoomUndrawn } from '../support/screens/visitor.ts';
import { type SecondAddress, secondAddress } from '../support/second-address.ts';

const halfWay = () => until(({ type }) => type === 'createCluster');
const elsewhere = (page: Page) => page.getByText('This run is open in another tab');
const inRoom = (page: Page) => page.getByRole('radiogroup').waitFor();
const unplug = async (page: Page, port: string) => {
  await page.getByRole('button', { name: `Unplug ${port}`, exact: true }).click();
};

/**
 * A LAN origin is not a secure context, so it has no Web Locks or `crypto.subtle`. The name maps to loopback.
 */
const LAN = 'cluster.test';

describe.each([
  { origin: 'localhost', hasLocks: true },
  { origin: LAN, hasLocks: false },
])('two tabs at http://$origin', ({ origin, hasLocks }) => {
  let browser: Browser;
  let address: SecondAddress;
  let one: Page;
  let url: string;
  beforeAll(async () => {
    browser = await launch(`--host-resolver-rules=MAP ${LAN} 127.0.0.1`);
    address = await secondAddress(inject('baseUrl'));
    url = `http://${origin}:${address.port}/`;
  });
  beforeEach(async () => {
    one = await newPage(browser, { reducedMotion: true });
    await leaveRoomUndrawn(one);
    await one.goto(url);
    await one.getByRole('main').waitFor();
  });
  afterEach(() => one.context().close());
  afterAll(async () => {
    await browser.close();
    await address.close();
  });

  const openTab = async (hash: string) => {
    const page = await one.context().newPage();
    await leaveRoomUndrawn(page);
    await page.goto(`${url}${hash}`);
    return page;
  };

  it('keep the medals earned in both', async () => {
    const other = await openTab('#/course');
    const levels = ['02-two-of-everything', '20-glass-doors'];
    await importRun(one, almostWon('02-two-of-everything'));
    await importRun(other, almostWon('20-glass-doors'));
    for (const page of [one, other]) {
      await page.getByRole('radio', { name: '10×' }).click();
      await page.getByRole('link', { name: 'View debrief' }).waitFor();
    }
    const mastered = '.course-card[data-mastered=true]';
    for (const page of [one, other, await openTab('#/course')]) {
      await page.evaluate('location.hash = "#/course"');
      for (const level of levels)
        await page.locator(mastered, { has: page.locator(`#level-${level}`) }).waitFor();
    }
  });

  it('transfer the run when the active tab closes or crashes', async () => {
    expect(await one.evaluate('"locks" in navigator')).toBe(hasLocks);
    await importRun(one, halfWay());
    const other = await openTab(`#/play/${LEVEL}`);
    await elsewhere(other).waitFor();
    // The other tab has not loaded the following change.
    await one.getByRole('button', { name: 'Open wiring list' }).click();
    await unplug(one, 'NODE1 · NIC1');
    await one.getByText('15 cables are connected.').waitFor();
    const third = await openTab(`#/play/${LEVEL}`);
    await elsewhere(third).waitFor();
    await one.close();
    await other.getByText('15 cables are connected.').waitFor();
    expect(await elsewhere(third).isVisible()).toBe(true);
    await other.getByRole('button', { name: 'Open wiring list' }).click();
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

  it('transfer the run to the tab in which the player chooses to continue', async () => {
    await importRun(one, halfWay());
    const other = await openTab(`#/play/${LEVEL}`);
    await other.getByRole('button', { name: 'Continue here' }).click();
    await inRoom(other);
    await elsewhere(one).waitFor();
    await one.getByRole('button', { name: 'Continue here' }).click();
    await inRoom(one);
    await elsewhere(other).waitFor();
    // Opening the course map releases the run.
    await one.evaluate('location.hash = "#/course"');
    await inRoom(other);
    expect((await exportRun(other)).log).toHaveLength(halfWay().log().length);
  });
});
