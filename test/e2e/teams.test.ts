import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { getDeskProgress, type LogEntry, withCompletedAttempt } from '#classroom';
import { createSession, instantiateLevel } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { clearPageProblems, newPage, pageProblems, VIEWPORTS } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  closeBriefing,
  findInMenu,
  joinClass,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import { setSeed } from '../support/class/set-seed.ts';
import { play } from '../support/class/solution.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { button, skipUntil } from '../support/play/ui-steps.ts';
import { expandDebrief } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { LONG_TIMEOUTS } from '../support/timeouts.ts';

const level = getBuiltInLevel('63-dead-storage-path');
const PART = 'ARRAY1/controllerA';
const MARKUP = '<img src=x> is amber';
const fixture = setUpServerAndBrowser();

const expectClean = async (page: Page, screen: string, part?: string) =>
  expect(await findScreenProblems(page, screen, part)).toEqual([]);
const waitForRoles = (page: Page, roles: string) =>
  page
    .locator('.team-members [data-own=true]')
    .getByText(roles, { exact: true })
    .waitFor({ state: 'attached' });
const listParts = (page: Page) =>
  Promise.all(['.kvm-panel', '.room-racks', '.side-pager'].map((part) => page.locator(part).count()));

/** Replaces the server's random seed with one on which a controller has failed. */
async function fixSeed(labId: string): Promise<number> {
  let seed = 1;
  while (!instantiateLevel(level, seed).drawn?.includes('controller')) seed += 1;
  await setSeed(fixture.folder, labId, seed);
  return seed;
}

async function startInTeams() {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [level.id]);
  const { id, pin } = course.record;
  const [labId = ''] = course.activities;
  const enroll = async (name: string) => {
    const page = await joinClass(await newPage(browser), server, pin, name);
    await page.locator('.course-code').waitFor();
    // The page must not follow the instructor before the seed is fixed.
    await page.goto('about:blank');
    return page;
  };
  const [cy, ben, anna] = [await enroll('Cy'), await enroll('<b>Ben</b>'), await enroll('Anna')];
  const team = [anna, ben, cy] as const;
  const instructor = await signInAsInstructor(browser, server);
  await instructor.goto(`${server.url}/#/trainer/${id}/teach`);
  await tabAndPress(await findInMenu(instructor, 'Lab 1', 'Start in teams'));
  await instructor.getByLabel(/^Grade this lab/).check();
  await expectClean(instructor, 'start in teams', 'dialog');
  await tabAndPress(button(instructor, 'Start in teams'));
  await instructor.getByText('Cy (Operator), <b>Ben</b> (Technician), Anna (Incident lead)').waitFor();
  await instructor.close();
  const seed = await fixSeed(labId);
  await Promise.all(team.map((page) => page.goto(`${server.url}/#/class/${pin}`)));
  await Promise.all(team.map((page) => page.getByRole('button', { name: /: Lab 1/ }).click()));
  await Promise.all([
    waitForRoles(cy, 'Operator'),
    waitForRoles(ben, 'Technician'),
    waitForRoles(anna, 'Incident lead'),
  ]);
  await expectClean(cy, 'role briefing', 'dialog');
  await tabAndPress(button(cy, 'Become incident lead'));
  await ben.getByText('you can swap roles with Cy').waitFor();
  for (const [index, page] of team.entries())
    await waitForRoles(page, ['Operator', 'Technician', 'Incident lead'][index] ?? '');
  for (const page of team.slice(0, 2)) await closeBriefing(page);
  await team[0].getByText('Waiting for: Cy').waitFor();
  await closeBriefing(team[2]);
  await team[0].getByText('Waiting for:').waitFor({ state: 'detached' });
  return { api, course, labId, seed, team };
}

/** Moves Anna out of the running team, and gives her place to a latecomer. */
async function replaceDropout(instructor: Page, { record }: CourseClient): Promise<void> {
  const { browser, server } = fixture;
  const dee = await joinClass(await newPage(browser), server, record.pin, 'Dee');
  await instructor.goto(`${server.url}/#/trainer/${record.id}/teach`);
  await instructor.getByText('No team').waitFor();
  await expectClean(instructor, 'latecomer', '.course-live');
  const dialog = instructor.getByRole('dialog');
  await tabAndPress(button(instructor, 'Move a member'));
  await dialog.getByLabel('Trainee').selectOption({ label: 'Anna (Team 1)' });
  await dialog.getByText('Anna keeps 70 points').waitFor();
  await expectClean(instructor, 'move a member', 'dialog');
  await dialog.getByRole('button', { name: 'Move', exact: true }).click();
  await instructor.getByText('Alone in a team').waitFor();
  await button(instructor, 'Place in team Dee').click();
  await dialog.getByText('Dee joins Team 1 (role: Operator)').waitFor();
  await dialog.getByRole('button', { name: 'Place in team' }).click();
  await waitForRoles(dee, 'Operator');
  await dee.close();
}

