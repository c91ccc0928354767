import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { waitForCoach } from '../support/play/wait-for-coach.ts';
import { importRun } from '../support/screens/game-page.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

/** The coach is considered stuck if this many steps repeat the same one or two instructions. */
const MAX_REPEATS = 40;

/** Returns the coach's text, its highlight positions and whether it covers the affected user count. */
const readCoach = (page: Page) =>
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

/** Clicks the highlighted controls and types any value that the instruction gives. */
async function followInstruction(
  page: Page,
  { what, marks }: Awaited<ReturnType<typeof readCoach>>,
): Promise<void> {
  for (const { x, y } of marks) await page.mouse.click(x, y);
  const [, value, inPlace] = /^Type (.+) into “.+”(, replacing)?/.exec(what) ?? [];
  if (value === undefined) return;
  if (inPlace !== undefined) await page.keyboard.press('Control+a');
  await page.keyboard.type(value);
}

it('following the coach exactly with the mouse creates a cluster and adds the second node', async () => {
  const page = await sharedGamePage();
  await importRun(
    page,
    sessionBeforeCommand(({ type }) => type === 'createCluster'),
  );
  await page.getByRole('button', { name: 'Yes, show me' }).click();
  await page.locator('.coach-bubble').waitFor();
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('H1');

  const instructions: string[] = [];
  const reasons: string[] = [];
  // MSDTC is the first resource created after the second node joins.
  while (!instructions.at(-1)?.startsWith('Type MSDTC')) {
    const seen = await readCoach(page);
    if (seen.what !== instructions.at(-1)) reasons.push(seen.why);
    instructions.push(seen.what);
    expect(seen.coversUsers, seen.what).toBe(false);
    const recent = instructions.slice(-MAX_REPEATS);
    expect(new Set(recent).size, recent.slice(-3).join('\n')).toBeGreaterThan(
      instructions.length < MAX_REPEATS ? 0 : 2,
    );
    await followInstruction(page, seen);
    await waitForCoach(page);
  }
  // Setting one control can take two steps, such as opening a list and choosing from it.
  expect(reasons.filter((why, index) => why === reasons[index - 1] && why === reasons[index - 2])).toEqual(
    [],
  );
  expect(pageProblems(page)).toEqual([]);
});
