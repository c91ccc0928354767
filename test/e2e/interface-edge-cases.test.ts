import type { Browser, Page, Route } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession } from '#session';
import { loadLevel } from '../../src/courseware/load-level.ts';
import { newPage, type PageOptions, pageProblems, workerBrowser } from '../support/browser.ts';
import { menuButton, openWiringList, setSpeed } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { blockRackScene, importRun } from '../support/screens/game-page.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

/** A level that starts with every server running. */
const RUNNING_LEVEL = '#/play/17-two-at-work?seed=7';
/** A laptop screen at 200% page zoom, in CSS pixels. */
const ZOOMED = { width: 683, height: 384 };
/** The minimum size of a pointer target. */
const MIN_TARGET_PX = 24;

describe('interface edge cases', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  /** Opens the NODE1 screen. */
  async function screenOfNode(setup: PageOptions): Promise<Page> {
    const page = await newPage(browser, setup);
    await blockRackScene(page);
    await page.goto(`${inject('baseUrl')}${RUNNING_LEVEL}`);
    await menuButton(page, 'game').waitFor();
    await page.keyboard.press('Escape');
    if (setup.viewport === undefined) await new DesktopDriver(page).openScreen('NODE1');
    else await page.getByRole('button', { name: 'Screens' }).click();
    await page.locator('.kvm').waitFor();
    return page;
  }

  it('the Start menu opens at 200% zoom and every item is reachable', async () => {
    const page = await screenOfNode({ viewport: ZOOMED });
    // The desktop is taller than the window, and scrolling closes a menu.
    const panel = page.locator('.kvm-panel');
    await panel.evaluate(
      (element) =>
        new Promise((resolve) => {
          element.addEventListener('scrollend', resolve, { once: true });
          element.scrollTo({ top: element.scrollHeight });
        }),
    );
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    const entries = page.getByRole('menu').last().getByRole('menuitem');
    await entries.first().waitFor();
    expect(await page.getByRole('alertdialog').count()).toBe(0);
    for (const key of ['End', 'Home']) {
      await page.keyboard.press(key);
      const focused = page.locator('[role=menuitem]:focus');
      const isInView = async () => {
        const entry = await focused.boundingBox();
        const menu = await page.locator('.c-start-popover').boundingBox();
        if (entry === null || menu === null) throw new Error('the menu is closed');
        return entry.y >= menu.y && entry.y + entry.height <= menu.y + menu.height;
      };
      // The list scrolls after the focus has moved.
      await expect.poll(isInView).toBe(true);
    }
    await page.getByRole('menuitem', { name: 'Shut Down...' }).click();
    await page.getByRole('dialog', { name: 'Shut Down Windows' }).waitFor();
    await page.context().close();
  });

  it('pressing Enter to confirm IME input does not run the command line', async () => {
    const page = await screenOfNode({});
    await page.getByRole('button', { name: 'Command Prompt' }).dblclick();
    const line = page.locator('.kvm input').last();
    await line.click();
    const keyboard = await page.context().newCDPSession(page);
    const enter = { key: 'Enter', code: 'Enter', windowsVirtualKeyCode: 229 };
    await keyboard.send('Input.imeSetComposition', { text: 'echo', selectionStart: 4, selectionEnd: 4 });
    await keyboard.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...enter });
    await keyboard.send('Input.dispatchKeyEvent', { type: 'keyUp', ...enter });
    await keyboard.send('Input.insertText', { text: 'echo' });
    await page.keyboard.type(' taken');
    await page.keyboard.press('Enter');
    await page.getByText('taken', { exact: true }).waitFor();
    // The complete line ran exactly once.
    expect(await page.locator('.prompt-entry.is-typed').allTextContents()).toEqual(['C:\\>echo taken']);
    await page.context().close();
  });

  it('title bar buttons keep their size in forced colors mode', async () => {
    const page = await screenOfNode({ forcedColors: true });
    await page.getByRole('button', { name: 'Command Prompt' }).dblclick();
    await page.locator('.c-caption-button').first().waitFor();
    const sizes = await page.locator('.c-caption-button').evaluateAll((buttons: Element[]) =>
      buttons.flatMap((button) => {
        const layer = getComputedStyle(button, '::after');
        return [Number.parseFloat(layer.width), Number.parseFloat(layer.height)];
      }),
    );
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(MIN_TARGET_PX);
    await page.context().close();
  });

  it('reentering the rack room reuses the audio player', async () => {
    const page = await newPage(browser);
    await blockRackScene(page);
    const players = 'window.Howler?._howls.length ?? 0';
    for (let visits = 1; visits <= 3; visits++) {
      await page.goto(`${inject('baseUrl')}${RUNNING_LEVEL}`);
      await menuButton(page, 'game').waitFor();
      await page.keyboard.press('Escape');
      await expect.poll(() => page.evaluate(players)).toBe(1);
      await page.goto(`${inject('baseUrl')}#/course`);
      await page.getByRole('heading', { level: 1 }).waitFor();
    }
    // A duplicate player would be created before the audio has loaded.
    await expect.poll(() => page.evaluate('Howler._howls.at(-1).state()')).toBe('loaded');
    expect(await page.evaluate(players)).toBe(1);
    await page.context().close();
  });

  it('a failed download of the rack room is not reported as a graphics problem', async () => {
    const page = await newPage(browser);
    await blockRackScene(page);
    await page.goto(`${inject('baseUrl')}${RUNNING_LEVEL}`);
    await page.getByText('The rack room could not be loaded').waitFor();
    expect(await page.getByText('blocks its graphics').count()).toBe(0);
    await page.context().close();
  });

  it('a server screen that was selected while the racks were loading opens if their download fails', async () => {
    const page = await newPage(browser);
    const download = new Promise<Route>((resolve) => void page.route('**/scene*.js', resolve));
    await page.goto(`${inject('baseUrl')}${RUNNING_LEVEL}`);
    const screenButton = page.getByRole('button', { name: 'NODE1 screen' });
    await screenButton.click();
    await (await download).abort();
    await page.locator('.kvm').waitFor();
    expect(await screenButton.getAttribute('aria-pressed')).toBe('true');
    await page.context().close();
  });

  it('an action after the run has ended is rejected with a message', async () => {
    const level = loadLevel('17-two-at-work');
    if (!level.ok) throw new Error('the level cannot be loaded');
    const session = createSession({ level: level.value, seed: 7 });
    session.advanceTo(ms(level.value.setup.deadlineMs - minutes(1)));
    const page = await sharedDesktopPage();
    await importRun(page, session);
    // The wiring list takes the focus when it opens, which would close the speed menu.
    await openWiringList(page);
    await setSpeed(page, '60×');
    await page.getByRole('link', { name: 'View debrief' }).waitFor();
    await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
    await page.getByText('The run has ended.').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
  });
});
