import { describe, expect, it } from 'vitest';
import type { Session } from '#session';
import { pageProblems } from '../support/browser.ts';
import { chooseAction, openComponentSelection } from '../support/play/exchange-setup.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import { answerMessageBox, button, openConsole, switchScreen } from '../support/play/ui-steps.ts';
import {
  cancelWizard,
  checkScreen,
  expectValueRejected,
  expectWizardBlocked,
  field,
  goBack,
  goToNextPage,
} from '../support/play/wizards.ts';
import { fullEvsSession, sessionBeforeDomainJoin } from '../support/screens/session-fixtures.ts';
import { logOn, submitInOrder } from '../support/screens/wizard-sessions.ts';
import { listSubmittedCommands, mountServerScreen, submitCommand } from '../support/server-screen/mount.ts';

/** Level 12, with a user who has no Exchange role logged on to NODE2. */
const plainUserAtNode2 = () => submitInOrder(fullEvsSession(), logOn('NODE2', 'eva'));

/** Level 08, with the clock on NODE2 one hour ahead. */
const runWithClockSkew = () =>
  submitInOrder(sessionBeforeDomainJoin(), [{ type: 'setClock', node: 'NODE2', aheadSeconds: 3_600 }]);

describe('the Exchange wizards', () => {
  /** Shows a server's screen, performs the steps and returns the commands that they submitted. */
  async function play(session: Session, node: string, steps: (driver: UiDriver) => Promise<void>) {
    const page = await mountServerScreen(session, node);
    await steps(createPointerDriver(page));
    expect(pageProblems(page)).toEqual([]);
    return listSubmittedCommands(page);
  }

  it('Setup reports missing preparation and changes nothing when canceled', async () => {
    const submitted = await play(runWithClockSkew(), 'NODE1', async (driver) => {
      await forestPrep(driver);
      await switchScreen(driver, 'NODE2');
      await joinDomain(driver);
    });
    // The log includes rejected commands.
    expect(submitted).toMatchObject([
      { type: 'joinDomain', node: 'NODE2' },
      { type: 'disconnectCable', port: 'NODE2/nic1' },
      { type: 'joinDomain', node: 'NODE2' },
    ]);
  });

  it('the delegation and mailbox move wizards validate input and support Back and Cancel', async () => {
    const submitted = await play(plainUserAtNode2(), 'NODE2', async (driver) => {
      await delegateWithoutRole(driver);
      await switchScreen(driver, 'NODE1');
      await delegate(driver);
      await moveMailboxes(driver);
    });
    expect(submitted).toMatchObject([
      { type: 'delegateExchange', account: 'Domain Admins', role: 'viewOnly' },
      { type: 'delegateExchange', account: 'eva' },
      { type: 'moveMailboxes', server: 'EVS1', toServer: 'EVS2', mailboxes: 119, beginsAt: '23:00' },
    ]);
  });
});

const NO_ROLE = /does not have the Exchange Full Administrator role for the organization/;

/**
 * Checks Computer Name Changes with an empty domain name, excessive clock skew (F-31) and no network
 * connection.
 */
async function joinDomain(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE2', ['Control Panel', 'System'], 'System Properties');
  await driver.press(window.getByRole('tab', { name: 'Computer Name' }));
  await driver.press(button(window, 'Change...'));
  const changes = window.getByRole('dialog', { name: 'Computer Name Changes' });
  await driver.press(changes.getByRole('radio', { name: 'Domain' }));
  expect(await button(changes, 'OK').isDisabled()).toBe(true);
  await driver.fill(field(changes, 'Domain name:'), 'corp.example');
  await driver.press(button(changes, 'OK'));
  await window
    .getByRole('alertdialog')
    .getByText(/The clock on NODE2 differs from the domain time by 60 minutes/)
    .waitFor();
  await answerMessageBox(driver, window, 'OK');
  await submitCommand(driver.page, { type: 'disconnectCable', port: 'NODE2/nic1' });
  await driver.press(button(changes, 'OK'));
  await window
    .getByRole('alertdialog')
    .getByText(/domain controller/)
    .waitFor();
  await answerMessageBox(driver, window, 'OK');
  await cancelWizard(driver, changes);
}

/** Any user can open the wizard, but it blocks changes that they lack permission to make (E-35). */
async function delegateWithoutRole(driver: UiDriver): Promise<void> {
  const path = ['Administrative Tools', 'Active Directory Users and Computers'];
  const window = await openConsole(driver, 'NODE2', path);
  const wizard = window.getByRole('dialog', { name: 'Exchange Administration Delegation Wizard' });
  await driver.menu(window.getByRole('menuitem', { name: 'Action' }), ['Delegate Exchange Control...']);
  await wizard.getByRole('heading', { name: /Welcome to the Exchange Administration/ }).waitFor();
  await goToNextPage(driver, wizard, 'Users or Groups');
  await wizard.getByRole('listbox', { name: 'Users and groups:' }).getByRole('option').first().click();
  await driver.press(button(wizard, 'Remove'));
  await expectWizardBlocked(wizard, NO_ROLE);
  await cancelWizard(driver, wizard);
}

