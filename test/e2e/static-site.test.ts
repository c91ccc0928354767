import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { setSpeed } from '../support/play/controls.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun, reloadAtRoute } from '../support/screens/game-page.ts';
import { sessionBeforeCommand as until } from '../support/screens/session-fixtures.ts';
import { serveFolder } from '../support/static-site.ts';

const STRICT = { 'Content-Security-Policy': "default-src 'self'; img-src 'self' data:" };

/** Records Content Security Policy violations from the moment the page starts loading. */
const watchPolicy = (page: Page) =>
  page.addInitScript(`
    window.forbidden = [];
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) =>
      window.forbidden.push([violatedDirective, blockedURI, sourceFile].join(' ')));
  `);

const policyViolations = (page: Page) => page.evaluate('window.forbidden');

/** Any static web server must be able to host the output of `vite build`. */
describe('the built game as a static site', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  it('runs under a path that contains spaces and with a strict Content Security Policy', async () => {
    const site = await serveFolder('dist', '/our games/cluster room/', STRICT);
    const page = await newPage(browser);
    await watchPolicy(page);
    await page.goto(`${site.url}#/`);
    await importRun(
      page,
      until((command) => command.type === 'createCluster'),
    );
    const desk = new DesktopDriver(page);
    await desk.openScreen('NODE1');
    await desk.start('Administrative Tools', 'Disk Management');
    await page.getByRole('listbox', { name: 'Disks on NODE1' }).waitFor();
    expect(await policyViolations(page)).toEqual([]);
    await reloadAtRoute(page, site.url, '#/play/09-from-the-catalogue?seed=7');
    await setSpeed(page, 'Pause');
    await createPointerDriver(page).connect('NODE1/nic1', 'LAN-SW1/2');
    await page.getByText('4 cables are connected.').waitFor();
    await page.getByRole('button', { name: 'Parts shelf' }).click();
    await page.locator('.parts-picture').first().waitFor();
    expect(await policyViolations(page)).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
    // Confirm that a violation would have been detected.
    await page.evaluate(`new Image().src = URL.createObjectURL(new Blob())`);
    await expect.poll(() => policyViolations(page)).toHaveLength(1);
    await page.context().close();
    await site.close();
  });

  it('shows startup instructions when opened from the file system', async () => {
    const page = await newPage(browser);
    await page.goto(pathToFileURL('dist/index.html').href);
    await page.getByText('npx cluster-room').first().waitFor();
    expect(await page.getByText('nicht als lokale Datei').isVisible()).toBe(true);
    await page.context().close();
  });
});
