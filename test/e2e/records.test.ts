import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Gradebook } from '#classroom';
import { newPage, pageProblems } from '../support/browser.ts';
import { correctReportFor, wrappingUpSession } from '../support/cases.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { DeskClient } from '../support/class/desk-client.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { downloadWith, findInMenu, signInAsInstructor, tabAndPress } from '../support/class/pages.ts';
import { setSeed } from '../support/class/set-seed.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();
const POLL = { timeout: 60_000 };

/** Anna meets the first objective of a case in time, and finishes it after the due date. */
async function finishLate() {
  const { url, password } = fixture.server;
  const api = new InstructorClient(url);
  await api.signIn(password);
  const course = await CourseClient.create(api, [{ lab: '28-the-red-light', realTime: false }]);
  await course.setState(0, 'open');
  const anna = await CourseTrainee.join(url, course.record.pin, 'Anna');
  const { token } = await anna.enter(course.activities[0]);
  await setSeed(fixture.folder, course.activities[0] ?? '', 1);
  const client = await DeskClient.open(url, token);
  const { session } = client.desk;
  const readRow = async () => (await api.desks(client.seat.classId))[0]?.row;
  const whole = wrappingUpSession(session.level.id, session.seed);
  const { now, goal } = whole.frame().world;
  const playUntil = (endMs: number) =>
    client.play({
      entries: whole
        .log()
        .slice(session.log().length)
        .filter(({ at }) => at <= endMs),
      endMs,
    });
  playUntil(goal.objectives[0]?.metAt ?? 0);
  await expect.poll(readRow, POLL).toMatchObject({ met: 1 });
  await course.update(0, { settings: { realTime: false, dueAt: Date.now() } });
  playUntil(now);
  session.submit(correctReportFor(session));
  await expect.poll(readRow, POLL).toMatchObject({ outcome: 'won' });
  client.close();
  return { course, anna };
}

const withPendingResult = (gradebook: Gradebook): Gradebook => ({
  ...gradebook,
  rows: gradebook.rows.map((row) => ({
    ...row,
    total: null,
    grades: [{ status: 'pending', percent: null, isResultPending: true }],
  })),
});

it('late work has the same points everywhere, and an export waits for pending results', async () => {
  const { server, browser } = fixture;
  const { course, anna } = await finishLate();
  const page = await newPage(browser);
  await page.goto(`${server.url}/#/class/${course.record.pin}?seat=${anna.token}`);
  await page.getByRole('button', { name: /: Lab 1/ }).click();
  await page.getByText('graded as it stood at the deadline: 23.8 points').waitFor();
  expect(await page.locator('body').textContent()).not.toContain('100 points');
  expect(await findScreenProblems(page, 'late result', '.class-strip')).toEqual([]);

  const instructor = await signInAsInstructor(browser, server);
  let isPending = true;
  await instructor.route('**/gradebook', async (route) => {
    const gradebook = (await (await route.fetch()).json()) as Gradebook;
    await route.fulfill({ json: isPending ? withPendingResult(gradebook) : gradebook });
  });
  await instructor.goto(`${server.url}/#/trainer/${course.record.id}/grades`);
  await instructor.getByRole('button', { name: /^pending.*Total for Anna/ }).waitFor();
  const startExport = async () => {
    await (await findInMenu(instructor, 'Gradebook', 'Export grades as CSV')).click();
    await instructor.getByText('1 result is still pending.').waitFor();
  };
  await startExport();
  expect(await findScreenProblems(instructor, 'pending export', 'dialog')).toEqual([]);
  const early = await downloadWith(instructor.getByRole('button', { name: 'Export now' }));
  expect(String(early)).toContain('"Anna","pending","pending","",""');
  await startExport();
  const downloading = instructor.waitForEvent('download');
  isPending = false;
  expect(readFileSync(await (await downloading).path(), 'utf8')).toContain('"Anna",23.8,23.8,"",""');

  await instructor.unrouteAll({ behavior: 'ignoreErrors' });
  await instructor.goto(`${server.url}/#/trainer/${course.activities[0]}`);
  const table = await downloadWith(instructor.getByRole('button', { name: 'Export CSV' }));
  expect(String(table)).toMatch(/"=""1 \/ 2""",.*,23\.8,.*,1,23\.8\r\n/);
  await tabAndPress(instructor.getByRole('button', { name: '1 attempt by Anna' }));
  await instructor.getByText('23.8 points (partial credit for objectives)').waitFor();
  expect([...pageProblems(page), ...pageProblems(instructor)]).toEqual([]);
});
