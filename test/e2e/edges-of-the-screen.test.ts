import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { createSession } from '#session';
import { loadLevel } from '../../src/cli/load-level.ts';
import { newPage, type PlayerSetup, pageProblems, workerBrowser } from '../support/browser.ts';
import { Desk } from '../support/screens/desk.ts';
import { importRun, leaveRoomUndrawn, visit } from '../support/screens/visitor.ts';

/** A level in which every server runs from the start. */
const AT_WORK = '#/play/17-two-at-work?seed=7';
/** A laptop's screen at 200 % page zoom, in CSS pixels. */
const ZOOMED = { width: 683, height: 384 };
/** Nothing to press is smaller. */
const TARGET_PX = 24;

describe('at the edges of the screen', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  /** The screen of NODE1. */
  async function screenOfNode(setup: PlayerSetup): Promise<Page> {
    const page = await newPage(browser, { reducedMotion: true, ...setup });
    await leaveRoomUndrawn(page);
    await page.goto(`${inject('baseUrl')}${AT_WORK}`);
    await page.getByRole('radiogroup').first().waitFor();
    await page.keyboard.press('Escape');
    if (setup.viewport === undefined) await new Desk(page).screenOf('NODE1');
    else await page.getByRole('button', { name: 'Screens' }).click();
    await page.locator('.kvm').waitFor();
    return page;
  }

  it('a click on Start opens its menu at 200 % zoom, and each entry can be reached', async () => {
    const page = await screenOfNode({ viewport: ZOOMED });
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    const entries = page.getByRole('menu').last().getByRole('menuitem');
    await entries.first().waitFor();
    expect(await page.getByRole('alertdialog').count()).toBe(0);
    for (const key of ['End', 'Home']) {
      await page.keyboard.press(key);
      const focused = page.locator('[role=menuitem]:focus');
      const isInSight = async () => {
        const entry = await focused.boundingBox();
        const menu = await page.locator('.c-start-popover').boundingBox();
        if (entry === null || menu === null) throw new Error('the menu is closed');
        return entry.y >= menu.y && entry.y + entry.height <= menu.y + menu.height;
      };
      // The list scrolls after the focus has moved.
      await expect.poll(isInSight).toBe(true);
    }
    await page.getByRole('menuitem', { name: 'Shut Down...' }).click();
    await page.getByRole('dialog', { name: 'Shut Down Windows' }).waitFor();
    await page.context().close();
  });

  it('Enter that takes a word of an input method does not run the line at the prompt', async () => {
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
    // One line was run, the whole one.
    expect(await page.locator('.prompt-entry.is-typed').allTextContents()).toEqual(['C:\\>echo taken']);
    await page.context().close();
  });

  it('the buttons of a title bar keep their size with forced colours', async () => {
    const page = await screenOfNode({ forcedColors: true });
    await page.getByRole('button', { name: 'Command Prompt' }).dblclick();
    await page.locator('.c-caption-button').first().waitFor();
    const sizes = await page.locator('.c-caption-button').evaluateAll((buttons: Element[]) =>
      buttons.flatMap((button) => {
        const layer = getComputedStyle(button, '::after');
        return [Number.parseFloat(layer.width), Number.parseFloat(layer.height)];
      }),
    );
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(TARGET_PX);
    await page.context().close();
  });

  it('several visits of the room have one sound player', async () => {
    const page = await newPage(browser, { reducedMotion: true });
    await leaveRoomUndrawn(page);
    const players = 'window.Howler?._howls.length ?? 0';
    for (let visits = 1; visits <= 3; visits++) {
      await page.goto(`${inject('baseUrl')}${AT_WORK}`);
      await page.getByRole('radiogroup').first().waitFor();
      await page.keyboard.press('Escape');
      await expect.poll(() => page.evaluate(players)).toBe(1);
      await page.goto(`${inject('baseUrl')}#/course`);
      await page.getByRole('heading', { level: 1 }).waitFor();
    }
    // A player that is one too many would come with the gesture, a moment later.
    await page.waitForTimeout(500);
    expect(await page.evaluate(players)).toBe(1);
    await page.context().close();
  });

  it('a picture of the room that does not arrive is not put down to WebGL', async () => {
    const page = await newPage(browser, { reducedMotion: true });
    await leaveRoomUndrawn(page);
    await page.goto(`${inject('baseUrl')}${AT_WORK}`);
    await page.getByText('The picture of the room did not arrive').waitFor();
    expect(await page.getByText('WebGL').count()).toBe(0);
    await page.context().close();
  });

  it('what is done after the end of the run is refused and told', async () => {
    const level = loadLevel('17-two-at-work');
    if (!level.ok) throw new Error('the level cannot be loaded');
    const session = createSession({ level: level.value, seed: 7 });
    session.advanceTo(ms(level.value.setup.deadlineMs - minutes(1)));
    const page = await visit(browser, inject('baseUrl'));
    await importRun(page, session);
    await page.getByRole('radio', { name: '60 times' }).click();
    await page.getByRole('link', { name: 'To the debrief' }).waitFor();
    await page.getByRole('button', { name: 'Open wiring list' }).click();
    await page.getByRole('button', { name: 'Unplug NODE1 · NIC1', exact: true }).click();
    await page.getByText('The run has ended.').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });
});
