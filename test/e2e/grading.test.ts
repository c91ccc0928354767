import type { Locator, Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems } from '../support/browser.ts';
import { wrappingUpSession } from '../support/cases.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { Candidate } from '../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  closeBriefing,
  downloadWith,
  findInMenu,
  joinClass,
  openCoursePage,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import { setSeed } from '../support/class/set-seed.ts';
import { chooseFrom, menuButton } from '../support/play/controls.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const CASE = '28-the-red-light';
/** A restart with this seed draws a different cause. With the same cause, the diagnosis would stay forfeited. */
const SEED = 1;
const fixture = setUpServerAndBrowser();

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name });
const expectClean = async (page: Page, screen: string, part?: string) =>
  expect(await findScreenProblems(page, screen, part)).toEqual([]);

/** Creates a trainee's seat in a lab, and replaces the server's random seed. */
async function createSeededSeat(trainee: CourseTrainee, labId = ''): Promise<void> {
  await trainee.enter(labId);
  await setSeed(fixture.folder, labId, SEED);
}

/** Checks that the debrief and solo play are blocked, except while the lab is closed. */
async function expectSealedWhileOpen(anna: Page, course: CourseClient): Promise<void> {
  const lab = anna.url();
  await anna.goto(`${lab}/debrief`);
  await anna.waitForURL(lab);
  await anna.goto(`${fixture.server.url}/#/play/${CASE}`);
  await anna.getByRole('heading', { name: 'Graded attempt in progress' }).waitFor();

  await course.setState(0, 'closed');
  await anna.goto(lab);
  await anna.getByText('The interim debrief in the menu shows the cause').waitFor({ state: 'attached' });
  await course.setState(0, 'open');
  await anna.getByText('Its debrief is available when it ends').waitFor({ state: 'attached' });
  await anna.goto(`${lab}/debrief`);
  await anna.waitForURL(lab);
}

async function overrideGrade(instructor: Page): Promise<void> {
  await tabAndPress(button(instructor, /^Adjust: Anna, Lab 1/));
  await instructor.getByLabel('Override').fill('60');
  await instructor.getByLabel('Reason').fill('Oral check');
  await instructor.keyboard.press('Enter');
  await button(instructor, 'Apply change').click();
  await button(instructor, /^70%/).waitFor();
  await button(instructor, /^Adjust: Anna, Lab 1/).click();
  await instructor.getByRole('dialog').getByText('Grade set to 60 (Oral check)').waitFor();
  await expectClean(instructor, 'grade adjustment', 'dialog');
  await instructor.keyboard.press('Escape');
  const calculation = String(
    await downloadWith(await findInMenu(instructor, 'Gradebook', 'Export calculation as CSV')),
  );
  expect(calculation).toContain(
    '"Counts, set by the instructor",60,3,3,180,0,"no","Grade set to 60","Oral check"',
  );
}

/** Excuses Anna from both labs at once. Her override must still count afterward. */
async function excuseAndRevert(instructor: Page, anna: Page): Promise<void> {
  await openCoursePage(instructor, 'People');
  for (const isExcused of [true, false]) {
    await tabAndPress(await findInMenu(instructor, 'Anna', 'Excuse from activities'));
    for (const name of ['Lab 1', 'Lab 2'])
      await instructor.getByRole('checkbox', { name }).setChecked(isExcused);
    if (isExcused) await expectClean(instructor, 'excuse a trainee', 'dialog');
    for (const name of ['Save', 'Apply change']) await button(instructor, name).click();
    await expect.poll(() => instructor.getByRole('dialog').count()).toBe(0);
    const total = anna.getByText(isExcused ? 'Your total so far' : 'Your total so far is 70%');
    await total.waitFor({ state: isExcused ? 'detached' : 'visible' });
  }
}

