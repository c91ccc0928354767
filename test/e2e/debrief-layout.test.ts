import { expect, inject, it } from 'vitest';
import { VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { importRun, openGamePage } from '../support/screens/game-page.ts';
import { switchPageLanguage } from '../support/screens/screen-problems.ts';
import { wonSession } from '../support/screens/session-fixtures.ts';

// The screen checks allow tables to scroll, but a partly hidden figure reads as a smaller number.
it('shows the downtime table without horizontal scrolling', async () => {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, wonSession());
  const table = page.locator('.ledger-scroll');
  for (const language of ['en', 'de'] as const) {
    await switchPageLanguage(page, language);
    for (const [size, viewport] of Object.entries(VIEWPORTS)) {
      await page.setViewportSize(viewport);
      const hiddenPx = () => table.evaluate((element) => element.scrollWidth - element.clientWidth);
      await expect.poll(hiddenPx, { message: `${language}, ${size}` }).toBe(0);
    }
  }
  await page.context().close();
});
