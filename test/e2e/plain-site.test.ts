import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { pointerHands } from '../support/play/pointer-hands.ts';
import { Desk } from '../support/screens/desk.ts';
import { before as until } from '../support/screens/saves.ts';
import { goAnew, importRun } from '../support/screens/visitor.ts';
import { serveFolder } from '../support/static-site.ts';

const STRICT = { 'Content-Security-Policy': "default-src 'self'" };

/** Has the page write down what the policy forbids, from its first line on. */
const watchPolicy = (page: Page) =>
  page.addInitScript(`
    window.forbidden = [];
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) =>
      window.forbidden.push([violatedDirective, blockedURI, sourceFile].join(' ')));
  `);

const forbidden = (page: Page) => page.evaluate('window.forbidden');

/** What `vite build` leaves is a folder for any web server. */
describe('the built game as a plain site', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  it('is played below a path with a space, behind the strictest policy', async () => {
    const site = await serveFolder('dist', '/our games/cluster room/', STRICT);
    const page = await newPage(browser);
    await watchPolicy(page);
    await page.goto(`${site.url}#/`);
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    const desk = new Desk(page);
    await desk.screenOf('NODE1');
    await desk.start('Administrative Tools', 'Disk Management');
    await page.getByRole('listbox', { name: 'Disks on NODE1' }).waitFor();
    expect(await forbidden(page)).toEqual([]);
    await goAnew(page, site.url, '#/play/09-from-the-catalogue?seed=7');
    await page.getByRole('radio', { name: 'Pause' }).click();
    await pointerHands(page).connect('NODE1/nic1', 'LAN-SW1/2');
    await page.getByText('4 cables are connected.').waitFor();
    await page.getByRole('button', { name: 'Parts shelf' }).click();
    await page.locator('.parts-picture').first().waitFor();
    expect(await forbidden(page)).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
    // Whether anything would have been noticed.
    await page.evaluate(`new Image().src = 'data:,'`);
    await expect.poll(() => forbidden(page)).toHaveLength(1);
    await page.context().close();
    await site.close();
  });

  it('says how to start it when it is opened as a file', async () => {
    const page = await newPage(browser);
    await page.goto(pathToFileURL('dist/index.html').href);
    await page.getByText('npx cluster-room').first().waitFor();
    expect(await page.getByText('nicht als Datei').isVisible()).toBe(true);
    await page.context().close();
  });
});