/** Voids Anna's grade in the second lab, and restores it from the course's history. */
async function removeAndRestore(instructor: Page, anna: Page): Promise<void> {
  const dialog = instructor.getByRole('dialog');
  await anna.getByRole('button', { name: /: Lab 2/ }).click();
  await anna.getByText('Progress synced').waitFor({ state: 'attached' });
  await openCoursePage(instructor, 'Teach');
  await instructor.getByRole('link', { name: /^Dashboard: Lab 2/ }).click();
  await tabAndPress(button(instructor, 'Remove Anna'));
  await dialog.getByText('Remove all attempts by Anna?').waitFor();
  await dialog.getByLabel(/^Void the grade/).check();
  await expectClean(instructor, 'remove work', 'dialog');
  await tabAndPress(button(dialog, 'Remove'));
  await button(instructor, 'Remove Anna').waitFor({ state: 'detached' });
  await instructor.locator('main:focus').waitFor();
  await anna.getByText('you can start it again from the beginning').waitFor();
  await expectClean(anna, 'removed work');
  await tabAndPress(anna.getByRole('link', { name: 'Return to your course' }));
  await anna.locator('.course-total').waitFor();
  await instructor.getByRole('link', { name: 'Course overview' }).click();
  await openCoursePage(instructor, 'Grades');
  await button(instructor, /^60%:/).waitFor();
  await tabAndPress(button(instructor, 'Change history'));
  await dialog.getByText('Work removed, grade voided: 100 points').waitFor();
  await expectClean(instructor, 'change history', 'dialog');
  await tabAndPress(button(dialog, /^Restore/));
  const question = instructor.getByRole('dialog', { name: /^Restore/ });
  await question.getByText(/counts again for Anna.* \(100 points\)/).waitFor();
  await tabAndPress(button(question, 'Restore'));
  await dialog.getByRole('status').getByText('Restored').waitFor();
  await instructor.keyboard.press('Escape');
  expect(await button(instructor, /^70%/).count()).toBe(1);
}

/** Checks that a kept grade is among an activity's grades, and voids it. */
async function removeAndKeep(instructor: Page, api: InstructorClient, labId: string): Promise<void> {
  const [desk] = await api.desks(labId);
  await api.request('DELETE', `trainer/seats/${desk?.id}`);
  await instructor.getByText('kept from removed work').first().waitFor();
  await openCoursePage(instructor, 'Teach');
  expect(await instructor.getByText('1 of 1 graded').count()).toBe(2);
  await openCoursePage(instructor, 'Grades');
  await tabAndPress(button(instructor, 'Change history'));
  await tabAndPress(button(instructor, /^Void grade/));
  await tabAndPress(
    instructor.getByRole('dialog', { name: /^Void/ }).getByRole('button', { name: 'Void grade' }),
  );
  await instructor.getByText('Kept grade voided: 100 points').waitFor();
  await instructor.getByText('kept from removed work').first().waitFor({ state: 'detached' });
}

/** Erases Anna from the change history, which is already open. */
async function erase(instructor: Page, course: CourseClient): Promise<void> {
  await tabAndPress(button(instructor, 'Erase a trainee'));
  const list = instructor.getByRole('dialog', { name: 'Erase a trainee' });
  await button(list, 'Erase: Anna').waitFor();
  await expectClean(instructor, 'erase a trainee', 'dialog dialog');
  await tabAndPress(button(list, 'Erase: Anna'));
  const question = instructor.getByRole('dialog', { name: 'Permanently erase Anna?' });
  await tabAndPress(button(question, 'Erase permanently'));
  await list.getByText('Anna has been erased.').waitFor();
  await tabAndPress(button(list, 'Close'));
  await instructor.getByText('Trainee erased permanently').waitFor();
  await instructor.getByText('Anna').first().waitFor({ state: 'detached' });
  expect((await course.gradebook()).rows).toEqual([]);
}

/** The lab polls its grading status, so that request can reach the server just after the work is removed. */
function recordLatePolls(trainee: Page): readonly string[] {
  const urls: string[] = [];
  trainee.on('response', (response) => {
    if (response.status() === 404 && response.url().endsWith('/seat/grading')) urls.push(response.url());
  });
  return urls;
}

