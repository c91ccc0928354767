import { basename, join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { signInAsInstructor } from '../support/class/pages.ts';
import { writeEightNodeLevel } from '../support/eight-node-level.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();
const customId = basename(writeEightNodeLevel(join(fixture.folder, 'levels')));

async function countPrintedPages(page: Page, format: 'A4' | 'Letter'): Promise<number> {
  return (await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
}

it('prints the handouts and instructor notes of a course', async () => {
  const { server, browser } = fixture;
  const instructor = new InstructorClient(server.url);
  await instructor.signIn(server.password);
  const course = await CourseClient.create(instructor, [
    { lab: '01-first-cluster', breakBefore: 15, start: '10:45', minutes: 55 },
    '28-the-red-light',
    customId,
  ]);
  const page = await signInAsInstructor(browser, server);
  await page.goto(`${server.url}/#/trainer/${course.record.id}/handout`);
  await page.getByText('Lab 3 of 3').waitFor();
  const titles = page.getByRole('heading', { level: 2 });
  expect((await titles.allTextContents()).slice(0, 3)).toEqual([
    'Timetable',
    'Build your first cluster',
    'A node is down after a restart',
  ]);
  expect(await titles.last().getAttribute('lang')).toBe('de');
  await page.getByRole('row', { name: '10:30–10:45 Break 15 min' }).waitFor();
  await page
    .getByRole('definition')
    .getByText(/55 min/)
    .waitFor();
  await page.getByRole('img', { name: /NODE8 NIC1 – LAN-SW1 9/ }).waitFor();
  expect(await page.getByText('w32tm /resync').count()).toBe(0);
  // After the timetable, each handout fits on both sides of one sheet.
  expect([await countPrintedPages(page, 'A4'), await countPrintedPages(page, 'Letter')]).toEqual([7, 7]);
  expect(await findScreenProblems(page, 'handouts')).toEqual([]);

  await page.evaluate("window.print = () => document.body.setAttribute('data-printed', '')");
  await page.getByRole('button', { name: 'Print' }).press('Enter');
  await page.locator('body[data-printed]').waitFor();
  await page.getByRole('link', { name: 'Show instructor notes' }).press('Enter');
  await page.getByText('w32tm /resync').waitFor();
  // Only the level's source files contain this faulty run.
  await page
    .getByText(/you dismounted Mailbox Store \(EVS1\)/)
    .first()
    .waitFor();
  await page.getByText('The trainee’s debrief says:').first().waitFor();
  await page.getByText('Simulating the common mistakes').waitFor({ state: 'detached' });
  expect(await findScreenProblems(page, 'instructor notes')).toEqual([]);
  await page.getByRole('link', { name: 'Back to course' }).press('Enter');
  await page.waitForURL(/\/course$/);

  await page.goto(`${server.url}/#/trainer/${course.activities[1]}/handout`);
  await page.getByRole('link', { name: 'Back to class' }).waitFor();
  expect(await titles.allTextContents()).toEqual(['A node is down after a restart']);

  const core = await CourseClient.create(instructor, [
    '55-design-small-office',
    '55-design-small-office.year',
  ]);
  await page.goto(`${server.url}/#/trainer/${core.record.id}/notes`);
  await page.getByRole('listitem').getByText('Both nodes lose power together').first().waitFor();
  await page.getByText('Why buy spares before anything has failed?').waitFor();
  expect(pageProblems(page)).toEqual([]);
});
