import { expect, it } from 'vitest';
import { minutes } from '#kernel';
import { createSession, runScript } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { chooseFrom } from '../support/play/controls.ts';
import { listCorrectDiagnoses, playShift } from '../support/real-time-shift.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { expandDebrief, importRun } from '../support/screens/game-page.ts';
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
  await chooseFrom(page, 'call', 'Technician');
  await page.getByLabel('Problem').selectOption('logDriveFull');
  await page.getByRole('dialog').getByRole('button', { name: 'Call', exact: true }).press('Enter');
  await pager.getByText('A technician is on the way').waitFor();
  await page.getByRole('progressbar', { name: 'Technician visit' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

const startShift = () => startVariant('37-half-an-hour', 'first-hang', 'second-logs', 'third-hang');

it('a real-time shift shows its budget, offers a proposal, and makes the prompt wait for a move', async () => {
  const session = startShift();
  const script = session.level.reference.slice(0, 4);
  const page = await sharedDesktopPage();
  await importRun(page, playShift(session, { script, answer: 'none', untilMs: minutes(15) }));
  await page.getByText(/^\d+% left$/).waitFor();
  await page.getByRole('button', { name: 'Answer Tom’s proposal…' }).click();
  expect(await findScreenProblems(page, 'shift proposal', '.goal')).toEqual([]);
  await page.getByRole('button', { name: 'Approve' }).press('Enter');
  await page.getByText('Tom will make the change').first().waitFor();

  await new DesktopDriver(page).openScreen('NODE2');
  await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().dblclick();
  const input = page.getByLabel(/^Command line on NODE2/);
  await input.fill('move S:\\Exchsrvr\\MDBDATA\\E000*.log \\\\DC1\\Archive');
  await input.press('Enter');
  await page.getByRole('progressbar', { name: 'Program progress' }).waitFor();
  await page.getByRole('progressbar', { name: 'Copying files on NODE2' }).waitFor();
  await input.press('Control+c');
  await page.getByText('The operation ended before all files were transferred.').waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a real-time shift asks for one diagnosis per incident, and the debrief explains the proposal', async () => {
  const session = playShift(startShift(), { answer: 'wrong', untilMs: minutes(30) });
  const page = await sharedDesktopPage();
  await importRun(page, session);
  await page.getByRole('button', { name: 'Read Tom’s note…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  // The backup that has just begun will finish during the wrap-up.
  expect(await page.getByText('Will not finish').count()).toBe(0);
  await page.getByRole('button', { name: 'Close incident…' }).click();
  await page.getByRole('group', { name: 'Incident 1' }).waitFor();
  expect(await findScreenProblems(page, 'shift report', 'dialog')).toEqual([]);
  for (const [index, { component, cause }] of listCorrectDiagnoses(session).entries()) {
    const fields = page.getByRole('group', { name: `Incident ${index + 1}, at` });
    await fields.getByLabel('Faulty component').selectOption(component);
    if (index === 0) await fields.getByLabel('Root cause').selectOption({ label: 'Show all causes…' });
    await fields.getByLabel('Root cause').selectOption(index === 0 ? 'clockSkew' : cause);
  }
  await page.getByRole('button', { name: 'Submit report' }).click();
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByText('Correct diagnoses: 3 of 4.').waitFor();
  await expandDebrief(page);
  await page.getByText('Repair required for gold:').waitFor();
  expect(await page.getByText(/^Your diagnosis: /).count()).toBe(4);
  expect(pageProblems(page)).toEqual([]);
});