/** Runs the delegation wizard. At least one Exchange Full Administrator must remain (E-35). */
async function delegate(driver: UiDriver): Promise<void> {
  const path = ['Administrative Tools', 'Active Directory Users and Computers'];
  const window = await openConsole(driver, 'NODE1', path);
  const wizard = window.getByRole('dialog', { name: 'Exchange Administration Delegation Wizard' });
  const control = window.getByRole('dialog', { name: 'Delegate Control' });
  const open = async () => {
    await driver.menu(window.getByRole('menuitem', { name: 'Action' }), ['Delegate Exchange Control...']);
    await goToNextPage(driver, wizard, 'Users or Groups');
  };
  await open();
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
  await checkScreen(driver, 'delegation users');
  const list = wizard.getByRole('listbox', { name: 'Users and groups:' });
  await list.getByRole('option').first().click();
  await driver.press(button(wizard, 'Remove'));
  await expectWizardBlocked(wizard, /is the only Exchange Full Administrator/);
  await cancelWizard(driver, wizard);
  await open();
  await driver.press(button(wizard, 'Add...'));
  await driver.press(button(control, 'OK'));
  await window.getByRole('alertdialog').getByText('Enter the name of a user or a group.').waitFor();
  await answerMessageBox(driver, window, 'OK');
  const account = control.getByRole('combobox', { name: 'Group or user:' });
  await driver.fill(account, 'nobody');
  await driver.press(button(control, 'OK'));
  await window.getByRole('alertdialog').getByText('The account was not found in the domain.').waitFor();
  await answerMessageBox(driver, window, 'OK');
  await driver.fill(account, 'corp\\domain admins');
  await checkScreen(driver, 'delegate control');
  await driver.press(button(control, 'OK'));
  await control.waitFor({ state: 'hidden' });
  await goToNextPage(driver, wizard, /Completing/);
  await checkScreen(driver, 'delegation summary');
  await goBack(driver, wizard, 1);
  await list.getByRole('option', { name: /Domain Admins: Exchange View Only/ }).waitFor();
  await driver.press(button(wizard, 'Add...'));
  await driver.fill(account, 'eva');
  await driver.choose(control.getByRole('button', { name: 'Role:' }), 'Exchange Administrator');
  await driver.press(button(control, 'OK'));
  await list.getByRole('option', { name: 'CORP\\eva: Exchange Administrator' }).waitFor();
  await goToNextPage(driver, wizard, /Completing/);
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/** Runs the Exchange Task Wizard and checks the errors for a missing destination store and invalid times. */
async function moveMailboxes(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', [
    'All Programs',
    'Microsoft Exchange',
    'Exchange System Manager',
  ]);
  const wizard = window.getByRole('dialog', { name: 'Exchange Task Wizard' });
  const tree = window.getByRole('treegrid', { name: 'Organization' });
  await driver.selectRow(tree, 'Mailbox Store (EVS1)');
  await driver.page.keyboard.press('ArrowRight');
  await driver.selectRow(tree, 'Mailboxes');
  const open = async () => {
    await driver.press(button(window, 'Exchange Tasks...'));
    await goToNextPage(driver, wizard, 'Available Tasks');
  };
  await open();
  await cancelWizard(driver, wizard);
  await open();
  await expectWizardBlocked(wizard, 'Select at least one mailbox.');
  await wizard.getByRole('row', { name: 'Sales (120)' }).press('Space');
  await driver.page.keyboard.press('ArrowRight');
  await wizard.locator('[role=row][aria-level="3"]').first().press('Space');
  const count = wizard.getByText('Selected mailboxes: 119');
  await count.waitFor();
  await goToNextPage(driver, wizard, 'Move Mailbox');
  const server = wizard.getByRole('button', { name: /^Server|Server$/ });
  await driver.choose(server, 'EVS1');
  await expectWizardBlocked(wizard, /The store .*was not found/);
  await driver.choose(server, 'EVS2');
  await goToNextPage(driver, wizard, 'Corrupted Messages');
  await goToNextPage(driver, wizard, 'Task Schedule');
  await driver.press(wizard.getByRole('checkbox', { name: /^Begin processing/ }));
  await expectValueRejected(
    driver,
    wizard,
    field(wizard, 'Begin at'),
    'noon',
    '"noon" is not a valid time. Enter a time in 24-hour format, such as 22:00.',
  );
  await expectValueRejected(
    driver,
    wizard,
    field(wizard, 'Begin at'),
    '24:00',
    '"24:00" is not a valid time',
  );
  await driver.fill(field(wizard, 'Begin at'), '23:00');
  await driver.press(wizard.getByRole('checkbox', { name: /^Cancel the task/ }));
  await expectValueRejected(driver, wizard, field(wizard, 'Cancel at'), '', /is not a valid time/);
  await driver.press(wizard.getByRole('checkbox', { name: /^Cancel the task/ }));
  await goToNextPage(driver, wizard, /Completing/);
  await goBack(driver, wizard, 4);
  expect(await count.isVisible()).toBe(true);
  for (const page of ['Move Mailbox', 'Corrupted Messages', 'Task Schedule', /Completing/])
    await goToNextPage(driver, wizard, page);
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/** ForestPrep has an extra page that asks for the Exchange administrator account. */
async function forestPrep(driver: UiDriver): Promise<void> {
  const setup = await openComponentSelection(driver, 'NODE1');
  await chooseAction(driver, setup, 'DomainPrep');
  await goToNextPage(driver, setup, 'Prerequisites');
  await expectWizardBlocked(setup, /Run ForestPrep first/);
  await goBack(driver, setup, 1);
  await chooseAction(driver, setup, 'ForestPrep');
  await goToNextPage(driver, setup, 'Administrator Account');
  await checkScreen(driver, 'setup, administrator account');
  const account = setup.getByRole('combobox', { name: 'Account:' });
  const proposed = await account.inputValue();
  await expectValueRejected(driver, setup, account, '', 'Enter a name.');
  await driver.fill(account, proposed);
  await goToNextPage(driver, setup, 'Prerequisites');
  await setup.getByText('All prerequisites are met.').waitFor();
  await goBack(driver, setup, 1);
  expect(await account.inputValue()).toBe(proposed);
  await cancelWizard(driver, setup);
}
