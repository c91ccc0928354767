import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { chooseAction, openComponentSelection } from '../support/play/exchange-setup.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { runAtPrompt } from '../support/play/prompt.ts';
import type { UiDriver } from '../support/play/ui-driver.ts';
import {
  answerMessageBox,
  button,
  fastForwardUntil,
  openConsole,
  switchScreen,
} from '../support/play/ui-steps.ts';
import {
  cancelWizard,
  expectValuesRejected,
  expectWizardBlocked,
  field,
  goBack,
  goToNextPage,
} from '../support/play/wizards.ts';
import { fullEvsSession, sessionBeforeDomainJoin } from '../support/screens/session-fixtures.ts';
import { listSubmittedCommands, mountServerScreen, submitCommand } from '../support/server-screen/mount.ts';

const PASSWORD = 'Heart-8eat';

function submitInOrder(session: Session, commands: readonly Command[]): Session {
  for (const command of commands) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    const wait = command.type === 'removeExchange' ? 15 : 3;
    session.advanceTo(ms(session.frame().world.now + minutes(wait)));
  }
  return session;
}

/**
 * Returns commands that create an account with no Exchange role, run `first`, and log the account on to the
 * node.
 */
const logOn = (node: string, name: string, first: readonly Command[] = []): readonly Command[] => [
  {
    type: 'createUser',
    name,
    displayName: name,
    password: PASSWORD,
    passwordNeverExpires: true,
    mustChangePassword: false,
  },
  ...first,
  { type: 'logOff', node },
  { type: 'logOn', node, account: name, password: PASSWORD },
];

/**
 * Returns level 11 with all three virtual servers offline on NODE1, the only node that still has Exchange.
 * NODE3 is evicted and has a standard user logged on. The user on NODE2 is only a local administrator.
 */
function oneExchangeLeft(): Session {
  const session = createSession({ level: getBuiltInLevel('11-the-last-one-out'), seed: 7 });
  session.advanceTo(ms(minutes(1)));
  const groups = ['EVS1', 'EVS2', 'EVS3'];
  return submitInOrder(session, [
    ...groups.map((group) => ({ type: 'offlineGroup', group }) as const),
    ...groups.slice(1).map((group) => ({ type: 'moveGroup', group, to: 'NODE1' }) as const),
    { type: 'stopClusterService', node: 'NODE3' },
    { type: 'evictNode', node: 'NODE3' },
    ...['NODE4', 'NODE3', 'NODE2'].map((node) => ({ type: 'removeExchange', node }) as const),
    ...logOn('NODE3', 'eva'),
    ...logOn('NODE2', 'bob', [
      { type: 'addToGroup', group: 'Administrators', account: 'bob', node: 'NODE2' },
    ]),
  ]);
}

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
      await expectSetupErrors(driver, 'NODE1', [
        ['Typical', 'Prerequisites', /Run ForestPrep first/],
        ['DomainPrep', 'Prerequisites', /Run ForestPrep first/],
      ]);
      await forestPrep(driver);
      await switchScreen(driver, 'NODE2');
      await expectSetupErrors(driver, 'NODE2', [['Typical', 'Prerequisites', /not a member of the domain/]]);
      await joinDomain(driver);
    });
    // The log includes rejected commands.
    expect(submitted).toMatchObject([
      { type: 'joinDomain', node: 'NODE2' },
      { type: 'disconnectCable', port: 'NODE2/nic1' },
      { type: 'joinDomain', node: 'NODE2' },
    ]);
  });

  it('Setup checks permissions, the Cluster service, the virtual server limit and removal from the last node', async () => {
    const submitted = await play(oneExchangeLeft(), 'NODE3', checkSetupOnEachNode);
    expect(submitted).toMatchObject([
      ...['EVS1', 'EVS2', 'EVS3'].map((group) => ({ type: 'moveGroup', group, to: 'NODE4' })),
      { type: 'stopClusterService', node: 'NODE1' },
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
      { type: 'moveMailboxes', server: 'EVS1', toServer: 'EVS2', mailboxes: 100, beginsAt: '23:00' },
    ]);
  });
});

const NO_ROLE = /does not have the Exchange Full Administrator role for the organization/;

/** Checks the Setup errors on each node when only one node still has Exchange. */
async function checkSetupOnEachNode(driver: UiDriver): Promise<void> {
  await expectSetupErrors(driver, 'NODE3', [
    ['Typical', 'Prerequisites', /eva is not an administrator on NODE3/],
    ['DomainPrep', 'Prerequisites', /eva is not an administrator on NODE3/],
  ]);
  await switchScreen(driver, 'NODE2');
  await expectSetupErrors(driver, 'NODE2', [['Typical', 'Prerequisites', NO_ROLE]]);
  await switchScreen(driver, 'NODE4');
  await expectSetupErrors(driver, 'NODE4', [
    ['Typical', 'Prerequisites', /already has the maximum number of Exchange Virtual Servers/],
  ]);
  await switchScreen(driver, 'NODE1');
  await expectSetupErrors(driver, 'NODE1', [
    ['Typical', null, 'Exchange is already installed on this computer.'],
    ['Remove', 'Prerequisites', /NODE1 hosts the virtual server EVS1/],
  ]);
  await checkLastNodeRemoval(driver);
}

