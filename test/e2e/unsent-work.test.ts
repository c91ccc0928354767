import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { PlannedActivity } from '#classroom';
import { newPage } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, downloadWith, joinClass } from '../support/class/pages.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { turnOffRackRoom, waitForPendingWrites } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();
const LAB = '70-patch-with-a-drain';
const TEAM_API = '**/class/team/**';

/** Leaves the browser as it would be on another computer after the trainee has joined again. */
const FORGET_WORK = `new Promise((done) => {
  sessionStorage.clear();
  const open = indexedDB.open('cluster-room');
  open.onsuccess = () => {
    const change = open.result.transaction('kept', 'readwrite');
    change.objectStore('kept').openCursor().onsuccess = ({ target: { result: cursor } }) => {
      if (cursor?.key.startsWith('seat:')) cursor.update({ ...cursor.value, run: null });
      else cursor?.delete();
      cursor?.continue();
    };
    change.oncomplete = () => { open.result.close(); done(); };
  };
})`;

/** Opens a lab for trainees, who get their roles in the order of their names. */
async function startLab(activity: PlannedActivity, names: readonly string[]): Promise<readonly Page[]> {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [activity]);
  const pages: Page[] = [];
  for (const name of names) {
    const page = await newPage(browser);
    await turnOffRackRoom(page);
    pages.push(await joinClass(page, server, course.record.pin, name));
    await page.locator('.course-code').waitFor();
  }
  await course.setState(0, 'current');
  for (const page of pages) await closeBriefing(page);
  return pages;
}

async function say(page: Page, text: string): Promise<void> {
  await page.getByLabel('Message to your team').fill(text);
  await page.keyboard.press('Enter');
}

const readMessages = async (page: Page) =>
  (await page.locator('.team-messages p').allTextContents()).map((text) => text.trim());

async function reopen(page: Page): Promise<void> {
  await waitForPendingWrites(page);
  const address = page.url();
  await page.goto('about:blank');
  await page.unroute(TEAM_API);
  await page.goto(address);
}

it('a team message and a hint survive a reload while offline, and arrive exactly once', async () => {
  const [anna = expect.fail(), ben = expect.fail()] = await startLab({ lab: LAB, teams: 2 }, ['Anna', 'Ben']);
  await anna.getByText('Progress synced').waitFor();
  // The server stores the first message, but its answer is lost. The host's WebSocket stays open.
  await anna.route(TEAM_API, async (route) => {
    if (route.request().postData()?.includes('"first"')) await route.fetch();
    await route.abort();
  });
  await anna.locator('.team-offline').waitFor();
  expect(await anna.locator('.class-line').textContent()).toContain('You are offline');
  await say(anna, 'first');
  await say(anna, 'second');
  await chooseFrom(anna, 'help', /^Hint 1/);
  expect(await readMessages(anna)).toEqual(['Anna: first (not sent yet)', 'Anna: second (not sent yet)']);
  expect(await findScreenProblems(anna, 'unsent team messages', '.team-panel')).toEqual([]);

  await reopen(anna);
  await ben
    .locator('.hint')
    .getByText(/^Hint 1 of/)
    .waitFor();
  await anna.getByText('Progress synced').waitFor();
  await reopen(anna);
  await anna.getByText('Progress synced').waitFor();
  for (const page of [anna, ben]) expect(await readMessages(page)).toEqual(['Anna: first', 'Anna: second']);

  await say(ben, 'x'.repeat(501));
  await ben.getByText('Use at most 500 characters').waitFor();
  await ben.route('**/class/team/events', (route) => route.fulfill({ status: 409, json: { code: 'moved' } }));
  await say(ben, 'refused');
  await ben.locator('.class-line').getByText('A message was not delivered').waitFor();
  expect(await findScreenProblems(ben, 'rejected team message', '.team-panel')).toEqual([]);
  await ben.getByRole('button', { name: 'Discard' }).press('Enter');
  await ben.getByText('Progress synced').waitFor();
});

it.each([
  ['class', { lab: LAB }, ['Cy']],
  ['team', { lab: LAB, teams: 2 }, ['Dee', 'Eli']],
] as const)(
  'a script in a %s lab survives closing the tab, is exported, and comes from the server on another computer',
  async (mode, activity, names) => {
    const [page = expect.fail()] = await startLab(activity, names);
    const edit = async (before = '') => {
      await new DesktopDriver(page).openScreen('NODE1');
      const input = page.getByLabel(/^Command line on NODE1/);
      await input.fill(`${before}notepad C:\\drain.ps1`);
      await input.press('Enter');
      return page.getByLabel(/^Notepad/);
    };
    const uploaded = page.waitForResponse(
      (response) =>
        response.ok() && response.request().postData()?.includes('"lines":["Get-ClusterNode"') === true,
    );
    // Without a command, whether a team's briefing returns would depend on how far its clock has run.
    await (await edit(mode === 'team' ? '(Get-ClusterNode NODE2).NodeWeight = 0; ' : '')).fill(
      'Get-ClusterNode',
    );
    await page.keyboard.press('Control+s');
    await page.getByText('Progress synced').waitFor();
    // A new tab has no session storage.
    await page.addInitScript('sessionStorage.clear()');
    await reopen(page);
    // A run without a command has not begun.
    if (mode === 'class') await closeBriefing(page);
    expect(await (await edit()).inputValue()).toBe('Get-ClusterNode');

    const lab = page.url();
    await page.goto(`${fixture.server.url}/#/settings`);
    const exported = await downloadWith(page.getByRole('button', { name: 'Export progress' }));
    expect(exported.toString()).toContain('drain.ps1');
    await uploaded;
    await waitForPendingWrites(page);
    await page.evaluate(FORGET_WORK);
    await page.goto('about:blank');
    await page.goto(lab);
    if (mode === 'class') await closeBriefing(page);
    expect(await (await edit()).inputValue()).toBe('Get-ClusterNode');
  },
);
