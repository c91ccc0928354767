import { expect, it } from 'vitest';
import { minutes } from '#kernel';
import { createSession, runScript } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { importRun } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

it('the on-call pager shows messages, mutes the manager and calls a technician', async () => {
  const session = createSession({ level: getBuiltInLevel('38-an-hour'), seed: 2 });
  const { reference } = session.level;
  const call = reference.findIndex(({ command }) => command.type === 'callTechnician');
  runScript(session, reference.slice(0, call), minutes(29));
  const page = await sharedDesktopPage();
  await importRun(page, session);
  const pager = page.getByRole('region', { name: 'Pager' });
  await pager.getByText('it can’t open my mailbox').waitFor();
  await pager.getByText('NODE1 could use a break').waitFor();
  await pager.getByText('Is anyone working on this?').waitFor();
  expect(await pager.getByText('A single failure could cause an outage').count()).toBe(0);
  expect(await findScreenProblems(page, 'on call', '.side-pager')).toEqual([]);

  await pager.getByRole('checkbox', { name: 'Mute manager' }).press('Space');
  await expect.poll(() => pager.getByText('Your manager').count()).toBe(0);
  await pager.getByRole('button', { name: 'Call a technician' }).press('Enter');
  await page.getByLabel('Problem').selectOption('logDriveFull');
  await page.getByRole('button', { name: 'Call', exact: true }).press('Enter');
  await pager.getByText('A technician is on the way').waitFor();
  await page.getByRole('progressbar', { name: 'Technician visit' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
