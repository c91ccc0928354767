import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import writeXlsxFile from 'write-excel-file/universal';
import { openAnySave } from '#released';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import {
  downloadWith,
  findInMenu,
  joinClass,
  openCoursePage,
  readDisplayedPin,
  signInAsInstructor,
  tabAndPress,
} from '../support/class/pages.ts';
import { layoutProblems } from '../support/layout.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { LONG_TIMEOUTS } from '../support/timeouts.ts';

const NAME = '=Anna <b>';
const fixture = setUpServerAndBrowser();

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const press = (page: Page, name: string | RegExp) => tabAndPress(button(page, name));
const pressInDialog = (page: Page, name: string) =>
  tabAndPress(page.getByRole('dialog').getByRole('button', { name }));
const expectClean = async (page: Page, screen: string, part?: string) =>
  expect(await findScreenProblems(page, screen, part)).toEqual([]);

async function type(page: Page, label: string, text: string): Promise<void> {
  await tabAndPress(page.getByLabel(label, { exact: true }), 'Control+a');
  await page.keyboard.type(text);
}

function isInView(element: Element): boolean {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

async function importRoster(page: Page): Promise<void> {
  const selectFile = (buffer: Buffer) =>
    page.getByLabel('CSV or Excel file').setInputFiles({ name: 'roster', mimeType: 'text/csv', buffer });
  await openCoursePage(page, 'People');
  await press(page, 'Import roster');
  // A sheet of this size would be unpacked in a worker, which the Content Security Policy blocks.
  const cells = ['Name', 'Zoë Berg', ...Array.from({ length: 29 }, () => ''), 'Tom Young'];
  const data = cells.map((name, row) => [name, ...Array.from({ length: 700 }, (_, column) => row + column)]);
  await selectFile(Buffer.from(await (await writeXlsxFile(data).toBlob()).arrayBuffer()));
  await page.getByRole('rowheader', { name: 'Zoë Berg' }).waitFor();
  // Only this roster is longer than the preview, so only here can rows be clipped.
  await expect.poll(() => layoutProblems(page)).toEqual([]);
  // Use the mouse wheel, because focus and scripts can also scroll a container that hides its overflow.
  const lastRow = page.getByRole('rowheader', { name: 'Tom Young' });
  expect(await lastRow.evaluate(isInView)).toBe(false);
  await page.locator('.roster-scroll').hover();
  await page.mouse.wheel(0, 2000);
  await expect.poll(() => lastRow.evaluate(isInView)).toBe(true);

  await selectFile(Buffer.from('Berg,Anna\nMiller,Tom\nLee,Kim\nHart,Eva\nLind,Max\nNowak,Jan'));
  await page.getByRole('group', { name: 'Which of these shows the names correctly?' }).waitFor();
  expect(await button(page, /^Add \d trainees/).isDisabled()).toBe(true);
  // The question makes the dialog scroll, and must not take the table's space.
  expect((await page.locator('.roster-scroll').boundingBox())?.height).toBeGreaterThan(160);
  const [lock, add] = [page.getByText('Admit only the roster'), button(page, /^Add \d trainees/)];
  for (const control of [lock, page.locator('.roster-summary'), add])
    expect(await control.evaluate(isInView)).toBe(true);

  await selectFile(
    Buffer.from(
      `Spring term;\r\nName;Room;Email\r\nAnna;1\r\nAnna;2\r\nJörg;3;j@example.org\r\nKovaè;4`,
      'latin1',
    ),
  );
  await page.getByRole('rowheader', { name: 'Jörg' }).waitFor();
  await page.getByText('the encoding was inferred').waitFor();
  await page.getByLabel('Encoding').selectOption({ label: 'Central European (Windows)' });
  await page.getByRole('rowheader', { name: 'Kovač' }).waitFor();
  await page.getByText('Skipped: repeated name').waitFor();
  for (const row of [4, 3, 6]) await tabAndPress(page.getByLabel(`Include row ${row}`), 'Space');
  await type(page, 'Name in row 4', NAME);
  await expectClean(page, 'roster', 'dialog');
  await press(page, 'Add 2 trainees');
  await button(page, 'Unlock admission').waitFor();
  await tabAndPress(await findInMenu(page, 'Jörg', 'Edit ID and email address'));
  await type(page, 'Student ID', '=007');
  await page.keyboard.press('Enter');
  await page.getByText('=007 · j@example.org').waitFor();
  await expectClean(page, 'people');
  await openCoursePage(page, 'Teach');
}

async function expectPreview(page: Page, selector: string): Promise<void> {
  const link = page.getByRole('link', { name: /^Preview/ }).first();
  const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await tab.locator(selector).waitFor();
  await tab.close();
}

async function createCourse(): Promise<Page> {
  const page = await signInAsInstructor(fixture.browser, fixture.server);
  await tabAndPress(page.getByRole('link', { name: 'New course' }));
  await press(page, 'Exchange clusters in one day');
  await page.getByText('12:15 · Lunch break · 60 min').waitFor();
  await expectClean(page, 'new course');
  await press(page, /^Move up: Lab 2/);
  await page.getByText('Scheduled before the previous activity').waitFor();
  await press(page, 'Undo');
  await press(page, 'Undo');
  await press(page, 'Add labs');
  for (const name of [/^28 ·/, /^00 ·/]) await tabAndPress(page.getByRole('checkbox', { name }), 'Space');
  await expectClean(page, 'level picker', 'dialog');
  await expectPreview(page, '.briefing-enter');
  await press(page, 'Add 2 labs');
  await page.getByText(/No answer hint.*On your own/).waitFor();
  await press(page, /^Move up: Lab 2/);
  await press(page, 'Add quiz');
  await type(page, 'Title', 'Storage');
  await page.getByLabel('Questions from a module').check();
  await page.getByLabel('Module', { exact: true }).selectOption('quorum');
  await press(page, 'Select all');
  await tabAndPress(page.getByRole('dialog').getByRole('checkbox').first(), 'Space');
  await expectPreview(page, '.question');
  await expectClean(page, 'new quiz', 'dialog');
  await pressInDialog(page, 'Add quiz');
  await type(page, 'Course name', 'Clustering');
  await page.reload();
  await press(page, 'Create course');
  await importRoster(page);
  await tabAndPress(await findInMenu(page, 'Lab 2', 'Settings'));
  await type(page, 'Attempt limit', '2');
  await type(page, 'Teaching time before (min)', '20');
  // The headless client that finishes this lab cannot continue a run that the browser started in another mode.
  await page.getByRole('checkbox', { name: /^On your own/ }).uncheck();
  await page.getByLabel('Due date').fill('2099-03-01T18:00');
  await page.getByLabel('Introduction before this activity').selectOption('quorum');
  await expectClean(page, 'lab settings', 'dialog');
  await press(page, 'Save');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  const back = encodeURIComponent(new URL(page.url()).hash);
  await page.goto(`${fixture.server.url}/#/learn/quorum/introduction?present&back=${back}`);
  await page.locator('.learn[data-presented=true] h1').waitFor();
  await expectClean(page, 'presented introduction');
  await tabAndPress(page.getByRole('link', { name: 'Close' }));
  return page;
}

async function enterName(pin: string, name = NAME): Promise<Page> {
  const page = await newPage(fixture.browser);
  await page.goto(`${fixture.server.url}/#/class/${pin}`);
  await page.getByLabel('Your name').fill(name);
  await page.keyboard.press('Enter');
  return page;
}

async function exportAndLoadArchive(instructor: Page, pin: string): Promise<void> {
  const grades = String(
    await downloadWith(await findInMenu(instructor, 'Gradebook', 'Export grades as CSV')),
  );
  expect(grades).toContain(
    `"'${NAME}",50,100,0,"","","Quiz: Storage","",""\r\n"Jörg","","","","","","Lab 1: `,
  );
  expect(grades).toContain(`"'=007","j@example.org"`);
  const attempts = String(
    await downloadWith(await findInMenu(instructor, 'Gradebook', 'Export attempts as CSV')),
  );
  expect(attempts).toMatch(
    /"Lab 1: [^"]+","00-first-five-minutes",1,[\d-]{10} [\d:]{5},"completed","yes",100,100,"Gold"/,
  );
  const buffer = await downloadWith(await findInMenu(instructor, 'Clustering', 'Download archive'));
  const archive = unzipSync(buffer);
  expect(Object.keys(archive)).toEqual([
    'results.xlsx',
    'plan.yaml',
    expect.stringMatching(/^01 Lab 1 Your first failover\/\d\d Anna b \(1\)\.json$/),
    expect.stringMatching(/^02 Lab 2/),
    'records.json',
  ]);
  const save = JSON.parse(strFromU8(Object.values(archive)[2] ?? new Uint8Array()));
  const opened = await openAnySave(save, getBuiltInLevel);
  expect(opened.ok && opened.value.report().medal).toBe('gold');

  // The debrief is opened from a copy of the course that is loaded from the archive.
  await instructor.goto(`${fixture.server.url}/#/trainer`);
  const [chooser] = await Promise.all([
    instructor.waitForEvent('filechooser'),
    press(instructor, /^Load archive/),
  ]);
  await chooser.setFiles({ name: 'Clustering.zip', mimeType: 'application/zip', buffer });
  await instructor.getByText('“Clustering” has been loaded.').waitFor();
  await expectClean(instructor, 'loaded archive', 'dialog');
  await tabAndPress(instructor.getByRole('dialog').getByRole('link', { name: 'Open' }));
  expect(await readDisplayedPin(instructor)).not.toBe(pin);
  await openCoursePage(instructor, 'Grades');
  expect(String(await downloadWith(await findInMenu(instructor, 'Gradebook', 'Export grades as CSV')))).toBe(
    grades,
  );
  await press(instructor, /^100%/);
  await tabAndPress(instructor.getByRole('link', { name: /Open debrief/ }));
  await instructor.getByRole('heading', { name: 'Level complete' }).waitFor();
}

