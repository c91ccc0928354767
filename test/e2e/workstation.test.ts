import { expect, test } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { startVariant } from '../support/level-variants.ts';
import { setSpeed } from '../support/play/controls.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { exportRun, importRun } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

test('the workstation reproduces a complaint and confirms the fix', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, startVariant('32-every-second-click', 'web1-hangs'));
  const driver = new DesktopDriver(page);
  const type = async (line: string) => {
    const input = page.getByLabel(/^Command line on/).filter({ visible: true });
    await input.fill(line);
    await input.press('Enter');
  };
  await page.getByRole('button', { name: 'Workstation' }).click();
  await driver.press('Connect');
  await page.getByText('The mailbox of user1 is open.').waitFor();
  await driver.choose('Client:', 'Outlook Web Access');
  await driver.press('Send test message');
  await page.getByText('The page keeps loading').waitFor();
  await page.getByText('Message 1 could not be sent.').waitFor();
  expect(await findScreenProblems(page, 'workstation', '.kvm-panel')).toEqual([]);

  await driver.start('Command Prompt');
  for (const line of ['telnet evs1 25', 'HELO test', 'MAIL FROM:<user1@corp.example>', 'QUIT'])
    await type(line);
  await page.getByText('Sender OK').waitFor();
  await type('exit');
  expect((await exportRun(page)).log).toEqual([]);

  await driver.openScreen('WEB1');
  await page.getByRole('button', { name: 'Command Prompt', exact: true }).first().dblclick();
  await type('nlb stop');
  await setSpeed(page, '10×');
  await page.getByRole('button', { name: 'Workstation' }).click();
  await expect
    .poll(
      async () => {
        await driver.press('Connect');
        return page.getByText('Message 1 arrived in the Inbox.').count();
      },
      { timeout: 30_000 },
    )
    .toBe(1);
  expect(pageProblems(page)).toEqual([]);
});