async function removeAndRestoreTeam(instructor: Page, member: Page, labId: string): Promise<void> {
  await instructor.goto(`${fixture.server.url}/#/trainer/${labId}`);
  const dialog = instructor.getByRole('dialog');
  await button(instructor, 'Remove Team 1').click();
  await dialog.getByText('Cy: 70 points').waitFor();
  await expectClean(instructor, 'remove a team', 'dialog');
  await dialog.getByRole('button', { name: 'Remove', exact: true }).click();
  await button(instructor, 'Change history').click();
  const restore = dialog.getByRole('button', { name: /^Restore/ });
  await restore.waitFor();
  await expectClean(instructor, 'removed team', 'dialog');
  await member.getByRole('heading', { name: /has removed your work/ }).waitFor();
  await restore.click();
  const question = instructor.getByRole('dialog', { name: /^Restore/ });
  await question.getByText('Cy (70 points)').waitFor();
  await question.getByRole('button', { name: 'Restore' }).click();
  await member.getByRole('heading', { name: /is available again/ }).waitFor();
}

it('a team resolves an incident although the server, the operator and the incident lead drop out', {
  timeout: LONG_TIMEOUTS.playthrough,
}, async () => {
  const { api, course, labId, seed, team } = await startInTeams();
  const [anna, ben, cy] = team;
  const lab = cy.url();
  expect(await Promise.all(team.map(listParts))).toEqual([
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ]);
  await ben.getByLabel('Message to your team').fill(MARKUP);
  await ben.keyboard.press('Enter');
  await cy.getByRole('log').getByText(`<b>Ben</b>: ${MARKUP}`).waitFor();
  await expectClean(cy, 'incident lead');
  await chooseFrom(cy, 'help', /^Hint 1/);
  await anna.locator('.hint').getByText('Hint 1 of 3').waitFor();
  expect(team.flatMap(pageProblems)).toEqual([]);

  const technician = createKeyboardDriver(ben);
  await fixture.server.kill();
  for (const page of team) await page.locator('.team-offline').getByText('You are offline').waitFor();
  expect(await cy.locator('.team-clock').textContent()).toBe('');
  await technician.removePart(PART);
  await ben.getByText('your team cannot receive this action').first().waitFor();
  await fixture.server.start();
  await ben.locator('.team-offline').waitFor({ state: 'detached' });
  await technician.removePart(PART);
  const [{ id: deskId } = expect.fail()] = await api.desks(labId);
  const readLog = () =>
    api.request<{ entries: LogEntry[]; state: { now: number } }>('GET', `trainer/seats/${deskId}/log`);
  await expect.poll(async () => (await readLog()).entries, { timeout: 60_000 }).toHaveLength(1);

  await Promise.all([anna.close(), cy.goto('about:blank')]);
  await ben.getByText('The operator is not responding').waitFor();
  await waitForRoles(ben, 'Operator, Technician, Incident lead');
  for (const page of [ben, cy]) clearPageProblems(page);
  await cy.setViewportSize(VIEWPORTS.phone);
  await cy.goto(lab);
  await waitForRoles(ben, 'Operator, Technician');
  await technician.installPart(PART, {});
  await skipUntil(technician, ben.locator('.wrap-up'));
  for (const name of ['Close incident…', 'Close without a diagnosis']) await button(cy, name).click();
  await cy.getByRole('link', { name: 'View debrief' }).click();
  await cy.getByRole('heading', { name: 'Actions by team member' }).waitFor();
  const columns = await cy.locator('.team-contributions > div').all();
  expect(await Promise.all(columns.map((column) => column.locator('li').count()))).toEqual([0, 2, 1]);
  await expectClean(cy, 'team debrief');
  await expandDebrief(cy);
  expect(await cy.getByText('Share your result').count()).toBe(0);

  const { entries, state } = await readLog();
  const solo = play(createSession({ level, seed }), { entries, endMs: state.now });
  expect(await api.desks(labId)).toMatchObject([{ doubt: null, hints: 1, row: getDeskProgress(solo) }]);
  expect((await course.gradebook()).rows.map(({ total }) => total)).toEqual([70, 70, 70]);
  await ben.getByRole('link', { name: 'View debrief' }).click();
  for (const name of ['Start next attempt', 'Restart']) await button(ben, name).click();
  await closeBriefing(cy);
  expect((await api.desks(labId)).map(withCompletedAttempt)).toMatchObject([
    { attempt: 1, row: { outcome: 'won' } },
  ]);
  const instructor = await signInAsInstructor(fixture.browser, fixture.server);
  expect([ben, cy].flatMap(pageProblems)).toEqual([]);
  await replaceDropout(instructor, course);
  await instructor.goto(`${fixture.server.url}/#/trainer/${course.record.id}/grades`);
  // The latecomer has no grade, so closing the lab must be confirmed.
  for (const name of ['Finish graded labs', 'Close and grade']) await button(instructor, name).click();
  await button(instructor, 'Finish graded labs').waitFor({ state: 'detached' });
  expect(pageProblems(cy)).toEqual([]);
  await removeAndRestoreTeam(instructor, cy, labId);
});