it('an instructor runs a course by keyboard, and a trainee follows it on two computers', {
  timeout: LONG_TIMEOUTS.playthrough,
}, async () => {
  const { server } = fixture;
  const instructor = await createCourse();
  const pin = await readDisplayedPin(instructor);
  const trainee = await enterName(pin, 'b-anna');
  await button(trainee, `Join as ${NAME}`).waitFor();
  await expectClean(trainee, 'similar name', 'main');
  await press(trainee, `Join as ${NAME}`);
  await press(trainee, 'Ask the instructor to admit me');
  await press(instructor, /^Admit/);
  const code = (await trainee.locator('.course-code code').textContent()) ?? '';

  await press(instructor, /^Start next: Lab 1/);
  await trainee.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await button(trainee, /hand/i).click();
  await instructor.getByText(`Hand raised: ${NAME}`).waitFor();
  await trainee.getByRole('link', { name: 'Course overview' }).click();
  // The trainee finishes the lab on another computer.
  const elsewhere = await CourseTrainee.join(server.url, pin, NAME, code);
  const [first, second] = (await elsewhere.progress()).activities;
  await elsewhere.play(first?.id, 1, true);
  await server.kill();
  await server.start();

  // The trainee is reading the debrief when the next lab starts.
  await button(trainee, /^Enter lab: Lab 1/).click();
  await trainee.locator('.top-ended a').click();
  await trainee.getByRole('heading', { name: 'Level complete' }).waitFor();
  await press(instructor, /^Start next: Lab 2/);
  await trainee.getByRole('dialog', { name: 'A node is down after a restart' }).waitFor();
  await press(instructor, /^Start next: Quiz/);
  await trainee.getByRole('heading', { name: 'Storage' }).waitFor();
  await trainee.context().close();
  await elsewhere.play(second?.id, 1, false);

  const home = await enterName(pin);
  await home.getByLabel('Personal code').fill(code);
  await home.keyboard.press('Enter');
  await home.locator('.course-result', { hasText: '100%' }).waitFor();
  await home.getByText(/Due Mar 1, 2099.*1 graded attempt left/).waitFor();
  await home.getByText('Teaching time: Quorum · 20 min').waitFor();
  await expectClean(home, 'course of a trainee');
  await tabAndPress(home.getByRole('link', { name: /^Introduction: / }));
  await home.waitForURL(/#\/learn\/quorum\/introduction/);
  await tabAndPress(home.getByRole('link', { name: 'Close' }));
  await press(home, 'Sign out');
  await pressInDialog(home, 'Sign out');
  await home.getByLabel('Your name').waitFor();

  await openCoursePage(instructor, 'Grades');
  await instructor.getByRole('heading', { name: 'Not started' }).first().waitFor();
  await expectClean(instructor, 'gradebook');
  await exportAndLoadArchive(instructor, pin);
  expect(pageProblems(home).filter((problem) => !problem.includes('401'))).toEqual([]);
});

it('five clicks start the one-day plan for a trainee, and Teach has at most 25 controls', async () => {
  const { browser, server } = fixture;
  // Signing in is the first click.
  const page = await signInAsInstructor(browser, server);
  await page.getByRole('link', { name: 'New course' }).click();
  await button(page, 'Exchange clusters in one day').click();
  await button(page, 'Create course').click();
  const [trainee, pin] = [await newPage(browser), await readDisplayedPin(page)];
  const firewallHelp = page.getByText('Trainees cannot open this address?');
  await tabAndPress(firewallHelp);
  await page.getByText(`-LocalPort ${new URL(server.url).port} `).waitFor();
  await expectClean(page, 'firewall advice');
  await Promise.all([trainee.waitForResponse(/course\/current$/), joinClass(trainee, server, pin, 'Ada')]);
  await tabAndPress(firewallHelp);
  await button(page, /^Start next: Lab 1/).click();
  await trainee.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await button(trainee, /hand/i).click();
  await page
    .getByRole('region', { name: /^Progress in Lab 1/ })
    .getByText(/^Ada .*Prepare NODE2/)
    .waitFor();
  await page.getByRole('link', { name: 'Ada', exact: true }).click();
  await page.getByRole('link', { name: 'Back to Teach' }).click();
  await page.getByRole('link', { name: 'Ada', exact: true }).waitFor();
  await expectClean(page, 'teach');
  await button(page, 'Lower hand Ada').click();
  await button(trainee, 'Raise hand').waitFor();
  await page.getByText('Nobody needs attention').waitFor();
  await trainee.context().close();
  expect(await page.locator('a, button, input, select, summary').count()).toBeLessThanOrEqual(25);
  await page.setViewportSize({ width: 1024, height: 600 });
  expect(await (await findInMenu(page, 'Lab 4', 'Class debrief')).evaluate(isInView)).toBe(true);
  await page.keyboard.press('Escape');
  // Ada has only read the briefing, so closing affects nobody and asks nothing.
  await button(page, /^Close: Lab 1/).click();
  await page
    .getByRole('listitem')
    .filter({ hasText: /^Lab 1.*Ended/ })
    .waitFor();
  await page
    .getByRole('listitem')
    .filter({ hasText: /^Lab 2.*Not started/ })
    .waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a new instructor sees only their own course, changes its retention, and exports a large workbook', async () => {
  const { browser, server } = fixture;
  const page = await signInAsInstructor(browser, server);
  await press(page, 'Add instructor');
  await page.keyboard.type('Nina');
  await page.keyboard.press('Enter');
  const password = (await page.locator('.instructor-list code').textContent()) ?? '';
  await expectClean(page, 'administrator home');
  const api = new InstructorClient(server.url);
  await api.signIn(password, 'Nina');
  const course = await CourseClient.create(api, ['00-first-five-minutes']);
  await api.request('POST', `trainer/classes/${course.record.id}/retention`, { keptDays: 3 });
  await course.setState(0, 'open');
  for (const group of ['A', 'B', 'C'])
    await api.request('POST', `${course.path}/roster`, {
      names: Array.from({ length: 1000 }, (_, index) => `${group} ${index}`),
    });

  await press(page, 'Sign out');
  await type(page, 'User name', 'nina');
  await type(page, 'Password', password);
  await page.keyboard.press('Enter');
  const expiry = await page.getByText(/Expires on/).textContent();
  expect(await page.getByRole('link', { name: /^Open: / }).count()).toBe(1);
  expect(await button(page, 'Add instructor').count()).toBe(0);
  expect(await page.getByText('will be deleted on').count()).toBe(0);
  await page.route('**/class/trainer/classes/*/*', (route) => route.fulfill({ body: 'Not JSON' }));
  await button(page, /^More/).press('Enter');
  await page.getByRole('menuitem', { name: 'Download archive' }).press('Enter');
  await button(page, 'Try again').press('Enter');
  await page.getByRole('dialog', { name: 'The archive could not be created' }).waitFor();
  expect(await page.locator(':focus').textContent()).toBe('Try again');
  expect(await findScreenProblems(page, 'failed archive', 'dialog')).toEqual([]);
  await page.unrouteAll();
  const archive = unzipSync(await downloadWith(button(page, 'Try again')));
  // A sheet of this size would be compressed in a worker, which the Content Security Policy blocks.
  expect(
    unzipSync(archive['results.xlsx'] ?? new Uint8Array())['xl/worksheets/sheet1.xml']?.length,
  ).toBeGreaterThan(160_000);
  await tabAndPress(button(page, /^More/));
  await page.getByRole('menuitem', { name: 'Change retention' }).press('Enter');
  await page.getByText('They are kept until you delete them.').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText(expiry ?? '').waitFor({ state: 'detached' });

  await page.goto(`${server.url}/#/trainer/${course.record.id}/grades`);
  await page.getByLabel('Trainees (page 1 of 75)').selectOption({ label: 'C 960 – C 999' });
  await page.getByRole('rowheader', { name: /^C 999/ }).waitFor();
  expect(await page.getByRole('rowheader').count()).toBe(40);
  expect(pageProblems(page)).toEqual([]);
});
