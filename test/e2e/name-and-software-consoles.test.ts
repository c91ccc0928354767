import { describe, expect } from 'vitest';
import type { Session } from '#session';
import { injectFaults } from '../../src/app/sandbox/faults/fault-commands.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { tabAndPress } from '../support/class/pages.ts';
import { defineScreenTests } from '../support/screens/define-screen-tests.ts';
import { desktopTour } from '../support/screens/tours/tour.ts';

const TOOLS = 'Administrative Tools';
const name = { kind: 'resource', resource: 'EVS1 Network Name' } as const;
const node = { kind: 'node', node: 'NODE1' } as const;

const sessionWith = (faults: Parameters<typeof injectFaults>[1]) => (): Session => {
  const session = createTemplateSession('backups');
  injectFaults(session, faults);
  return session;
};

const names = desktopTour(
  'DNS and WINS',
  sessionWith([
    { fault: 'foreignRecord', target: name },
    { fault: 'staticWins', target: name },
  ]),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    const deleteByKeyboard = async (row: string) => {
      await driver.row(row).click();
      await page.keyboard.press('Delete');
      await page.getByRole('button', { name: 'Yes' }).press('Enter');
      await driver.row(row).waitFor({ state: 'detached' });
    };
    await driver.start(TOOLS, 'DNS and WINS');
    await driver.row('evs1').getByText('Account Unknown').click();
    await check('host records');
    await page.keyboard.press('Enter');
    await driver.tab('Security');
    expect(await page.getByLabel('Current owner:').inputValue()).toBe('Account Unknown');
    await check('record security');
    await driver.escape();
    await deleteByKeyboard('evs1');
    await driver.row('Static Mappings').click();
    await deleteByKeyboard('EVS1');
    await page.getByText('WINS has no static mappings.').waitFor();
    // Tab must be able to leave the empty list.
    await page.getByRole('separator', { name: /Static Mappings/ }).focus();
    await tabAndPress(page.getByRole('button', { name: 'Close DNS and WINS' }));
  },
);

const software = desktopTour(
  'Virus scanner, offloading and store memory',
  sessionWith([
    { fault: 'filterDriver', target: node },
    { fault: 'offloading', target: node },
    { fault: 'memoryFragmented', target: { kind: 'cluster' } },
  ]),
  'NODE1',
  async (driver, check) => {
    const { page } = driver;
    const restartNotice = page.getByText('This change takes effect when NODE1 restarts.');
    await driver.start('Control Panel', 'Change or Remove Programs');
    await driver.row('Virus Scanner').click();
    await driver.press('Remove');
    await driver.press('Yes');
    await restartNotice.waitFor();
    await driver.press('OK');
    await page.getByText('Restart to complete the removal').waitFor();
    await check('installed programs');
    await driver.start('Control Panel', 'Network Connections');
    await driver.openContextMenu(driver.row('Public'));
    await driver.pick('Properties');
    await driver.press('Configure...');
    await page.getByText('Allow TCP offloading').click();
    await check('adapter properties');
    await driver.press('OK');
    await restartNotice.waitFor();
    await driver.press('OK');
    await driver.press('Cancel');
    await driver.start('All Programs', 'Accessories', 'Windows Task Manager');
    await driver.tab('Performance');
    await page.getByText('21 MB', { exact: true }).waitFor();
    await check('store memory');
  },
);

describe('name and software consoles', () => defineScreenTests([names, software]));
