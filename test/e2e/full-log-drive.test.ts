import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { minutes, ms } from '#kernel';
import { runScript, type Session } from '#session';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { SystemManagerDriver } from '../support/screens/system-manager-driver.ts';

const startWithFullDrive = () => startVariant('43-log-drive-filling-up', 'drive-full');

async function openRun(session: Session): Promise<Page> {
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  return page;
}

it('clears a full log drive with the prompt and System Manager, which keeps level 43 at par (D-67)', async () => {
  const session = startWithFullDrive();
  // A trainee needs time to read the event logs first.
  session.advanceTo(ms(minutes(10)));
  const page = await openRun(session);
  const driver = new SystemManagerDriver(page);
  await driver.openScreen('NODE1');
  await runAtPrompt(createPointerDriver(page), 'NODE1', [
    ['cd /d L:\\Exchsrvr\\mdbdata && dir', / 0 bytes free/],
    ['eseutil /mk E00.chk', 'The checkpoint is in E00.log'],
    ['move E000*.log \\\\DC1\\Archive', /\d{3} file\(s\) moved/],
    ['dir', /\d,\d{3},\d{3},\d{3} bytes free/],
  ]);
  await driver.open();
  for (const store of ['Mailbox Store (EVS1)', 'Management', 'Public Folder Store (EVS1)'])
    await driver.command(driver.treeRow(store).first(), 'Mount Store');
  const played = (await exportRun(page)).log.slice(session.log().length);
  expect(played.map(({ command }) => command.type)).toEqual([
    'moveLogFiles',
    'mountStore',
    'mountStore',
    'mountStore',
  ]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();

  // The rest of the level is about backup and restore, so the reference solution plays it.
  for (const { at, command } of played) {
    session.advanceTo(ms(at));
    expect(session.submit(command).ok).toBe(true);
  }
  const { reference, horizonMs } = session.level;
  runScript(
    session,
    reference.slice(reference.findIndex(({ command }) => command.type === 'callTechnician')),
    horizonMs,
  );
  expect(session.frame().world.goal.outcome).toBe('won');
  const debrief = await openRun(session);
  await debrief.getByText('Your downtime did not exceed par').waitFor();
  await debrief.context().close();
});

it('shows the progress of eseutil, and Ctrl+C stops it (F2-9)', async () => {
  const page = await openRun(startWithFullDrive());
  const driver = new SystemManagerDriver(page);
  await driver.openScreen('NODE1');
  await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().dblclick();
  const input = page.getByLabel(/^Command line on NODE1/);
  const output = page.getByRole('log', { name: 'Command output' });
  const enter = async (line: string) => {
    await input.fill(line);
    await input.press('Enter');
  };
  await enter('cd /d S:\\Exchsrvr\\MDBDATA && eseutil /mh priv1.edb');
  await output.getByText('State: Clean Shutdown').waitFor();
  expect(await findScreenProblems(page, 'eseutil header', '.kvm-panel')).toEqual([]);
  await enter('eseutil /p priv1.edb');
  await page.getByLabel(/Continue \(Y\/N\)\?/).waitFor();
  await enter('n');
  await enter('eseutil /k priv1.edb');
  const progress = page.getByRole('progressbar', { name: 'Program progress' });
  await driver.fastForwardUntil(progress.getByText(/^[3-9]% complete/));
  expect(await findScreenProblems(page, 'eseutil progress', '.kvm-panel')).toEqual([]);
  await input.press('Control+c');
  await output.getByText('The program was stopped').waitFor();
  expect((await exportRun(page)).log.map(({ command }) => command)).toMatchObject([
    { type: 'runDatabaseTool', tool: 'checksum' },
    { type: 'stopDatabaseTool', program: 'eseutil' },
  ]);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