it('a graded case warns before it costs points, and the instructor adjusts and explains the total', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [
    { lab: CASE, attempts: 2, weight: 3 },
    '00-first-five-minutes',
  ]);
  await course.setState(0, 'open');
  await course.setState(1, 'open');
  const anna = await joinClass(await newPage(browser), server, course.record.pin, 'Anna');
  const code = (await anna.locator('.course-code code').textContent()) ?? '';
  const elsewhere = await CourseTrainee.join(server.url, course.record.pin, 'Anna', code);
  await createSeededSeat(elsewhere, course.activities[0]);
  await tabAndPress(button(anna, /: Lab 1/));
  await closeBriefing(anna);
  const dialog = anna.getByRole('dialog');

  for (const name of [/^Hint 1/, /^Hint 2/, /^Hint 3/]) await chooseFrom(anna, 'help', name);
  await dialog.getByText('you lose the 30 points for the diagnosis').waitFor();
  await expectClean(anna, 'answer hint warning', 'dialog');
  await tabAndPress(button(dialog, 'Show the answer'));
  await menuButton(anna, 'help').press('Enter');
  await anna.getByText('You have seen an answer').waitFor();
  await anna.keyboard.press('Escape');
  await anna.getByText('and none for the diagnosis').waitFor();
  await tabAndPress(button(anna, /Menu/));
  expect(await anna.getByRole('menu').textContent()).not.toMatch(/Interim debrief|Export run/);
  await tabAndPress(anna.getByRole('menuitem', { name: 'Restart level' }));
  await dialog.getByText('You will have 1 graded attempt left.').waitFor();
  await course.setRule('latest');
  await dialog.getByText('Your latest attempt counts').waitFor();
  await course.setRule('best');
  await course.update(0, { settings: { attempts: 2, weight: 3, answerHint: false } });
  await tabAndPress(button(dialog, 'Restart'));
  await closeBriefing(anna);
  await anna.getByText('1 graded attempt left').waitFor();
  for (const name of [/^Hint 1/, /^Hint 2/]) await chooseFrom(anna, 'help', name);
  await menuButton(anna, 'help').press('Enter');
  await anna.getByText('The hint that gives the answer is turned off').waitFor();
  expect(await anna.getByRole('menuitem', { name: /^Hint 3/ }).count()).toBe(0);
  await anna.keyboard.press('Escape');
  await expect
    .poll(async () => (await api.desks(course.activities[0] ?? ''))[0]?.attempts)
    .toMatchObject([{ ending: 'restarted', hasSeenAnswer: true }, { doubt: null }]);
  await expectSealedWhileOpen(anna, course);

  await elsewhere.play(course.activities[1], 1, true);
  await anna.goto(`${server.url}/#/class/${course.record.pin}`);
  const instructor = await signInAsInstructor(browser, server);
  const card = instructor.getByRole('listitem').filter({ hasText: course.record.pin });
  await card.getByRole('link', { name: /^Open: / }).click();
  await openCoursePage(instructor, 'Grades');
  await button(instructor, /^25%/).waitFor();
  await overrideGrade(instructor);

  await tabAndPress(anna.locator('.course-total summary'));
  await anna.getByText('Total: 280 ÷ 4 = 70%').waitFor();
  await expectClean(anna, 'total of a trainee');
  await excuseAndRevert(instructor, anna);
  expect(pageProblems(anna)).toEqual([]);
  const latePolls = recordLatePolls(anna);
  await removeAndRestore(instructor, anna);
  await removeAndKeep(instructor, api, course.activities[1] ?? '');
  expect(pageProblems(anna)).toEqual(latePolls.map(() => expect.stringContaining('status of 404')));
  await erase(instructor, course);
  expect(pageProblems(instructor)).toEqual([]);
});

it('the instructor sees a run’s variants by name, and an open fault dialog follows the class', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const level = getBuiltInLevel('36-fifteen-minutes');
  const { id, pin } = await api.createClass({ levelId: level.id, level: { ...level } });
  const instructor = await signInAsInstructor(browser, server);
  await instructor.goto(`${server.url}/#/trainer/${id}`);
  await button(instructor, 'Inject fault').click();
  const dialog = instructor.getByRole('dialog');
  await dialog.getByText('To reach later runs, schedule the fault.').waitFor();
  await dialog.getByLabel('Fault type').selectOption('hang');
  const ben = await DeskClient.join(api, server.url, pin, 'Ben');
  onTestFinished(() => ben.close());
  await dialog.getByText('the current runs of: Ben').waitFor();
  expect(await dialog.getByLabel('Fault type').inputValue()).toBe('hang');
  await instructor.keyboard.press('Escape');
  await instructor.getByRole('link', { name: 'Watch Ben' }).click();
  const variants = instructor.locator('details', { hasText: 'causes and variants' });
  expect(await variants.textContent()).toMatch(/^[^{]*active node[^{]*$/);
});

it('closing asks before it can lower a grade, and a restored quiz replaces the retake on screen', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const quiz = { quiz: 'Storage', topics: ['70-284.storage'], questions: 2, minutes: 10 };
  const course = await CourseClient.create(api, ['00-first-five-minutes', quiz]);
  for (const index of [0, 1]) await course.setState(index, 'open');
  await course.setRule('latest');
  const page = await joinClass(await newPage(browser), server, course.record.pin, 'Di');
  const code = (await page.locator('.course-code code').textContent()) ?? '';
  const di = await CourseTrainee.join(server.url, course.record.pin, 'Di', code);
  const sit = async () => {
    const { token } = await di.enter(course.activities[1]);
    const candidate = new Candidate(server.url, 'Di').setToken(token);
    await candidate.begin();
    return candidate;
  };
  await sit();
  await api.request('DELETE', `trainer/seats/${(await di.progress()).trainee.cells[1]?.seat}`);
  await (await sit()).act(0, { act: 'finish' });
  await tabAndPress(button(page, /^Review.*Storage/));
  await page.getByText('Your answer review will appear here').waitFor();
  await api.request('POST', `trainer/classes/${course.record.id}/history/2/restore`, {});
  await page.getByText('Task 1 of 2').first().waitFor();

  await di.play(course.activities[0], 1, true);
  const { token } = await di.enter(course.activities[0]);
  const desk = await DeskClient.open(server.url, token, { orders: [], have: 0, restarts: 1 });
  onTestFinished(() => desk.close());
  desk.simulateActivity(1000);
  await expect.poll(async () => (await di.progress()).trainee.cells[0]?.attempt).toBe(2);
  const instructor = await signInAsInstructor(browser, server);
  await instructor.goto(`${server.url}/#/trainer/${course.record.id}/grades`);
  const keptCell = instructor.getByRole('cell').filter({ hasText: 'kept from removed work' });
  await keptCell.waitFor();
  expect(await keptCell.getByRole('link').allTextContents()).toEqual([expect.stringMatching(/^Attempt 1/)]);
  await openCoursePage(instructor, 'Teach');
  await tabAndPress(await findInMenu(instructor, 'Lab 1', 'Close'));
  await instructor
    .getByRole('rowheader', { name: /^Di.*is working on another attempt.*will not be graded.*100 → 0/ })
    .waitFor();
  await expectClean(instructor, 'impact of closing', 'dialog');
  await button(instructor.getByRole('dialog'), 'Close lab').click();
  await openCoursePage(instructor, 'Grades');
  await button(instructor, 'Graded attempt: Latest').click();
  await instructor.getByRole('radio', { name: 'Best' }).check();
  await button(instructor, 'Save').click();
  await instructor.getByRole('rowheader', { name: /^Di.*0 → 100/ }).waitFor();
  expect((await course.gradebook()).course.settings.course?.rule).toBe('latest');
  await button(instructor, 'Regrade course').click();
  await button(instructor, 'Graded attempt: Best').waitFor();
  expect(pageProblems(instructor)).toEqual([]);
});

