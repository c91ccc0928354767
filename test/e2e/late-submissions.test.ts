import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { GRACE_MS } from '#exam';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { Candidate } from '../support/class/candidate.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { findInMenu, openCoursePage, signInAsInstructor, tabAndPress } from '../support/class/pages.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

const fixture = setUpServerAndBrowser();

it('the instructor decides on late submissions in the gradebook and when closing the quiz', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, [
    { quiz: 'Check', topics: ['70-284.storage'], questions: 2, minutes: 10 },
  ]);
  await course.setState(0, 'open');
  const candidates: Candidate[] = [];
  for (const name of ['Anna', 'Bert']) {
    const trainee = await CourseTrainee.join(server.url, course.record.pin, name);
    candidates.push(
      new Candidate(server.url, name).setToken((await trainee.enter(course.activities[0])).token),
    );
  }
  for (const candidate of candidates) await candidate.begin();
  await course.setState(0, 'closed');
  // The server runs in its own process, so its clock cannot be advanced.
  const [page] = await Promise.all([signInAsInstructor(browser, server), sleep(GRACE_MS + 500)]);
  await course.setState(0, 'open');
  for (const candidate of candidates) await candidate.answerAll(0, readQuestionBank().items);

  await page.goto(`${server.url}/#/trainer/${course.record.id}/grades`);
  await page.getByRole('row', { name: /^Anna.*pending.*late submission waiting/ }).waitFor();
  expect(await findScreenProblems(page, 'late submission in the gradebook')).toEqual([]);
  await tabAndPress(page.getByRole('button', { name: 'Accept the late submission from Anna' }));
  await page.getByRole('row', { name: /^Anna.*100%/ }).waitFor();

  await openCoursePage(page, 'Teach');
  await page.getByText(/late submission.*Bert/i).waitFor();
  await tabAndPress(await findInMenu(page, 'Quiz', 'Close'));
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('rowheader', { name: /^Bert.*a late submission is waiting/ }).waitFor();
  expect(await findScreenProblems(page, 'late submission when closing', 'dialog')).toEqual([]);
  await tabAndPress(dialog.getByRole('button', { name: 'Decline the late submission from Bert' }));
  await expect.poll(async () => (await course.gradebook()).rows.map(({ total }) => total)).toEqual([100, 0]);
  expect(pageProblems(page)).toEqual([]);
});
