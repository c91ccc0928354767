import { expect, it } from 'vitest';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, joinClass, signInAsInstructor } from '../support/class/pages.ts';
import { setSeed } from '../support/class/set-seed.ts';
import { startVariant } from '../support/level-variants.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const LEVEL = '63-dead-storage-path';
const FAILED_PART = 'ARRAY1/controllerA';
const fixture = setUpServerAndBrowser();

it('a team whose technician repeats a rejected action needs attention until it makes progress', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [{ lab: LEVEL, teams: 2 }]);
  const { id, pin } = course.record;
  const [labId = ''] = course.activities;
  const team = [await newPage(browser), await newPage(browser)] as const;
  for (const [index, page] of team.entries()) {
    await joinClass(page, server, pin, `Trainee ${index + 1}`);
    await page.locator('.course-code').waitFor();
    // The page must not follow the instructor before the seed is fixed.
    await page.goto('about:blank');
  }
  await course.setState(0, 'current');
  await setSeed(fixture.folder, labId, startVariant(LEVEL, 'controller').seed);
  for (const page of team) {
    await page.goto(`${server.url}/#/class/${pin}`);
    await page.getByRole('button', { name: /: Lab 1/ }).click();
  }
  for (const page of team) await closeBriefing(page);
  const instructor = await signInAsInstructor(browser, server);
  const teach = `${server.url}/#/trainer/${id}/teach`;
  await instructor.goto(teach);
  await instructor.getByText('Nobody needs attention').waitFor();

  // The technician's own browser rejects this, because the server is running. It never reaches the log.
  const technician = createKeyboardDriver(team[1]);
  const reason = instructor.getByText(/\(\d+ times without progress\)/);
  for (let times = 0; times < 4; times += 1) await technician.removePart('NODE2/hba1');
  await reason.waitFor();
  await instructor.getByRole('link', { name: 'Team 1', exact: true }).waitFor();
  expect(await findScreenProblems(instructor, 'needs attention', '.course-live')).toEqual([]);
  await instructor.goto(`${server.url}/#/trainer/${labId}`);
  await instructor.getByRole('cell', { name: /^repeating an action.*times without progress/ }).waitFor();
  expect(await findScreenProblems(instructor, 'repeating desk')).toEqual([]);

  await instructor.goto(teach);
  await reason.waitFor();
  await technician.removePart(FAILED_PART);
  await technician.installPart(FAILED_PART, {});
  await instructor.getByText('Nobody needs attention').waitFor();
  expect([instructor, ...team].flatMap(pageProblems)).toEqual([]);
});
