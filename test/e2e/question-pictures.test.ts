import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';

const pictured = readQuestionBank().items.filter(
  ({ kind, exhibit }) => kind === 'hotArea' || exhibit?.kind === 'console' || exhibit?.kind === 'clusterView',
);

const DRAWN = '.hot-picture[data-drawn=true] .c-window, .cluster-picture canvas';
/** A picture waits 10 seconds for a control before it fails. */
const POLLING = { timeout: 20_000 };

let page: Page;

beforeAll(async () => {
  page = await newPage(await workerBrowser());
  // In an exam review, most pictures are drawn far below the viewport.
  await page.addInitScript(`{
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('.question-stem { margin-block-end: 5000px }');
    document.adoptedStyleSheets = [sheet];
    window.focusedMenus = 0;
    document.addEventListener('focusin', ({ target }) => target.closest('.c-popover') && focusedMenus++, true);
  }`);
});

afterAll(() => page.context().close());

it.each(pictured.map((item) => [item.id, item] as const))(
  'draws the picture of %s without scrolling the page or taking the focus',
  async (id, { kind, options, exhibit }) => {
    const earlierProblems = pageProblems(page).length;
    const problems = () => pageProblems(page).slice(earlierProblems);
    await page.goto(`${inject('baseUrl')}#/practice`);
    await page.locator('.question').waitFor({ state: 'detached' });
    await page.goto(`${inject('baseUrl')}#/practice/question/${id}`);
    const frames = [
      ...(kind === 'hotArea' ? ['.hot-area'] : []),
      ...(exhibit !== undefined && 'given' in exhibit ? ['.exhibit'] : []),
    ];
    for (const frame of frames) {
      const isDrawn = async () => (await page.locator(frame).locator(DRAWN).count()) > 0;
      await expect.poll(async () => problems().length > 0 || (await isDrawn()), POLLING).toBe(true);
    }
    expect(problems()).toEqual([]);
    const sizes = await page
      .locator('.hot-spot')
      .evaluateAll((spots) => spots.map((spot) => Math.min(spot.clientWidth, spot.clientHeight)));
    expect(sizes.filter((size) => size >= 8)).toHaveLength(kind === 'hotArea' ? options.length : 0);
    expect(await page.evaluate('({ scrollY, focusedMenus })')).toEqual({ scrollY: 0, focusedMenus: 0 });
  },
);

it('draws a picture with open menus while the page is being scrolled', async () => {
  await page.goto(`${inject('baseUrl')}#/practice`);
  await page.evaluate('window.scrolling = setInterval(() => scrollBy(0, 3), 4)');
  await page.goto(`${inject('baseUrl')}#/practice/question/293-patch-host-during-business-hours`);
  const command = page.locator('.hot-menus .c-menu-item', { hasText: 'Drainstop' });
  const spot = page.getByRole('button', { name: 'Drainstop', exact: true });
  await spot.waitFor();
  await page.evaluate('clearInterval(scrolling)');
  const [drawn, outlined] = [await command.boundingBox(), await spot.boundingBox()];
  expect(outlined?.y).toBeCloseTo(drawn?.y ?? Number.NaN, -0.5);
});

it('keeps the options of a menu and its submenu apart on a phone', async () => {
  await page.goto(`${inject('baseUrl')}#/practice`);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${inject('baseUrl')}#/practice/question/293-patch-host-during-business-hours`);
  const boxOf = (name: string) => page.getByRole('button', { name, exact: true }).boundingBox();
  const [inMenu, inSubmenu] = [await boxOf('Delete Host'), await boxOf('Stop')];
  expect(inSubmenu?.y).toBeGreaterThan((inMenu?.y ?? Number.NaN) + (inMenu?.height ?? 0));
});
