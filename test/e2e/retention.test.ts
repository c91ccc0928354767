import { expect, inject, it, onTestFinished } from 'vitest';
import { closePages, pageProblems, workerBrowser } from '../support/browser.ts';
import { CourseClient } from '../support/class/course.ts';
import { findInMenu, signInAsInstructor, tabAndPress } from '../support/class/pages.ts';
import { StorageFixture } from '../support/class/storage-fixture.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';

async function openHomePage(storage: StorageFixture, args: readonly string[] = []) {
  expect(inject('baseUrl')).not.toBe('');
  const browser = await workerBrowser();
  onTestFinished(() => closePages(browser));
  const { server, instructor } = await storage.serve({ args });
  server.password = storage.password;
  return { instructor, open: () => signInAsInstructor(browser, server) };
}

it('lists an expired class as due for deletion, and reports a damaged course with its remedy', async () => {
  const storage = new StorageFixture();
  const earlier = await storage.serve({ days: -40 });
  await earlier.instructor.createClass({ title: 'Last term' });
  await CourseClient.create(earlier.instructor, ['00-first-five-minutes']);
  const { id, pin } = (await CourseClient.create(earlier.instructor, ['00-first-five-minutes'])).record;
  await earlier.stop();
  await storage.use((database) => database.all("update classes set settings = '{' where id = $1", id));

  const page = await (await openHomePage(storage)).open();
  const due = page.getByRole('region', { name: 'Due for deletion' });
  await due.getByText('They are kept until their owner or the administrator deletes them.').waitFor();
  expect(await due.getByRole('listitem').allTextContents()).toEqual([
    expect.stringMatching(/^Last term.*Expired on/),
  ]);
  const notice = page.getByRole('region', { name: 'The server’s database is damaged.' });
  await notice.getByText(`npx cluster-room class restore --data "${storage.folder}"`).waitFor();
  expect(await findScreenProblems(page, 'expired and damaged classes')).toEqual([]);

  await tabAndPress(notice.getByRole('button', { name: `Delete: ${pin}` }));
  await tabAndPress(page.getByRole('button', { name: 'Delete', exact: true }));
  await notice.waitFor({ state: 'detached' });
  await tabAndPress(await findInMenu(page, 'Last term', 'Change retention'));
  await page.getByText('They are kept until you delete them.').waitFor();
  expect(await findScreenProblems(page, 'retention dialog', 'dialog')).toEqual([]);
  await tabAndPress(page.getByRole('button', { name: 'Save' }));
  await due.waitFor({ state: 'detached' });
  expect(pageProblems(page)).toEqual([]);
});

it('warns before a server with --delete-expired deletes a class', async () => {
  const { instructor, open } = await openHomePage(new StorageFixture(), ['--delete-expired']);
  const { id } = await instructor.createClass({ title: 'Monday' });
  await instructor.request('POST', `trainer/classes/${id}/retention`, { keptDays: 3 });
  const page = await open();
  await page.getByText('“Monday” and all its results will be deleted on').waitFor();
  await tabAndPress(page.getByRole('button', { name: /^Change retention/ }));
  await page.getByText('this server deletes the results automatically').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('will be deleted on').waitFor({ state: 'detached' });
});
