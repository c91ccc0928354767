import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, findInMenu, joinClass, openCoursePage, tabAndPress } from '../support/class/pages.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { blockRackScene, expandDebrief } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const TICKET = 'Monitoring says: <b>one storage path</b> is down. #4711';
const fixture = setUpServerAndBrowser();
const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name });

async function openPage(): Promise<Page> {
  const page = await newPage(fixture.browser);
  await blockRackScene(page);
  return page;
}

async function reconnectCable(page: Page): Promise<void> {
  await button(page, 'Connect NODE2 · HBA1').click();
  await page.getByRole('listbox', { name: 'Connect to' }).selectOption('ARRAY1/a1');
  await page.keyboard.press('Enter');
  await button(page, 'Close incident…').waitFor();
}

it('turns a sandbox situation into a graded lab in a course', async () => {
  const { server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, ['00-first-five-minutes']);
  const page = await openPage();
  await page.goto(`${server.url}/#/sandbox/active-passive`);
  await page.getByLabel('Target', { exact: true }).selectOption({ label: 'NODE2' });
  await page.getByLabel('Fault', { exact: true }).selectOption({ label: 'Unplugged cable: NODE2 · HBA1' });
  await button(page, 'Inject fault').click();
  await button(page, 'Save as lab').press('Enter');
  await tabAndPress(button(page, 'Create lab'));

  await page.getByRole('textbox', { name: 'Ticket (English)' }).fill(TICKET);
  await tabAndPress(button(page, 'Record repair'));
  await reconnectCable(page);
  await page.getByText('select “Stop recording” to save your recording').first().waitFor();
  await page.getByRole('link', { name: 'Stop recording' }).click();
  await page.locator('.editor-pending:focus').waitFor();
  await tabAndPress(button(page, 'Save repair'));
  await button(page, 'Validate').and(page.locator(':not([aria-disabled])')).press('Enter');
  await page.locator('.own-verdict[data-proved=true]').waitFor();
  expect(await findScreenProblems(page, 'lab steps')).toEqual([]);

  await page.reload();
  await button(page, 'Add to course…').and(page.locator(':not([aria-disabled])')).press('Enter');
  await page.getByLabel('Password').fill(server.password);
  await page.keyboard.press('Enter');
  await page.getByRole('radio', { name: `Clustering (${course.record.pin})` }).press('Enter');
  await page.getByRole('link', { name: 'Open course' }).click();
  await (await findInMenu(page, 'Lab 2', 'Start for everyone')).click();
  await page.getByText('Open, current activity').waitFor();
  await openCoursePage(page, 'Grades');

  const anna = await joinClass(await openPage(), server, course.record.pin, 'Anna');
  await button(anna, /^Enter lab: Lab 2/).click();
  await anna.getByText(TICKET).first().waitFor();
  await closeBriefing(anna);
  await reconnectCable(anna);
  await button(anna, 'Close incident…').click();
  await anna.getByLabel('Faulty component').selectOption('NODE2');
  await anna.getByLabel('Root cause').selectOption('cableUnplugged');
  await button(anna, 'Submit report').click();
  // Gold is worth 70 points, and the diagnosis the other 30.
  await button(page, /^100%:/).waitFor();
  await page.getByText('No mistakes or wrong answers have been found.').waitFor();
  // Anna's browser does not have the level, so it cannot store a practice run.
  await anna.getByRole('link', { name: 'View debrief' }).first().click();
  await anna.getByRole('slider', { name: 'Timeline' }).click();
  await button(anna, 'Export run').waitFor();
  expect(await button(anna, 'Practice from selected time').count()).toBe(0);
  // The blocked rack scene is reported as a failed download.
  expect(
    [page, anna].flatMap(pageProblems).filter((problem) => !/ERR_FAILED|\/scene-/.test(problem)),
  ).toEqual([]);
});

