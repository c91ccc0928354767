import type { Page } from 'playwright-core';
import UPNG from 'upng-js';
import { expect, inject, it } from 'vitest';
import { ms } from '#kernel';
import { createSession, instantiateLevel, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { axeViolations } from '../support/axe.ts';
import { newPage, pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { clusterStories, playStory, type StoryName } from '../support/cluster-stories.ts';
import { isInView as isUncovered, layoutProblems } from '../support/layout.ts';
import { LEARNER_SETUPS, longPress, openLearnerPage } from '../support/learner/learner-page.ts';
import { createNlbFarmSession } from '../support/nlb-farm.ts';
import { clockAt, setSpeed } from '../support/play/controls.ts';
import { sample } from '../support/sample.ts';
import { showClusterView } from '../support/screens/cluster-view.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun, waitForPendingWrites } from '../support/screens/game-page.ts';
import { findScreenProblems, switchPageLanguage } from '../support/screens/screen-problems.ts';
import { sessionNearEvent } from '../support/screens/session-fixtures.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const MOODLE_FRAME = { width: 768, height: 666 };

const view = (page: Page) => page.getByRole('region', { name: 'Cluster view' });
const object = (page: Page, name: string | RegExp) => view(page).getByRole('button', { name });
const readObjects = (page: Page) =>
  page
    .locator('.cluster-hotspots button')
    .evaluateAll((buttons) => buttons.map(({ ariaLabel }) => ariaLabel).join('\n'));

function sceneOf(name: StoryName, scene: number): Session {
  const story = playStory(name);
  for (let skipped = 0; skipped < scene; skipped += 1) story.next();
  return story.next().value as Session;
}

async function openRun(session: Session): Promise<Page> {
  const page = await sharedGamePage();
  await importRun(page, session);
  if (session.frame().world.goal.outcome === 'running') await showClusterView(page);
  await view(page).waitFor();
  return page;
}

/** Whether an object's bottom edge is visible without scrolling the display. */
const isInView = (page: Page, selection: string) =>
  page.locator(`[data-selection="${selection}"]`).evaluate((button) => {
    const display = button.closest('.cluster-display')?.getBoundingClientRect();
    return button.getBoundingClientRect().bottom <= (display?.bottom ?? 0);
  });

it.each(sample(Object.keys(clusterStories) as StoryName[], 2, 1))(
  'shows the story %s at every size',
  async (name) => {
    const page = await openRun(sceneOf(name, 1));
    // Only a view that is in front stays open on a narrow screen.
    await page.setViewportSize(VIEWPORTS.small);
    await page.getByRole('button', { name: 'Cluster view', pressed: false }).click();
    expect(await findScreenProblems(page, `cluster view, ${name}`, '.room')).toEqual([]);
    expect(pageProblems(page)).toEqual([]);
  },
);

it('shows 32 NLB hosts at once, and names the array of each disk', async () => {
  const page = await openRun(createNlbFarmSession());
  for (const size of [VIEWPORTS.laptop, VIEWPORTS.small]) {
    await page.setViewportSize(size);
    if (size === VIEWPORTS.small)
      await page.getByRole('button', { name: 'Cluster view', pressed: false }).click();
    await expect.poll(() => isInView(page, 'node:node:WEB32')).toBe(true);
    await expect.poll(() => axeViolations(page, '.room')).toEqual([]);
  }

  const pairs = await openRun(createSession({ level: getBuiltInLevel('16-pairs'), seed: 1 }));
  await object(pairs, /NODE3.*Connected to ARRAY2\.$/).waitFor();
  await object(pairs, /^Shared disk .*Storage array ARRAY2\.$/).waitFor();
});

it("shows a two-node cluster without scrolling in Moodle's frame", async () => {
  const page = await openRun(sceneOf('power-loss', 2));
  await page.setViewportSize(MOODLE_FRAME);
  await page.getByRole('button', { name: 'Cluster view', pressed: false }).click();
  for (const language of ['de', 'en'] as const) {
    await switchPageLanguage(page, language);
    await expect.poll(() => isInView(page, 'quorum:quorum')).toBe(true);
    expect(await page.locator('.cluster-display').evaluate((d) => d.scrollHeight - d.clientHeight)).toBe(0);
    expect(await layoutProblems(page)).toEqual([]);
  }
});

it('gives a keyboard user the same information, and follows a failover step by step', async () => {
  const page = await openRun(sceneOf('power-loss', 1));
  await view(page).getByRole('status').getByText('No heartbeats are arriving from NODE1').waitFor();
  await page.getByRole('button', { name: 'Cluster view' }).focus();
  while (!(await page.evaluate(() => document.activeElement?.matches('[data-selection]'))))
    await page.keyboard.press('Tab');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await view(page)
    .getByRole('button', { name: /^Node NODE1: Up\. No power\. No heartbeat/, pressed: true })
    .waitFor();
  await page.getByRole('complementary').getByRole('heading', { name: /NODE1/ }).waitFor();
  await page.keyboard.press('Escape');
  const step = page.getByRole('button', { name: /^Step/ });
  await step.click();
  await object(page, /NODE2 challenges NODE1/).waitFor();
  while (!(await readObjects(page)).includes('Group EVS1 on NODE2')) await step.click();
  expect(await readObjects(page)).toMatch(
    /Resource EVS1 Network Name: Online Pending\. Waiting for other resources\. Depends on EVS1 IP Address/,
  );
  await object(page, /^Quorum arbitration/).click();
  await view(page).getByRole('status').getByText('waits 7 seconds').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('paints the same picture after an animated failover as after a reload with reduced motion', async () => {
  const readPixels = async (page: Page) => {
    const url = await page
      .locator('.cluster-display canvas')
      .evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
    const png = new Uint8Array(Buffer.from(url.split(',')[1] ?? '', 'base64'));
    return new Uint8Array(UPNG.toRGBA8(UPNG.decode(png.buffer))[0] ?? []);
  };
  const page = await newPage(await workerBrowser(), { reducedMotion: false });
  await page.clock.install();
  await page.goto(inject('baseUrl'));
  await importRun(page, sceneOf('power-loss', 2));
  await view(page).waitFor();
  while (!(await readObjects(page)).includes('Group EVS1 on NODE2'))
    await page.getByRole('button', { name: /^Step/ }).click();
  const objects = await readObjects(page);
  // The slide has its own canvases. The run is saved within a second.
  await expect.poll(() => page.locator('.cluster-display canvas').count()).toBe(1);
  await page.clock.runFor(1000);
  await waitForPendingWrites(page);
  const animated = await readPixels(page);
  expect(pageProblems(page)).toEqual([]);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.reload();
  await expect.poll(() => readObjects(page)).toBe(objects);
  const still = await readPixels(page);
  // Clipping changes the antialiasing of curves slightly.
  const different = still.filter((value, index) => Math.abs(value - (animated[index] ?? 0)) > 64);
  expect([still.length, different.length]).toEqual([animated.length, 0]);
  await page.context().close();
});

it('shows a group move beside the console that started it, and remembers the layout', async () => {
  const page = await openRun(sceneOf('power-loss', 0));
  const desktop = new DesktopDriver(page);
  await desktop.openScreen('NODE1');
  await page.getByRole('button', { name: 'Cluster view', pressed: true }).waitFor();
  await desktop.start('Administrative Tools', 'Cluster Administrator');
  await desktop.press('OK');
  await page.getByRole('treegrid').getByText('EVS1', { exact: true }).first().click({ button: 'right' });
  await desktop.pick('Move Group', 'NODE2');
  await view(page)
    .getByRole('heading', { name: /^Move of EVS1/ })
    .waitFor();
  const [screen, display] = [await page.locator('.kvm-panel').boundingBox(), await view(page).boundingBox()];
  expect((screen?.x ?? 0) + (screen?.width ?? Number.NaN)).toBeLessThanOrEqual((display?.x ?? 0) + 1);
  expect(await findScreenProblems(page, 'console beside the cluster view', '.room')).toEqual([]);
  await page.getByRole('button', { name: 'Rack', exact: true }).click();
  await page.getByRole('separator', { name: /^Divider/ }).press('ArrowRight');
  await page.getByRole('button', { name: 'Cluster view' }).click();
  await page.getByRole('list', { name: 'Cluster status' }).getByText('EVS1').waitFor();
  await page.reload();
  await page.getByRole('button', { name: 'Rack', exact: true }).waitFor();
  await showClusterView(page);
  expect(await page.getByRole('separator', { name: /^Divider/ }).getAttribute('aria-valuenow')).toBe('50');
});

it('opens a menu by touch on a phone, and shows the cluster view when the server dies', async () => {
  const run = sessionNearEvent('fault.struck', -2000);
  const page = await openLearnerPage(LEARNER_SETUPS.touch);
  await importRun(page, run);
  await page.getByRole('button', { name: 'Screens' }).tap();
  const desktop = new DesktopDriver(page);
  await desktop.start('Administrative Tools', 'Cluster Administrator');
  await desktop.press('OK');
  const group = page.getByRole('treegrid').getByText('EVS1', { exact: true }).first();
  await group.scrollIntoViewIfNeeded();
  const row = await group.boundingBox();
  await longPress(page, { x: (row?.x ?? 0) + 5, y: (row?.y ?? 0) + 5 });
  await page.getByRole('menuitem', { name: 'Take Offline' }).waitFor();
  await page.keyboard.press('Escape');

  const toggle = page.getByRole('button', { name: 'Cluster view' });
  await toggle.tap();
  expect(await isUncovered(object(page, /^Node NODE1/))).toBe(true);
  await toggle.tap();
  await page.getByRole('treegrid').waitFor();
  await setSpeed(page, '1×');
  await object(page, /^Node NODE1: .*No power/).waitFor();
  expect(await isUncovered(object(page, /^Node NODE1/))).toBe(true);
  expect([...(await axeViolations(page)), ...pageProblems(page)]).toEqual([]);
});

it('hides the cause during a troubleshooting level, and steps back through it in the debrief', async () => {
  const level = getBuiltInLevel('28-the-red-light');
  const run = createSession({ level, seed: 1 });
  run.advanceTo(ms(1000));
  const page = await openRun(run);
  await object(page, /^Node NODE2: Down\.$/).waitFor();
  expect(await view(page).ariaSnapshot()).not.toMatch(/Resource|Service|heartbeat|Quorum/);
  runScript(run, instantiateLevel(level, 1).reference, level.setup.deadlineMs + 1);

  const debrief = await openRun(run);
  await debrief.getByRole('slider', { name: 'Timeline' }).press('End');
  const store = object(debrief, /^Resource Exchange Information Store/);
  await store.waitFor();
  while (!(await readObjects(debrief)).match(/Information Store.*: Online Pending/))
    await debrief.getByRole('button', { name: 'Step back' }).click();
  await store.click();
  await debrief.locator('.moment-inspector').getByText('Root cause').waitFor();
  expect(await findScreenProblems(debrief, 'debrief, cluster view and inspector', '.moment')).toEqual([]);
});

it('explains each step of a guided failover, and waits until it has been read', async () => {
  const level = getBuiltInLevel('04-first-virtual-server');
  const run = createSession({ level, seed: 1 });
  runScript(run, level.reference, level.setup.deadlineMs);
  const failedAt = run.frame().world.events.findLast(({ type }) => type === 'fault.struck')?.at ?? Number.NaN;
  const page = await openRun(run.fork(ms(failedAt - 500)));
  const coach = page.getByRole('region', { name: 'Coach' });
  await coach.getByRole('button', { name: 'Continue' }).press('Enter');
  for (const explanation of [
    /heartbeat every 1\.2 seconds/,
    /breaks the owner's reservation/,
    /starts only after/,
  ]) {
    await coach.getByText(explanation).waitFor();
    await clockAt(page, 'paused').waitFor();
    await coach.getByRole('button', { name: 'Continue' }).press('Enter');
    await clockAt(page, 1).waitFor();
  }
  expect(pageProblems(page)).toEqual([]);
});
