import type { Browser, Page } from 'playwright-core';
import { describe, expect, inject, it, onTestFinished } from 'vitest';
import type { Point } from '../../src/rack/model/index.ts';
import { launchWithoutGpu, newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { PRETEND_GPU_SCRIPT } from '../support/lose-context.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { exportRun, importRun, waitForAutosave } from '../support/screens/game-page.ts';
import { recoverySessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

/** A busy machine can take a long time to render a frame. */
const SLOW_POLL = { timeout: 30_000 } as const;

const ROUTE = '#/play/01-first-cluster?seed=7';
const PLAYABLE = () => performance.getEntriesByName('room-playable').length > 0;
const CABLES = (count: number): string => `${count} cables are connected.`;

async function openGame(browser: Browser, { hasGpu = false } = {}): Promise<Page> {
  const page = await newPage(browser, { reducedMotion: true });
  if (hasGpu) await page.addInitScript(PRETEND_GPU_SCRIPT);
  await page.goto(`${inject('baseUrl')}${ROUTE}`);
  return page;
}

const tool = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const DISK = '[data-disk="dev:NODE1"]';

/** Returns the page position of a label. *Port names* must be turned on. */
const labelPosition = (page: Page, label: string): Promise<Point> =>
  page.locator(label).evaluate((element) => {
    const { x, y } = element.getBoundingClientRect();
    return { x, y };
  });
const portAt = (page: Page, port: string): Promise<Point> => labelPosition(page, `[data-port="${port}"]`);

/** Labels are positioned on the next frame. */
const waitForLabels = async (page: Page): Promise<void> => {
  await expect.poll(async () => (await portAt(page, 'LAN-SW1/16')).y, SLOW_POLL).toBeGreaterThan(60);
};

async function plug(page: Page, from: string, to: string): Promise<void> {
  const [a, b] = [await portAt(page, from), await portAt(page, to)];
  await page.mouse.move(a.x, a.y);
  await page.mouse.down();
  await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2, { steps: 4 });
  await page.mouse.move(b.x, b.y, { steps: 4 });
  await page.mouse.up();
}

/** Tests the canvas in the built game with the real engine. */
describe('the rack room in the game', () => {
  it('can be rotated, zoomed and labeled by keyboard', async () => {
    const page = await sharedGamePage(ROUTE);
    await page.waitForFunction(PLAYABLE);
    const press = async (name: string): Promise<void> => {
      await tool(page, name).focus();
      await page.keyboard.press('Enter');
    };
    const width = async (): Promise<number> => {
      const [a, b] = [await portAt(page, 'LAN-SW1/1'), await portAt(page, 'LAN-SW1/16')];
      return b.x - a.x;
    };
    const isPortHidden = (): Promise<boolean> =>
      page.locator('[data-port="NODE1/nic1"]').evaluate((label: HTMLElement) => label.hidden === true);
    await showClusterView(page);
    await chooseFrom(page, 'view', 'Port names');
    await waitForLabels(page);
    const { x } = await portAt(page, 'LAN-SW1/1');
    await page.getByRole('button', { name: 'Cluster view' }).press('Enter');
    await page.locator('.cluster-view').waitFor({ state: 'detached' });
    // Measure only after the camera has adapted to the wider canvas.
    await expect.poll(async () => (await portAt(page, 'LAN-SW1/1')).x, SLOW_POLL).toBeGreaterThan(x + 100);
    const whole = await width();
    await chooseFrom(page, 'view', 'Zoom in');
    await expect.poll(width, SLOW_POLL).toBeGreaterThan(whole * 1.2);
    await chooseFrom(page, 'view', 'Zoom out');
    await expect.poll(width, SLOW_POLL).toBeLessThan(whole * 1.05);
    await chooseFrom(page, 'view', 'Zoom to NODE2');
    await expect.poll(width, SLOW_POLL).toBeGreaterThan(whole * 1.3);
    await chooseFrom(page, 'view', 'All racks');
    await expect.poll(width, SLOW_POLL).toBeLessThan(whole * 1.01);
    await press('Front view');
    await expect.poll(isPortHidden, SLOW_POLL).toBe(true);
    await press('Rear view');
    await expect.poll(isPortHidden, SLOW_POLL).toBe(false);
    expect(pageProblems(page)).toEqual([]);
  });

  it('replaces a system disk from the front and turns off a server whose power button is held', async () => {
    const page = await sharedGamePage();
    const session = recoverySessionBeforeCommand('replaceSystemDisk');
    await importRun(page, session);
    await page.waitForFunction(PLAYABLE);
    await chooseFrom(page, 'view', 'Port names');
    await tool(page, 'Front view').click();
    const isHidden = (label: string): Promise<boolean> =>
      page.locator(label).evaluate((element: HTMLElement) => element.hidden === true);
    await expect.poll(() => isHidden(DISK), SLOW_POLL).toBe(false);
    const disk = await labelPosition(page, DISK);
    await page.mouse.click(disk.x, disk.y);
    await page.getByText('A new, blank system disk was installed in NODE1.').first().waitFor();
    // Only a failed disk has a click target.
    await expect.poll(() => isHidden(DISK), SLOW_POLL).toBe(true);
    const power = await labelPosition(page, '[data-power="dev:NODE2"]');
    await page.mouse.move(power.x, power.y);
    await page.mouse.down();
    await waitForAutosave(page, session.level.id, session.log().length + 2);
    await page.mouse.up();
    const { log } = await exportRun(page);
    expect(log.slice(-2).map(({ command }) => command)).toEqual([
      { type: 'replaceSystemDisk', node: 'NODE1' },
      { type: 'holdPowerButton', device: 'NODE2' },
    ]);
    await tool(page, 'Open wiring list').click();
    await page.getByText('NODE2 Server off').waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('falls back to the wiring list until a lost WebGL context is restored', async () => {
    const browser = await launchWithoutGpu();
    onTestFinished(() => browser.close());
    const page = await openGame(browser, { hasGpu: true });
    await page.waitForFunction(PLAYABLE);
    await page.evaluate(`{
      const canvas = document.querySelector('.room-canvas canvas');
      window.taken = canvas.getContext('webgl').getExtension('WEBGL_lose_context');
      taken.loseContext();
    }`);
    const notice = page.getByText('The browser lost access to the graphics card');
    await notice.waitFor();
    await page.getByRole('treegrid').or(page.getByRole('grid')).first().waitFor();
    await tool(page, 'Connect NODE1 · NIC1').click();
    await page.getByRole('dialog').getByRole('listbox').selectOption('LAN-SW1/2');
    await tool(page, 'Plug in').click();
    await page.getByText(CABLES(4)).waitFor();
    await page.evaluate('taken.restoreContext()');
    await notice.waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
    await chooseFrom(page, 'view', 'Port names');
    await waitForLabels(page);
    await plug(page, 'NODE2/nic1', 'LAN-SW1/3');
    await page.getByText(CABLES(5)).waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('matches the device pixel ratio after a page zoom and still accepts cables', async () => {
    const page = await openGame(await workerBrowser());
    await page.waitForFunction(PLAYABLE);
    /** Returns the number of canvas pixels per CSS pixel. */
    const pixelRatio = () =>
      page.evaluate(`Math.min(...[...document.querySelectorAll('.room-canvas canvas')]
        .filter((canvas) => canvas.width > 1)
        .map((canvas) => canvas.width / Number.parseFloat(canvas.style.width)))`);
    expect(await pixelRatio()).toBeCloseTo(1);
    const screen = await page.context().newCDPSession(page);
    const zoomed = { width: 1200, height: 750, deviceScaleFactor: 1.5, mobile: false };
    await screen.send('Emulation.setDeviceMetricsOverride', zoomed);
    await expect.poll(pixelRatio, SLOW_POLL).toBeCloseTo(1.5);
    expect(await page.locator('.room-canvas canvas').count()).toBe(1);
    await chooseFrom(page, 'view', 'Port names');
    await waitForLabels(page);
    await plug(page, 'NODE1/nic1', 'LAN-SW1/2');
    await page.getByText(CABLES(4)).waitFor();
    expect(pageProblems(page)).toEqual([]);
  });
});

describe('a browser without WebGL', () => {
  it('draws the racks and accepts cables', async () => {
    const page = await sharedGamePage(ROUTE);
    await page.waitForFunction(PLAYABLE);
    expect(await page.evaluate("document.createElement('canvas').getContext('webgl')")).toBeNull();
    await chooseFrom(page, 'view', 'Port names');
    await waitForLabels(page);
    await plug(page, 'NODE1/nic1', 'LAN-SW1/2');
    await page.getByText(CABLES(4)).waitFor();
    expect(pageProblems(page)).toEqual([]);
  });
});