it('turns a configuration mistake on a current cluster into a lab', async () => {
  const page = await openPage();
  const enter = async (line: string) => {
    await new DesktopDriver(page).openScreen('NODE1');
    await page.getByLabel(/^Command line on NODE1/).fill(line);
    await page.keyboard.press('Enter');
  };
  await page.goto(`${fixture.server.url}/#/course/library`);
  await button(page, 'Create level').click();
  expect(await findScreenProblems(page, 'create level')).toEqual([]);
  await page.getByRole('link', { name: 'Open sandbox' }).click();
  await page.locator('a[href$="sandbox/file-server"]').first().click();
  await enter('Suspend-ClusterNode NODE2; (Get-Cluster).SameSubnetThreshold = 100');
  await button(page, 'Save as lab').click();
  await page.getByRole('dialog').getByText('NODE2 was paused').waitFor();
  expect(await findScreenProblems(page, 'save as lab')).toEqual([]);
  await button(page, 'Create lab').click();

  expect(await page.getByRole('textbox', { name: 'Ticket (English)' }).inputValue()).toMatch(/^No users/);
  const repair = 'Resume-ClusterNode NODE2; (Get-Cluster).SameSubnetThreshold = 20';
  await button(page, 'Record repair').click();
  await enter(repair);
  await button(page, 'Close incident…').waitFor();
  // This author has seen only the lab's steps.
  expect(await page.locator('body').innerText()).not.toMatch(/editor/i);
  await page.getByRole('link', { name: 'Stop recording' }).click();
  await button(page, 'Save repair').click();
  await button(page, 'Validate').and(page.locator(':not([aria-disabled])')).click();
  await page.locator('.own-verdict[data-proved=true]').waitFor();

  await button(page, 'Preview').click();
  await button(page, 'Enter the rack room').click();
  await enter(repair);
  await button(page, 'Close incident…').click();
  await page.getByLabel('Faulty component').selectOption('NODE2');
  await page.getByLabel('Root cause').selectOption('nodePaused');
  await button(page, 'Submit report').click();
  await page.getByRole('link', { name: 'View debrief' }).first().click();
  await expandDebrief(page);
  await page.getByText(/^Windows PowerShell: The heartbeat threshold/).waitFor();
  expect(await page.locator('main').innerText()).not.toMatch(/Exchange|mailbox/);
});

it('leads with the cause of the outage, and gives each cause its own repair', async () => {
  const page = await openPage();
  const enter = async (...lines: readonly string[]) => {
    await new DesktopDriver(page).openScreen('NODE1');
    for (const line of lines) {
      await page.getByLabel(/^Command line on NODE1/).fill(line);
      await page.keyboard.press('Enter');
    }
  };
  await page.goto(`${fixture.server.url}/#/sandbox/file-server`);
  await enter('Suspend-ClusterNode NODE2; Stop-ClusterGroup FS1');
  await button(page, 'Save as lab').click();
  await page.getByRole('heading', { name: /^Additional problems/ }).waitFor();
  await button(page, 'Create lab').click();
  const repair = ['Resume-ClusterNode NODE2', 'Start-ClusterGroup FS1'];
  await button(page, 'Record repair').click();
  await enter(...repair);
  await button(page, 'Close incident…').waitFor();
  await page.getByRole('link', { name: 'Stop recording' }).click();
  await button(page, 'Save repair').click();
  await button(page, 'Validate').and(page.locator(':not([aria-disabled])')).click();
  await page.locator('.own-verdict[data-proved=true]').waitFor();

  await button(page, 'Preview').click();
  await button(page, 'Enter the rack room').click();
  await enter(...repair);
  await button(page, 'Close incident…').click();
  await page.getByLabel('Faulty component').selectOption('FS1');
  await page.getByLabel('Root cause').selectOption('takenOffline');
  await button(page, 'Submit report').click();
  await page.getByRole('link', { name: 'View debrief' }).first().click();
  await expandDebrief(page);
  await page.locator('.timeline-phase[data-kind=manual]').waitFor({ state: 'attached' });
  const text = await page.locator('main').innerText();
  expect(text).toMatch(/Resolved: Node paused \(NODE2\) · .*Resolved: /);
  expect(text).not.toContain('Automatic recovery');
  const fixes = page.locator('.case-card', { hasText: 'The right fix' }).getByRole('listitem');
  expect(await fixes.allInnerTexts()).toEqual([
    expect.stringContaining('FS1'),
    expect.stringContaining('NODE2'),
  ]);
});
