import { expect, it } from 'vitest';
import type { LogEntry } from '#classroom';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems } from '../support/browser.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, findInMenu, joinClass, signInAsInstructor } from '../support/class/pages.ts';
import { chooseFrom, setSpeed } from '../support/play/controls.ts';
import { button } from '../support/play/ui-steps.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

// Users are without mail from the start.
const level = getBuiltInLevel('27-not-arrived');
const [title = ''] = Object.values(level.texts.en?.objectives ?? {}).map((one) => one.title);
const fixture = setUpServerAndBrowser();

it('a team works from the request, its pause is recorded, and one member shows the steps to all', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const { record, activities } = await CourseClient.create(api, [{ lab: level.id, onYourOwn: true }]);
  const { id, pin } = record;
  const enroll = async (name: string) => {
    const page = await joinClass(await newPage(browser), server, pin, name);
    await page.locator('.course-code').waitFor();
    return page;
  };
  const team = [await enroll('Anna'), await enroll('Ben')] as const;
  const [operator, technician] = team;
  const instructor = await signInAsInstructor(browser, server);
  await instructor.goto(`${server.url}/#/trainer/${id}/teach`);
  await (await findInMenu(instructor, 'Lab 1', 'Start in teams')).click();
  await button(instructor, 'Start in teams').click();
  await instructor.getByText(/Anna \(Operator/).waitFor();
  for (const page of team) {
    await page.getByRole('dialog').getByText('The run ends after').waitFor();
    expect(await page.locator('body').innerHTML()).not.toContain(title);
    await closeBriefing(page);
  }
  await technician.getByText('Waiting for:').waitFor({ state: 'detached' });
  for (const page of team) expect(await page.locator('body').innerHTML()).not.toContain(title);
  expect(await findScreenProblems(technician, 'team on their own')).toEqual([]);
  await setSpeed(operator, 'Pause');
  await chooseFrom(technician, 'help', 'Show the steps');
  for (const page of team) await page.getByText(title).first().waitFor();
  const [desk] = await api.desks(activities[0] ?? '');
  const readLog = () => api.request<{ entries: LogEntry[] }>('GET', `trainer/seats/${desk?.id}/log`);
  await expect
    .poll(async () => (await readLog()).entries.map(({ command }) => command), { timeout: 20_000 })
    .toEqual([{ type: 'startOnYourOwn' }, { type: 'useAid', aid: 'pause' }, { type: 'useAid', aid: 'help' }]);
  expect(team.flatMap(pageProblems)).toEqual([]);
});