/**
 * Exchange cannot be removed from its last node while any virtual server exists or the Cluster service is
 * stopped (E-71).
 */
async function checkLastNodeRemoval(driver: UiDriver): Promise<void> {
  const setup = await openComponentSelection(driver, 'NODE1');
  await chooseAction(driver, setup, 'Remove');
  await goToNextPage(driver, setup, 'Prerequisites');
  await runAtPrompt(
    driver,
    'NODE1',
    ['EVS1', 'EVS2', 'EVS3'].map((group) => [`cluster group ${group} /moveto:NODE4`, /NODE4/] as const),
  );
  await fastForwardUntil(driver, setup.getByText(/NODE1 is the last node with Exchange/));
  await expectWizardBlocked(setup, /Remove the virtual server EVS1 first/);
  await runAtPrompt(driver, 'NODE1', [['cluster node NODE1 /stop', /NODE1/]]);
  await fastForwardUntil(driver, setup.getByText(/the Cluster service is not running on this computer/));
  await expectWizardBlocked(setup, /the Cluster service is not running on this computer/);
  await cancelWizard(driver, setup);
}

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
  await driver.press(button(control, 'OK'));
  await control.waitFor({ state: 'hidden' });
  await goToNextPage(driver, wizard, /Completing/);
  await goBack(driver, wizard, 1);
  await list.getByRole('option', { name: /Domain Admins: Exchange View Only/ }).waitFor();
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
  const count = wizard.getByRole('textbox', { name: 'Number of mailboxes' });
  await driver.fill(count, '100');
  await driver.page.keyboard.press('Tab');
  await goToNextPage(driver, wizard, 'Move Mailbox');
  const server = wizard.getByRole('button', { name: /^Server|Server$/ });
  await driver.choose(server, 'EVS1');
  await expectWizardBlocked(wizard, /The store .*was not found/);
  await driver.choose(server, 'EVS2');
  await goToNextPage(driver, wizard, 'Corrupted Messages');
  await goToNextPage(driver, wizard, 'Task Schedule');
  await driver.press(wizard.getByRole('checkbox', { name: /^Begin processing/ }));
  await expectValuesRejected(driver, wizard, field(wizard, 'Begin at'), [
    ['noon', '"noon" is not a valid time. Enter a time in 24-hour format, such as 22:00.'],
    ['24:00', '"24:00" is not a valid time. Enter a time in 24-hour format, such as 22:00.'],
  ]);
  await driver.fill(field(wizard, 'Begin at'), '23:00');
  await driver.press(wizard.getByRole('checkbox', { name: /^Cancel the task/ }));
  await expectValuesRejected(driver, wizard, field(wizard, 'Cancel at'), [['', /is not a valid time/]]);
  await driver.press(wizard.getByRole('checkbox', { name: /^Cancel the task/ }));
  await goToNextPage(driver, wizard, /Completing/);
  await goBack(driver, wizard, 4);
  expect(await count.inputValue()).toBe('100');
  for (const page of ['Move Mailbox', 'Corrupted Messages', 'Task Schedule', /Completing/])
    await goToNextPage(driver, wizard, page);
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/**
 * Selects each Setup action and expects an error on the given page. A `null` page means Component Selection.
 */
async function expectSetupErrors(
  driver: UiDriver,
  node: string,
  cases: readonly (readonly [action: string, page: string | null, why: string | RegExp])[],
): Promise<void> {
  const setup = await openComponentSelection(driver, node);
  for (const [action, page, why] of cases) {
    await chooseAction(driver, setup, action);
    if (page !== null) await goToNextPage(driver, setup, page);
    await expectWizardBlocked(setup, why);
    if (page !== null) await goBack(driver, setup, 1);
  }
  await cancelWizard(driver, setup);
}

/** ForestPrep has an extra page that asks for the Exchange administrator account. */
async function forestPrep(driver: UiDriver): Promise<void> {
  const setup = await openComponentSelection(driver, 'NODE1');
  await chooseAction(driver, setup, 'ForestPrep');
  await goToNextPage(driver, setup, 'Administrator Account');
  const account = setup.getByRole('combobox', { name: 'Account:' });
  const proposed = await account.inputValue();
  await expectValuesRejected(driver, setup, account, [
    ['', 'Enter a name.'],
    ['nobody', 'The account was not found in the domain.'],
  ]);
  await driver.fill(account, proposed);
  await goToNextPage(driver, setup, 'Prerequisites');
  await setup.getByText('All prerequisites are met.').waitFor();
  await goBack(driver, setup, 1);
  expect(await account.inputValue()).toBe(proposed);
  await cancelWizard(driver, setup);
}
