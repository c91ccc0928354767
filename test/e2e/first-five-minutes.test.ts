import { beforeAll, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { hasBrowser } from '../support/find-chromium.ts';
import { listScreenContents } from '../support/learner/count-screen.ts';
import { followCoach } from '../support/play/follow-coach.ts';

// The server responds once the build has ended.
beforeAll(async () => {
  if (!hasBrowser()) return;
  const response = await fetch(inject('baseUrl'));
  expect(response.status, await response.text()).toBe(200);
});

it.runIf(hasBrowser())(
  'a new player follows the coach by keyboard from the title screen to a medal',
  {
    timeout: 240_000,
  },
  async () => {
    const page = await newPage(await workerBrowser());
    await page.goto(inject('baseUrl'));
    const start = page.getByRole('link', { name: 'Start now' });
    await start.waitFor();
    while (!(await start.evaluate((link) => link === document.activeElement)))
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('region', { name: 'Coach' }).waitFor();
    // Screen readers announce both the instruction and the shortcut key.
    await page
      .getByRole('status')
      .filter({ hasText: 'Drag a cable' })
      .filter({ hasText: 'Press F9 to move to the highlighted control.' })
      .waitFor();
    await page.getByRole('figure').getByText('EVS1 is the mail server').waitFor();
    const { controls, words } = await listScreenContents(page);
    expect(controls).toContain('Open wiring list');
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(15);
    expect(words).toContain('Drag');
    expect(words.length, words.join(' ')).toBeLessThanOrEqual(80);

    expect(await followCoach(page)).toMatch(/NODE2 · NIC1.*Plug in.*power/is);
    await page.getByText('Gold').first().waitFor();
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  },
);
