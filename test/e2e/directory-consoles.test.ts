import { describe, expect } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import type { Session } from '#session';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { SystemManagerDriver } from '../support/screens/system-manager-driver.ts';
import { desktopTour } from '../support/screens/tours/tour.ts';

const SHORT_PASSWORD = 'Short-0ne';

/** The password was reset only in Active Directory, without an LM hash, and NODE2 has left the cluster. */
function resetPasswordSession(): Session {
  const session = createTemplateSession('active-passive');
  const name = session.frame().world.cluster?.serviceAccount ?? '';
  const commands: readonly Command[] = [
    { type: 'setDomainPolicy', noLmHash: true },
    { type: 'resetPassword', name, password: SHORT_PASSWORD, mustChangePassword: false },
    { type: 'stopClusterService', node: 'NODE2' },
  ];
  for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
  session.advanceTo(ms(session.frame().world.now + minutes(2)));
  return session;
}

const servicePassword = desktopTour(
  'Service password',
  resetPasswordSession,
  'NODE2',
  async (driver, check) => {
    const { page } = driver;
    await driver.start('Administrative Tools', 'Services');
    await driver.row('Cluster Service').dblclick();
    const start = page
      .getByRole('dialog', { name: 'Cluster Service Properties' })
      .getByRole('button', { name: 'Start', exact: true });
    await start.press('Enter');
    await page.getByText(/^Error 1069/).waitFor();
    await driver.press('OK');
    await driver.tab('Log On');
    await page.getByLabel(/^Password/).fill(SHORT_PASSWORD);
    await page.getByRole('status').getByText('Enter the same password in both boxes.').waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.type(SHORT_PASSWORD);
    await driver.press('Apply');
    await page.getByText(/^The password was saved/).waitFor();
    await check('services, log on');
    await driver.tab('General');
    await start.press('Enter');
    await page.getByText('Service status: Starting').waitFor();
  },
);

const directoryAccess = desktopTour(
  'Directory Access',
  resetPasswordSession,
  'NODE1',
  async ({ page }, check) => {
    const driver = new SystemManagerDriver(page);
    const openTab = async () => {
      await driver.command(driver.row('EVS1'), 'Properties');
      await driver.tab('Directory Access');
    };
    await driver.open();
    await openTab();
    await page.getByRole('checkbox', { name: 'Automatically discover servers' }).press('Space');
    await page.getByRole('option', { name: /^DC1\..* available$/ }).click();
    await driver.press('Remove');
    await page
      .getByRole('status')
      .getByText(/^Add at least one domain controller/)
      .waitFor();
    await driver.press('Add...');
    await check('directory access, add');
    await driver.press('OK');
    await page.getByRole('option', { name: /^DC1\./ }).waitFor();
    await driver.press('OK');
    await openTab();
    await page.getByRole('listbox', { name: 'Manually configured domain controllers' }).waitFor();
    await check('directory access, manual');
    await driver.press('Cancel');

    await driver.start('Administrative Tools', 'Cluster Administrator');
    const name = page.getByRole('combobox', { name: /^Cluster or server name/ });
    await name.fill('MAILCLUS');
    await name.blur();
    await driver.press('OK');
    await page.getByText(/^Access is denied/).waitFor();
    await driver.press('OK');
    await name.fill('.');
    await name.blur();
    await driver.press('OK');
    await page.getByRole('treegrid', { name: 'Cluster tree' }).waitFor();
  },
);

describe('Active Directory in the consoles', () => defineScreenTests([servicePassword, directoryAccess]));
