import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { listReferenceDesigns } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems, VIEWPORTS } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  openStandaloneForm,
  readDisplayedPin,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import {
  getFaultyDesign,
  getGoldDesign,
  loadDesign,
  SMALL_CHALLENGE,
  SUBMIT_DESIGN,
  TEST_DESIGN,
} from '../support/designs/challenge-runs.ts';
import { openEditor } from '../support/screens/editor-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const fixture = setUpServerAndBrowser();

const waitForPlot = (page: Page) =>
  page.getByRole('img', { name: /Designs that meet both: 2 of 4/ }).waitFor();

it('an instructor sees the designs of a class on one plot', async () => {
  const { server, browser } = fixture;
  const page = await signInAsInstructor(browser, server);
  await openStandaloneForm(page, 'class');
  await page.getByLabel('Level').selectOption(SMALL_CHALLENGE);
  await page.getByRole('button', { name: 'Create class' }).click();
  await page.getByText('No design has been tested yet.').waitFor();
  expect(await page.getByRole('button', { name: /Inject fault|Lesson plan|Pause/ }).count()).toBe(0);
  const pin = await readDisplayedPin(page);
  const [first, second] = listReferenceDesigns(getBuiltInLevel(SMALL_CHALLENGE)).map(({ design }) => design);
  for (const [name, design, last] of [
    ['Anna', first, SUBMIT_DESIGN],
    ['Ben', second, TEST_DESIGN],
    ['Cleo', getFaultyDesign('bronze'), SUBMIT_DESIGN],
    ['Dana', getFaultyDesign('none'), SUBMIT_DESIGN],
  ] as const) {
    const client = await DeskClient.join(new InstructorClient(server.url), server.url, pin, name);
    onTestFinished(() => client.close());
    for (const command of [loadDesign(design ?? expect.fail()), last]) client.desk.session.submit(command);
    client.desk.view = { kind: 'room' };
    client.play({ entries: [], endMs: 0 });
  }
  await waitForPlot(page);
  await page.getByRole('row', { name: /Dana finished without a medal \$/ }).waitFor();
  await page.getByRole('row', { name: /Ben .*Gold.*Best tested design, not submitted/ }).waitFor();
  expect(await findScreenProblems(page, 'challenge-dashboard')).toEqual([]);

  await tabAndPress(page.getByRole('link', { name: 'Projector view' }));
  await page.getByText('Designs submitted').waitFor();
  await waitForPlot(page);
  expect(await page.getByRole('main').innerHTML()).not.toMatch(/Anna|Ben|Cleo|Dana/);
  await page.setViewportSize(VIEWPORTS.small);
  const panel = await page.locator('.projector-challenge').boundingBox();
  expect(panel && panel.y + panel.height).toBeLessThanOrEqual(VIEWPORTS.small.height);
  expect(await findScreenProblems(page, 'challenge-projector')).toEqual([]);

  await page.goBack();
  await page.getByRole('link', { name: 'Watch Ben' }).click();
  await page.getByText('Open screen: Design challenge').waitFor();
  await page.goBack();
  await page
    .getByRole('row', { name: /Ben/ })
    .getByRole('button', { name: /attempt/ })
    .click();
  await page.getByRole('link', { name: 'Open debrief Attempt 1' }).click();
  await page.getByText('Design 1 is the best tested design. It earns gold (100 points)').waitFor();
  expect(await findScreenProblems(page, 'challenge-unsubmitted')).toEqual([]);
  await page.getByRole('link', { name: 'Close debrief for Ben (attempt 1)' }).click();
  await tabAndPress(page.getByRole('link', { name: 'Class debrief' }));
  await page.getByLabel('Sort by result').check();
  await waitForPlot(page);
  expect(await page.locator('.class-list strong').allTextContents()).toEqual(['Anna', 'Cleo', 'Ben', 'Dana']);
  expect(await findScreenProblems(page, 'challenge-class-debrief')).toEqual([]);
  await page.getByLabel('Show names').uncheck();
  expect(await page.getByRole('main').innerHTML()).not.toMatch(/Anna|Ben|Cleo|Dana/);
  expect(pageProblems(page)).toEqual([]);
});

it('a trainee who practices after a challenge has closed is not promised its points', async () => {
  const { server, browser } = fixture;
  const instructor = new InstructorClient(server.url);
  await instructor.signIn(server.password);
  const course = await CourseClient.create(instructor, [SMALL_CHALLENGE]);
  await course.setState(0, 'open');
  const anna = await CourseTrainee.join(server.url, course.record.pin, 'Anna');
  const { token } = await anna.enter(course.activities[0]);
  const client = await DeskClient.open(server.url, token);
  onTestFinished(() => client.close());
  for (const design of [getFaultyDesign('bronze'), getGoldDesign()]) {
    for (const command of [loadDesign(design), TEST_DESIGN]) client.desk.session.submit(command);
    client.play({ entries: [], endMs: 0 });
    await expect.poll(() => client.isFullyAcknowledged()).toBe(true);
    await course.setState(0, 'closed');
  }
  client.close();
  const page = await newPage(browser);
  await page.goto(`${server.url}/#/class/${course.record.pin}?seat=${anna.token}`);
  await page.locator('.course-result', { hasText: '70%' }).waitFor();
  await page.getByRole('button', { name: /: Lab 1/ }).click();
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: /debrief/i }).click();
  await page.getByText('Design 2 is the best tested design.').waitFor();
  await page.getByText('This lab is closed.').waitFor();
  const text = await page.getByRole('main').textContent();
  expect(text).not.toContain('100 points');
  expect(text).toContain('Your course overview shows the grade that counts.');
  expect(pageProblems(page)).toEqual([]);
});

it('the editor keeps a copy of a challenge valid, and offers no other condition', async () => {
  const page = await sharedGamePage('#/course/library');
  await openEditor(page, SMALL_CHALLENGE);
  await page.getByText('This level is a design challenge.').waitFor();
  await page.getByRole('textbox', { name: 'Title (English)' }).first().fill('Design for a clinic');
  await page.getByRole('heading', { name: /Design for a clinic/ }).waitFor();
  await page.getByRole('button', { name: 'Preview' }).waitFor();
  expect(await page.locator('select:has(option[value=designSubmitted]) option').count()).toBe(1);
  expect(await findScreenProblems(page, 'challenge-editor')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});
