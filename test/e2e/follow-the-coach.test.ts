import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';

/** The coach looks at the page five times a second. */
const LOOK_MS = 250;
/** A person gives up when the same words lead nowhere so often. */
const PATIENCE = 40;

/** Where the coach points, what he says, and whether his words lie over the number of users without mail. */
const look = (page: Page) =>
  page.evaluate(() => {
    const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect();
    const [bubble, users] = [boxOf('.coach-bubble'), boxOf('.top-values > :first-child')];
    return {
      what: document.querySelector('.coach-what')?.textContent ?? '',
      why: document.querySelector('.coach-why')?.textContent ?? '',
      coversUsers:
        bubble !== undefined &&
        users !== undefined &&
        bubble.left < users.right &&
        users.left < bubble.right &&
        bubble.top < users.bottom,
      marks: [...document.querySelectorAll('.coach-mark')].map((mark) => {
        const { left, top, width, height } = mark.getBoundingClientRect();
        return { x: left + width / 2, y: top + height / 2 };
      }),
    };
  });

/** Presses what is outlined, and types what is to be typed, where it is outlined. */
async function obey(page: Page, { what, marks }: Awaited<ReturnType<typeof look>>): Promise<void> {
  for (const { x, y } of marks) await page.mouse.click(x, y);
  const [, value, inPlace] = /^Type (.+) into “.+”(, replacing)?/.exec(what) ?? [];
  if (value === undefined) return;
  if (inPlace !== undefined) await page.keyboard.press('Control+a');
  await page.keyboard.type(value);
}

it('whoever does literally what the coach says, with the mouse, has a cluster of two nodes', {
  timeout: 400_000,
}, async () => {
  const page = await newPage(await workerBrowser(), { reducedMotion: true });
  await page.goto(`${inject('baseUrl')}#/brief/01-first-cluster`);
  await page
    .getByRole('link', { name: 'Enter the room' })
    .or(page.getByText('Enter the room'))
    .first()
    .click();
  await page.getByRole('button', { name: 'Yes, show me' }).click();
  await page.locator('.coach-bubble').waitFor();
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('H1');

  const said: string[] = [];
  const reasons: string[] = [];
  // The first thing that is made in a cluster of two.
  while (!said.at(-1)?.startsWith('Type MSDTC')) {
    const seen = await look(page);
    if (seen.what !== said.at(-1)) reasons.push(seen.why);
    said.push(seen.what);
    expect(seen.coversUsers, seen.what).toBe(false);
    const recent = said.slice(-PATIENCE);
    expect(new Set(recent).size, recent.slice(-3).join('\n')).toBeGreaterThan(said.length < PATIENCE ? 0 : 2);
    await obey(page, seen);
    await page.waitForTimeout(LOOK_MS);
  }
  // Setting one control can take two steps, such as opening a list and choosing from it.
  expect(reasons.filter((why, index) => why === reasons[index - 1] && why === reasons[index - 2])).toEqual(
    [],
  );
  expect(reasons).toContainEqual(expect.stringContaining('a second default gateway'));
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
