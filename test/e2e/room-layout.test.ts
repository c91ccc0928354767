import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { getLevelDisclosure } from '#cluster-view';
import { isWindowsRunning, rows } from '#domain/selectors';
import { hours, ms } from '#kernel';
import { createSession, getLevelActivity } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { axeViolations } from '../support/axe.ts';
import { pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { isInView, layoutProblems } from '../support/layout.ts';
import { chooseFrom, clockAt, menuButton, setSpeed } from '../support/play/controls.ts';
import { sample } from '../support/sample.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { DEFAULT_LEVEL_ID, importRun, openGamePage } from '../support/screens/game-page.ts';
import { switchPageLanguage } from '../support/screens/screen-problems.ts';
import { outageSession, sessionNearEvent } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const SMALL_LAPTOP = { width: 1366, height: 768 };
const LAPTOPS = [SMALL_LAPTOP, VIEWPORTS.laptop];
/** Moodle's default frame, on a large screen and on a small laptop. */
const FRAMES = [
  { width: 768, height: 666 },
  { width: 714, height: 666 },
];
const PLAY_ROUTE = `#/play/${DEFAULT_LEVEL_ID}?seed=7`;

/** Opens a page that the test can patch. */
const open = async (hash?: string) => openGamePage(await workerBrowser(), inject('baseUrl'), hash);

/** Runs `check` in English and German at each size. */
async function forEachView(
  page: Page,
  sizes: readonly { width: number; height: number }[],
  check: (view: string) => Promise<void>,
): Promise<void> {
  for (const language of ['de', 'en'] as const) {
    await switchPageLanguage(page, language);
    for (const size of sizes) {
      await page.setViewportSize(size);
      await check(`${language}, ${size.width} px`);
    }
  }
}

const boxesOf = (page: Page, selector: string) =>
  page
    .locator(selector)
    .filter({ visible: true })
    .evaluateAll((elements) =>
      elements.map((element) => element.getBoundingClientRect().toJSON() as DOMRect),
    );

/** Whether a visible element that matches `first` overlaps one that matches `second`. */
async function overlaps(page: Page, first: string, second: string): Promise<boolean> {
  const others = await boxesOf(page, second);
  return (await boxesOf(page, first)).some((a) =>
    others.some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
  );
}

async function expectSpacedTopBar(page: Page, view: string): Promise<void> {
  const items = await boxesOf(page, '.top-value, .top-pace, .top-actions');
  const gaps = items.slice(1).map((item, index) => item.left - (items[index]?.right ?? 0));
  expect(Math.min(...gaps), view).toBeGreaterThanOrEqual(20);
  expect((await boxesOf(page, '.top'))[0]?.height, view).toBeLessThan(60);
  expect(await layoutProblems(page), view).toEqual([]);
}

/** Counts the pager cards that are completely visible, partly visible and scrolled out of view. */
async function countCards(page: Page) {
  const [scroller] = await boxesOf(page, '.pager-scroll');
  const edge = scroller?.bottom ?? 0;
  const cards = await boxesOf(page, '.pager > li');
  const whole = cards.filter(({ bottom }) => bottom <= edge + 1).length;
  const hidden = cards.filter(({ top }) => top >= edge).length;
  return { whole, hidden, cut: cards.length - whole - hidden };
}

async function expectWholeClusterView(page: Page, view: string): Promise<void> {
  const measureOverflow = () =>
    page
      .locator('.cluster-display')
      .evaluate((box) => [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]);
  await expect.poll(measureOverflow, { message: `cluster view ${view}` }).toEqual([0, 0]);
}

/** Opens the System log, which has the longest source names, and checks that its event IDs need no scrolling. */
async function expectEventIds(page: Page): Promise<void> {
  await new DesktopDriver(page).start('Administrative Tools', 'Event Viewer');
  await page.getByRole('treegrid').getByText('System', { exact: true }).first().click();
  const column = page.getByRole('columnheader', { name: /^Event/ });
  const measureOverflow = () =>
    column.evaluate((header) => {
      const edges = ['.k-log', '.kvm-panel'].map((box) => header.closest(box)?.getBoundingClientRect().right);
      return header.getBoundingClientRect().right - Math.min(...edges.map(Number));
    });
  await expect.poll(measureOverflow, { message: 'Event column' }).toBeLessThanOrEqual(0);
}

// The sample includes a four-node cluster and a design challenge.
it.each(sample(listBuiltInLevelIds(), 24, 17))('gives the task its space on a laptop in %s', async (id) => {
  const level = getBuiltInLevel(id);
  const page = await sharedGamePage(`#/play/${id}?seed=1`);
  await page.setViewportSize(SMALL_LAPTOP);
  await page.locator('.room-canvas canvas').waitFor();
  const [stage] = await boxesOf(page, '.room-racks');
  expect((stage?.width ?? 0) / SMALL_LAPTOP.width).toBeGreaterThanOrEqual(0.6);
  // A level with gradual panels starts with the coach's instruction alone.
  if (level.hasGradualPanels === true) return;
  const objective = page.locator(
    getLevelActivity(level).kind === 'challenge' ? '.challenge-scores' : '.goal-title',
  );
  await expect.poll(() => isInView(objective)).toBe(true);
  if (getLevelActivity(level).kind === 'challenge') return;

  const { clusterStates, nlbStates } = getLevelDisclosure(level, false);
  const hasClusterView = clusterStates || nlbStates;
  if (hasClusterView) {
    await showClusterView(page);
    await expectWholeClusterView(page, 'beside the racks');
    for (const group of (await page.locator('[data-selection^="group:"]').all()).slice(0, 1)) {
      await group.click();
      await page.locator('.inspector').waitFor();
      expect(await isInView(objective)).toBe(true);
      await group.press('Escape');
    }
  }

  const { world } = createSession({ level, seed: 1 }).frame();
  const server = rows(world, 'node').find((node) => isWindowsRunning(world, node.id));
  if (server === undefined) return;
  await new DesktopDriver(page).openScreen(server.name);
  if (level.tools.includes('event-viewer')) await expectEventIds(page);
  if (hasClusterView) await expectWholeClusterView(page, 'beside a server screen');
});

it('separates the top bar values and shows whole pager cards during an outage', async () => {
  const page = await sharedGamePage();
  await importRun(page, outageSession());
  const more = page.locator('.pager-more');
  await more.waitFor();
  await forEachView(page, LAPTOPS, (view) => expectSpacedTopBar(page, view));
  await forEachView(page, [...FRAMES, VIEWPORTS.small, ...LAPTOPS], async (view) => {
    await expect
      .poll(
        async () => {
          const { whole, cut, hidden } = await countCards(page);
          return whole > 0 && cut === 0 && (await more.textContent())?.match(/\d+/)?.[0] === String(hidden);
        },
        { message: view },
      )
      .toBe(true);
  });
  const collapsed = await countCards(page);
  await more.press('Enter');
  await expect.poll(async () => (await countCards(page)).whole).toBeGreaterThan(collapsed.whole);
  await page.getByRole('button', { name: 'Show fewer messages' }).press('Enter');
  await expect.poll(() => countCards(page)).toEqual(collapsed);
  expect(pageProblems(page)).toEqual([]);
});

it('fits the top bar when a run ends during an outage', async () => {
  const lost = outageSession();
  lost.advanceTo(ms(hours(24)));
  const page = await sharedGamePage();
  await importRun(page, lost.fork(ms(lost.frame().world.now - 1000)));
  await setSpeed(page, '60×');
  await page.getByRole('link', { name: 'View debrief' }).waitFor();
  await forEachView(page, LAPTOPS, (view) => expectSpacedTopBar(page, view));
  await forEachView(page, [...FRAMES, VIEWPORTS.phone], async (view) => {
    await expect.poll(() => layoutProblems(page), { message: view }).toEqual([]);
  });
});

it('runs at quarter speed and steps through a failover', async () => {
  const page = await sharedGamePage();
  await importRun(page, sessionNearEvent('fault.struck', -5000));
  await showClusterView(page);
  await page.getByRole('button', { name: 'Step', exact: true }).click();
  await page.locator('.top-value dd[data-tone=alarm]').getByText('500').waitFor();
  expect(await clockAt(page, 'paused').isVisible()).toBe(true);
  const clock = () => page.locator('.top-clock dd').textContent();
  const failedAt = await clock();
  await page.keyboard.press('s');
  await page.keyboard.press('q');
  await clockAt(page, 0.25).waitFor();
  await expect.poll(clock).not.toBe(failedAt);
  await page.keyboard.press('s');
  await clockAt(page, 'paused').waitFor();
});

it('keeps the coach clear of messages, the racks and open menus, and restores it after a reload', async () => {
  const page = await sharedGamePage();
  await importRun(page, outageSession());
  await menuButton(page, 'view').waitFor();
  await page.getByRole('button', { name: /^Undo/ }).click();
  await page.locator('.answer').waitFor();
  const [[room], [answer]] = [await boxesOf(page, '.play-room'), await boxesOf(page, '.answer')];
  expect((answer?.top ?? 0) - (room?.top ?? 0)).toBeGreaterThanOrEqual(40);

  await chooseFrom(page, 'help', 'Guide me');
  await page.locator('.coach-bubble').waitFor();
  await page.getByRole('button', { name: '☰ Menu' }).click();
  expect(await page.locator('.coach-bubble').isVisible()).toBe(false);
  await page.keyboard.press('Escape');

  const desk = new DesktopDriver(page);
  await desk.openScreen('NODE2');
  await desk.press('Start');
  await desk.pick('Administrative Tools');
  await expect.poll(() => page.locator('.c-popover').count()).toBe(2);
  await expect.poll(() => overlaps(page, '.coach-bubble', '.c-popover')).toBe(false);
  expect(await page.locator('.coach-bubble').isVisible()).toBe(true);

  await page.reload();
  await page.locator('.coach-bubble').waitFor();
});

it('keeps the coach off the room toolbar while it points at a button there', async () => {
  const page = await sharedGamePage('#/play/00-first-five-minutes?seed=1');
  await page.setViewportSize(VIEWPORTS.small);
  for (const name of ['Guide me', 'Show me', 'Got it']) await page.getByRole('button', { name }).click();
  await page.locator('.coach-what').getByText('Front').waitFor();
  for (const language of ['pseudo', 'de', 'en'] as const) {
    await switchPageLanguage(page, language);
    await expect.poll(() => overlaps(page, '.coach-mark', '.room-tools')).toBe(true);
    await expect
      .poll(() => overlaps(page, '.coach-bubble', '.room-tools'), { message: language })
      .toBe(false);
  }
});

it('uses the desktop layout in a Moodle frame, with server screens at full width', async () => {
  const page = await sharedGamePage();
  await importRun(page, sessionNearEvent('fault.struck', -1000));
  const expectNoProblems = () =>
    forEachView(page, FRAMES, async (view) => {
      await expect.poll(() => layoutProblems(page), { message: view }).toEqual([]);
      expect(await page.locator('.tabs').isVisible(), view).toBe(false);
    });
  await menuButton(page, 'view').waitFor();
  await expectNoProblems();
  expect(await axeViolations(page)).toEqual([]);
  expect(await overlaps(page, '.side', '.play-room')).toBe(false);
  await forEachView(page, FRAMES, async (view) => {
    expect((await boxesOf(page, '.room-tools'))[0]?.height, view).toBeLessThan(80);
  });

  const desk = new DesktopDriver(page);
  await desk.openScreen('NODE1');
  await desk.start('Administrative Tools', 'Cluster Administrator');
  await desk.press('OK');
  await expectNoProblems();
  expect((await boxesOf(page, '.kvm-panel'))[0]?.width).toBe(714);
  await page.getByRole('button', { name: 'Names and addresses' }).click();
  expect(await axeViolations(page)).toEqual([]);
  await desk.press('Rack');
  await page.getByRole('button', { name: 'Names and addresses' }).click();
  await desk.press('Open wiring list');
  await expectNoProblems();
});

it('shows the whole objective on a phone and keeps the empty pager small', async () => {
  const page = await sharedGamePage(PLAY_ROUTE);
  await page.getByText('You have no messages.').waitFor();
  expect((await boxesOf(page, '.side-pager'))[0]?.height).toBeLessThan(45);
  await forEachView(page, [VIEWPORTS.phone], async (view) => {
    const isCut = await page
      .locator('.goal, .goal > p')
      .evaluateAll((all) =>
        all.some((one) => one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight + 1),
      );
    expect(isCut, view).toBe(false);
  });
});

it('enters and exits full screen, and reports when the browser refuses', async () => {
  const page = await open(PLAY_ROUTE);
  await chooseFrom(page, 'game', 'Full screen');
  await page.waitForFunction(() => document.fullscreenElement !== null);
  await chooseFrom(page, 'game', 'Exit full screen');
  await page.waitForFunction(() => document.fullscreenElement === null);
  expect(await page.evaluate(() => document.fullscreenElement)).toBeNull();

  await page.evaluate(() => {
    document.documentElement.requestFullscreen = () => Promise.reject(new TypeError('Not granted'));
  });
  await chooseFrom(page, 'game', 'Full screen');
  await page.locator('.answer').getByText('The browser blocked full screen').waitFor();
});

it('hides the full-screen command in a frame that does not allow full screen', async () => {
  const page = await open();
  const body = `<iframe src="./${PLAY_ROUTE}" width="768" height="666" allow="fullscreen 'none'"></iframe>`;
  await page.route('**/lms.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${inject('baseUrl')}lms.html`);
  const game = page.frameLocator('iframe');
  await game.getByRole('button', { name: '☰ Menu' }).click();
  await game.getByRole('menuitem', { name: 'Settings' }).waitFor();
  expect(await game.getByRole('menuitem', { name: 'Full screen' }).count()).toBe(0);
});

it('with the largest text, the menus stay in the first row and every screen button is in view', async () => {
  const page = await open('#/play/04-first-virtual-server?seed=1');
  await page.locator('.stage-cluster').click();
  await page.locator('.stage-study').waitFor();
  await forEachView(page, [{ width: 1280, height: 800 }, SMALL_LAPTOP, VIEWPORTS.small], async (view) => {
    await page.evaluate(() => document.documentElement.style.setProperty('font-size', '150%'));
    const [clock, menu] = await boxesOf(page, '.top-clock, .top > .game-menu');
    expect(menu?.top, view).toBeLessThan((clock?.top ?? 0) + (clock?.height ?? 0) / 2);
    const [row] = await boxesOf(page, '.stage-views');
    const buttons = await boxesOf(page, '.stage-views > *');
    expect(
      buttons.filter(({ left, right }) => left < 0 || right > (row?.right ?? 0) + 1),
      view,
    ).toEqual([]);
    const shift = await page.locator('.play-room').evaluate((stage) => {
      stage.firstElementChild?.insertAdjacentHTML('afterend', '<hr style="width: 200vw">');
      stage.scrollLeft = 100;
      const { scrollLeft } = stage;
      stage.querySelector(':scope > hr')?.remove();
      return scrollLeft;
    });
    expect(shift, view).toBe(0);
  });
});

it('with the largest text, a wizard fits on the server screen', async () => {
  const driver = new DesktopDriver(await open('#/play/04-first-virtual-server?seed=1'));
  const { page } = driver;
  await driver.openScreen('NODE1');
  await driver.start('Administrative Tools', 'Cluster Administrator');
  await driver.press('OK');
  await driver.pick('File', 'New', 'Group');
  await page.evaluate(() => document.documentElement.style.setProperty('font-size', '150%'));
  for (const size of [{ width: 1280, height: 800 }, VIEWPORTS.small]) {
    await page.setViewportSize(size);
    const measureOverflow = async () => {
      const [desktop, wizard] = await boxesOf(page, '.c-desktop-layer, .c-wizard-dialog');
      return desktop && wizard && Math.max(desktop.left - wizard.left, wizard.right - desktop.right);
    };
    await expect.poll(measureOverflow).toBeLessThan(1);
  }
});
