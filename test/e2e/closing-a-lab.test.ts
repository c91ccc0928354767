import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#kernel';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  closeBriefing,
  findInMenu,
  joinClass,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import { solutionOf } from '../support/class/solution.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const expectClean = async (page: Page, screen: string, part?: string) =>
  expect(await findScreenProblems(page, screen, part)).toEqual([]);

it('closing lets a waiting run finish, and the dashboard then separates grades from practice', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, ['02-two-of-everything']);
  await course.setState(0, 'current');
  const [labId = ''] = course.activities;
  const start = async (name: string, count: number) => {
    const { token } = await (await CourseTrainee.join(server.url, course.record.pin, name)).enter(labId);
    const client = await DeskClient.open(server.url, token);
    onTestFinished(() => client.close());
    const { entries } = solutionOf(client.desk.session.level, client.desk.session.seed);
    const cables = entries.filter(({ command }) => command.type === 'connectCable');
    const played = cables.slice(0, count);
    client.play({ entries: played, endMs: (played.at(-1)?.at ?? 0) + 1000 });
    await expect.poll(() => client.isFullyAcknowledged()).toBe(true);
    return () => client.play({ entries: cables.slice(count), endMs: DAY_MS });
  };
  const [finishEva, finishFinn] = [await start('Eva', Number.POSITIVE_INFINITY), await start('Finn', 1)];
  const instructor = await signInAsInstructor(browser, server);
  await instructor.goto(`${server.url}/#/trainer/${course.record.id}/teach`);
  await tabAndPress(button(instructor, /^Close: Lab 1/));
  await instructor.getByRole('rowheader', { name: /^Eva.*Only waiting is left/ }).waitFor();
  await expectClean(instructor, 'closing with waiting runs', 'dialog');
  await tabAndPress(button(instructor, 'Let waiting runs finish'));
  await expect.poll(async () => (await course.gradebook()).activities[0]?.state).toBe('closed');
  expect(await api.request('GET', `trainer/classes/${labId}/orders`)).toMatchObject({
    orders: [{ to: [expect.any(String)], say: expect.stringContaining('Skip ahead') }],
  });
  finishEva();
  finishFinn();
  await instructor.goto(`${server.url}/#/trainer/${labId}`);
  await instructor.getByText('This lab was closed on').waitFor();
  await instructor.getByRole('row', { name: /Eva completed 100 points/ }).waitFor();
  await instructor
    .getByRole('row', { name: /Finn not finished Later practice, not graded: completed.* 0 points/ })
    .waitFor();
  await expectClean(instructor, 'closed lab');

  await instructor.goto(`${server.url}/#/trainer/${course.record.id}/people`);
  await tabAndPress(await findInMenu(instructor, 'Finn', 'Erase personal data'));
  await tabAndPress(button(instructor, 'Erase permanently'));
  await button(instructor, 'More: Finn').waitFor({ state: 'detached' });
  expect(await api.request('GET', `trainer/classes/${course.record.id}/trainees`)).toMatchObject({
    trainees: [{ name: 'Eva' }],
  });
  expect(pageProblems(instructor)).toEqual([]);
});

it('the debrief of an unfinished run names its first finding once the lab is closed', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, ['03-one-road-too-few']);
  await course.setState(0, 'current');
  const page = await joinClass(await newPage(browser), server, course.record.pin, 'Dee');
  await button(page, /^Enter lab/).click();
  await closeBriefing(page);
  await page.getByText('Its debrief is available when it ends').waitFor({ state: 'attached' });
  await course.setState(0, 'closed');
  await page.goto(`${server.url}/#/class/${course.record.pin}`);
  await button(page, /^Review: /).click();
  await closeBriefing(page);
  await chooseFrom(page, 'game', 'Interim debrief');
  await page
    .locator('.lead-card')
    .getByText(/“Public” network carries no heartbeats/)
    .waitFor();
  await expectClean(page, 'unfinished run of a closed lab');
});
