import { expect, it, onTestFinished } from 'vitest';
import { type Gradebook, isUnfinished } from '#classroom';
import { formatJoinLink } from '../../src/app/classroom/trainee/join-link.ts';
import type { CourseFixture } from '../released/fixture-types.ts';
import { readJsonFixture } from '../released/fixtures.ts';
import { UpgradedServer } from '../released/upgraded-server.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { compiledProgram } from '../support/class/compiled-program.ts';
import { closeBriefing, tabAndPress } from '../support/class/pages.ts';
import { menuButton } from '../support/play/controls.ts';
import { turnOffRackRoom, waitForPendingWrites } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

/** The position of the running lab in the recorded course. */
const LAB = 2;

it('a class run that spans an upgrade says so once, and can be restarted without using an attempt', async () => {
  const { course, lab } = readJsonFixture<CourseFixture>('15/courses.json');
  const server = await UpgradedServer.start({
    release: '15',
    source: 'database',
    program: await compiledProgram(),
  });
  onTestFinished(() => server.stop());
  const readGradebook = () =>
    server.instructor.request<Gradebook>('GET', `trainer/classes/${course.id}/gradebook`);
  const { activities, rows } = await readGradebook();
  const { id, pin } = activities[LAB] ?? expect.fail();
  const trainee = rows.find(({ cells }) => isUnfinished(cells[LAB])) ?? expect.fail();
  await server.instructor.request('POST', `trainer/courses/${course.id}/activities/${id}`, {
    settings: { attempts: 1 },
  });
  const page = await newPage(await workerBrowser());
  await turnOffRackRoom(page);
  await page.goto(formatJoinLink(server.url, course.pin, trainee));
  await page.waitForURL((url) => !url.hash.includes('code='));
  await page.goto(`${server.url}/#/class/${pin}?seat=${lab.token}`);
  const notice = page.getByText('The game has been upgraded since this run began.');
  const offer = page.getByText('restarting it does not use an attempt');
  await notice.waitFor();
  await offer.waitFor();
  expect(await findScreenProblems(page, 'run that spans an upgrade')).toEqual([]);
  await tabAndPress(notice.getByRole('button'));
  await waitForPendingWrites(page);
  await page.reload();
  await offer.waitFor();
  expect(await notice.count()).toBe(0);

  await menuButton(page, 'game').click();
  await page.getByRole('menuitem', { name: 'Restart level' }).click();
  await page.getByRole('dialog').getByText('does not use an attempt').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Restart' }).click();
  await closeBriefing(page);
  await expect
    .poll(async () => (await server.instructor.desks(id)).map(({ attempt }) => attempt))
    .toContain(2);
  await page.getByText('1 graded attempt left').waitFor();
  expect(await offer.count()).toBe(0);
  const attempts = (await readGradebook()).rows.flatMap(({ cells }) => cells[LAB]?.attempts ?? []);
  expect(attempts.filter(({ ending }) => ending === 'restarted')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});