/** Removes and restores the work of a trainee who has the lab open, and follows the page's directions. */
async function restoreOpenLab(api: InstructorClient, page: Page, labId: string): Promise<void> {
  await expect.poll(async () => (await api.desks(labId))[0]?.heard).toBeTruthy();
  await api.request('DELETE', `trainer/seats/${(await api.desks(labId))[0]?.id}`);
  await page.getByRole('heading', { name: /has removed your work/ }).waitFor();
  await api.request('POST', `trainer/classes/${labId}/history/1/restore`, {});
  await page.getByRole('heading', { name: /is available again/ }).waitFor();
  await page.getByRole('link', { name: 'Return to your course' }).click();
  await button(page, /^Enter lab: Lab 2/).click();
  await page.getByText('Progress synced').waitFor({ state: 'attached' });
}

it('a trainee who is writing the report when the lab closes can submit it before moving on', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [CASE, '00-first-five-minutes']);
  await course.setState(0, 'open');
  const page = await joinClass(await newPage(browser), server, course.record.pin, 'Eva');
  const code = (await page.locator('.course-code code').textContent()) ?? '';
  const eva = await CourseTrainee.join(server.url, course.record.pin, 'Eva', code);
  await createSeededSeat(eva, course.activities[0]);
  const desk = await DeskClient.open(server.url, (await eva.enter(course.activities[0])).token);
  const solved = wrappingUpSession(CASE, desk.desk.session.seed);
  desk.play({ entries: solved.log(), endMs: solved.frame().world.now });
  await expect
    .poll(() => api.desks(desk.seat.classId), { timeout: 60_000 })
    .toMatchObject([{ row: { isWrappingUp: true } }]);
  desk.close();
  await button(page, /^Enter lab: Lab 1/).click();
  await button(page, 'Close incident…').click();
  await course.setState(0, 'closed');
  const deferral = page.waitForResponse((response) => response.status() === 409);
  await course.setState(1, 'current');
  await deferral;
  await page
    .getByRole('timer')
    .getByText(/^Time left: /)
    .waitFor();
  await expectClean(page, 'report grace period', 'dialog');
  expect(await page.getByText(/Closes automatically|repairs first|record your result/).count()).toBe(0);
  await button(page, 'Close without a diagnosis').click();
  await page.locator('.class-banner').getByText('70 points').waitFor();
  await expectClean(page, 'points after a late report', '.class-banner');
  await button(page, 'Go to next activity').click();
  await page.locator('dialog:has(.briefing-sheet)').waitFor();
  expect((await eva.progress()).trainee.cells[0]).toMatchObject({
    percent: 70,
    attempts: [{ row: { outcome: 'won' } }],
  });
  await restoreOpenLab(api, page, course.activities[1] ?? '');
});
