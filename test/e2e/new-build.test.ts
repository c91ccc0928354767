import type { Browser, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { type DeploymentProxy, startDeploymentProxy } from '../support/deployment-proxy.ts';
import { openWiringList } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { DEFAULT_LEVEL_ID, importRun } from '../support/screens/game-page.ts';
import { sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';

/** An insecure LAN origin has no service worker, which would otherwise serve the old files from its cache. */
const LAN = 'cluster.test';
/** A missing file does not trigger a reload until the page has been open this long. */
const SETTLED_MS = 10_000;

describe('an open page after a new build is deployed', () => {
  let browser: Browser;
  let address: DeploymentProxy;
  let page: Page;
  beforeAll(async () => {
    browser = await workerBrowser();
  });
  beforeEach(async () => {
    address = await startDeploymentProxy(inject('baseUrl'));
    page = await newPage(browser);
    await page.clock.install();
    await page.goto(`http://${LAN}:${address.port}/`);
    await page.getByRole('main').waitFor();
  });
  afterEach(async () => {
    await page.context().close();
    await address.close();
  });

  const waitForNewBuild = () =>
    page.waitForFunction(() =>
      document.querySelector<HTMLScriptElement>('script[type=module][src]')?.src.includes('.next.'),
    );
  const settle = () => page.clock.fastForward(SETTLED_MS);

  it('offers the update when the player returns to the tab', async () => {
    address.deploy();
    await page.clock.fastForward('02:00');
    await page.evaluate('document.dispatchEvent(new Event("visibilitychange"))');
    await page.getByRole('button', { name: 'Update now' }).click();
    await waitForNewBuild();
  });

  it('opens a screen whose old files were removed', async () => {
    await settle();
    address.deploy();
    await page.getByRole('link', { name: 'Settings' }).click();
    await page.getByRole('heading', { name: 'Settings' }).waitFor();
    await waitForNewBuild();
  });

  it('continues the run when the old files for a console were removed', async () => {
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    await openWiringList(page);
    await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
    await page.getByText('15 cables are connected.').waitFor();
    await settle();
    address.deploy();
    await page.getByRole('button', { name: 'NODE1 screen', exact: true }).click();
    await waitForNewBuild();
    await page.getByText('15 cables are connected.').waitFor();
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE1');
    await desk.start('Administrative Tools', 'Disk Management');
    await page.getByRole('listbox', { name: 'Disks on NODE1' }).waitFor();
    expect(page.url()).toContain(DEFAULT_LEVEL_ID);
    expect(pageProblems(page).filter((problem) => problem.startsWith('uncaught'))).toEqual([]);
  });
});
