import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { createSession } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { VIEWPORTS } from '../support/browser.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun } from '../support/screens/game-page.ts';
import { switchPageLanguage } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';
import { mountServerScreen } from '../support/server-screen/mount.ts';

/** The height of the game's bars varies with their text by up to a line. */
const MAX_DIFFERENCE_PX = 24;

/** Returns the screen's width and height in the viewports where space is short, with the longest text. */
async function measureScreen(page: Page): Promise<readonly number[]> {
  const lengths: number[] = [];
  for (const viewport of [VIEWPORTS.small, VIEWPORTS.phone]) {
    await page.setViewportSize(viewport);
    await switchPageLanguage(page, 'pseudo');
    const { width, height } = (await page.locator('.kvm').boundingBox()) ?? expect.fail();
    lengths.push(width, height);
  }
  await switchPageLanguage(page, 'en');
  return lengths;
}

// The layout checks of the consoles run on a mounted screen, so they hold for the game only if this passes.
it('a mounted server screen is about as large as in the game, and never larger', async () => {
  const session = createSession({ level: getBuiltInLevel('03-one-road-too-few'), seed: 1 });
  const game = await sharedGamePage();
  await importRun(game, session);
  await new DesktopDriver(game).openScreen('NODE1');
  const inGame = await measureScreen(game);
  const mounted = await measureScreen(await mountServerScreen(session, 'NODE1'));
  const differences = inGame.map((length, index) => length - (mounted[index] ?? 0));
  expect(
    differences.filter((difference) => difference < 0 || difference > MAX_DIFFERENCE_PX),
    `${inGame} in the game, ${mounted} mounted`,
  ).toEqual([]);
});
