import type { Browser, Page } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { levelCalled } from '../levels/support.ts';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { chooseAction, toComponents } from '../support/play/exchange-setup.ts';
import type { Hands } from '../support/play/hands.ts';
import { answer, button, letTimePass, openConsole } from '../support/play/moves.ts';
import { pointerHands } from '../support/play/pointer-hands.ts';
import { atPrompt } from '../support/play/prompt.ts';
import { cancel, field, goBack, goOn, refused, refusedAll } from '../support/play/wizards.ts';
import { fullServer, withStranger } from '../support/screens/saves.ts';
import { exportRun, importRun, visit } from '../support/screens/visitor.ts';

const PASSWORD = 'Heart-8eat';

function doAll(session: Session, commands: readonly Command[]): Session {
  for (const command of commands) {
    const verdict = session.submit(command);
    if (!verdict.ok) throw new Error(`${command.type}: ${verdict.reason}`);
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
  const session = createSession({ level: levelCalled('11-the-last-one-out'), seed: 7 });
  session.advanceTo(ms(minutes(1)));
  const groups = ['EVS1', 'EVS2', 'EVS3'];
  return doAll(session, [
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
const plainUserAtNode2 = () => doAll(fullServer(), logOn('NODE2', 'eva'));

/** Level 08, with the clock on NODE2 one hour ahead. */
const lostStranger = () => doAll(withStranger(), [{ type: 'setClock', node: 'NODE2', aheadSeconds: 3_600 }]);

describe('the Exchange wizards', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  /** Opens the run in a browser, performs the steps and returns the commands that they submitted. */
  async function play(session: Session, steps: (hands: Hands) => Promise<void>) {
    const page: Page = await visit(browser, inject('baseUrl'));
    await importRun(page, session);
    await steps(pointerHands(page));
    const { log } = await exportRun(page);
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
    return log.slice(session.log().length).map(({ command }) => command);
  }

  it('Setup reports missing preparation and changes nothing when canceled', async () => {
    const deeds = await play(lostStranger(), async (hands) => {
      await hands.openScreen('NODE1');
      await refusedAt(hands, 'NODE1', [
        ['Typical', 'Prerequisites', /Run ForestPrep first/],
        ['DomainPrep', 'Prerequisites', /Run ForestPrep first/],
      ]);
      await forestPrep(hands);
      await hands.openScreen('NODE2');
      await refusedAt(hands, 'NODE2', [['Typical', 'Prerequisites', /not a member of the domain/]]);
      await joinDomain(hands);
    });
    // The log includes rejected commands.
    expect(deeds).toMatchObject([
      { type: 'joinDomain', node: 'NODE2' },
      { type: 'disconnectCable', port: 'NODE2/nic1' },
      { type: 'joinDomain', node: 'NODE2' },
    ]);
  });

  it('Setup checks permissions, the Cluster service, the virtual server limit and removal from the last node', async () => {
    const deeds = await play(oneExchangeLeft(), refuseNodes);
    expect(deeds).toMatchObject([
      ...['EVS1', 'EVS2', 'EVS3'].map((group) => ({ type: 'moveGroup', group, to: 'NODE4' })),
      { type: 'stopClusterService', node: 'NODE1' },
    ]);
  });

  it('the delegation and mailbox move wizards validate input and support Back and Cancel', async () => {
    const deeds = await play(plainUserAtNode2(), async (hands) => {
      await hands.openScreen('NODE2');
      await delegateWithoutRole(hands);
      await hands.openScreen('NODE1');
      await delegate(hands);
      await moveMailboxes(hands);
    });
    expect(deeds).toMatchObject([
      { type: 'delegateExchange', account: 'Domain Admins', role: 'viewOnly' },
      { type: 'moveMailboxes', server: 'EVS1', toServer: 'EVS2', mailboxes: 100, beginsAt: '23:00' },
    ]);
  });
});

const NO_ROLE = /does not have the Exchange Full Administrator role for the organization/;

/** Checks the Setup errors on each node when only one node still has Exchange. */
async function refuseNodes(hands: Hands): Promise<void> {
  await hands.openScreen('NODE3');
  await refusedAt(hands, 'NODE3', [
    ['Typical', 'Prerequisites', /eva is not an administrator on NODE3/],
    ['DomainPrep', 'Prerequisites', /eva is not an administrator on NODE3/],
  ]);
  await hands.openScreen('NODE2');
  await refusedAt(hands, 'NODE2', [['Typical', 'Prerequisites', NO_ROLE]]);
  await hands.openScreen('NODE4');
  await refusedAt(hands, 'NODE4', [
    ['Typical', 'Prerequisites', /already has the maximum number of Exchange Virtual Servers/],
  ]);
  await hands.openScreen('NODE1');
  await refusedAt(hands, 'NODE1', [
    ['Typical', null, 'Exchange is already installed on this computer.'],
    ['Remove', 'Prerequisites', /NODE1 hosts the virtual server EVS1/],
  ]);
  await lastOfAll(hands);
}

/**
 * Exchange cannot be removed from its last node while any virtual server exists or the Cluster service is
 * stopped (E-71).
 */
async function lastOfAll(hands: Hands): Promise<void> {
  const setup = await toComponents(hands, 'NODE1');
  await chooseAction(hands, setup, 'Remove');
  await goOn(hands, setup, 'Prerequisites');
  await atPrompt(
    hands,
    'NODE1',
    ['EVS1', 'EVS2', 'EVS3'].map((group) => [`cluster group ${group} /moveto:NODE4`, /NODE4/] as const),
  );
  await letTimePass(hands, setup.getByText(/NODE1 is the last node with Exchange/));
  await refused(setup, /Remove the virtual server EVS1 first/);
  await atPrompt(hands, 'NODE1', [['cluster node NODE1 /stop', /NODE1/]]);
  await letTimePass(hands, setup.getByText(/the Cluster service is not running on this computer/));
  await refused(setup, /the Cluster service is not running on this computer/);
  await cancel(hands, setup);
}

/**
 * Checks Computer Name Changes with an empty domain name, excessive clock skew (F-31) and no network
 * connection.
 */
async function joinDomain(hands: Hands): Promise<void> {
  const window = await openConsole(hands, 'NODE2', ['Control Panel', 'System'], 'System Properties');
  await hands.press(window.getByRole('tab', { name: 'Computer Name' }));
  await hands.press(button(window, 'Change...'));
  const changes = window.getByRole('dialog', { name: 'Computer Name Changes' });
  await hands.press(changes.getByRole('radio', { name: 'Domain' }));
  expect(await button(changes, 'OK').isDisabled()).toBe(true);
  await hands.write(field(changes, 'Domain name:'), 'corp.example');
  await hands.press(button(changes, 'OK'));
  await window
    .getByRole('alertdialog')
    .getByText(/The clock on NODE2 differs from the domain time by 60 minutes/)
    .waitFor();
  await answer(hands, window, 'OK');
  await hands.press(button(hands.page.getByRole('complementary'), 'Open wiring list'));
  await hands.press(button(hands.page, 'Unplug NODE2 · NIC1'));
  await hands.openScreen('NODE2');
  await hands.press(button(changes, 'OK'));
  await window
    .getByRole('alertdialog')
    .getByText(/domain controller/)
    .waitFor();
  await answer(hands, window, 'OK');
  await cancel(hands, changes);
}

/** Any user can open the wizard, but it blocks changes that they lack permission to make (E-35). */
async function delegateWithoutRole(hands: Hands): Promise<void> {
  const path = ['Administrative Tools', 'Active Directory Users and Computers'];
  const window = await openConsole(hands, 'NODE2', path);
  const wizard = window.getByRole('dialog', { name: 'Exchange Administration Delegation Wizard' });
  await hands.menu(window.getByRole('menuitem', { name: 'Action' }), ['Delegate Exchange Control...']);
  await goOn(hands, wizard, 'Users or Groups');
  await wizard.getByRole('listbox', { name: 'Users and groups:' }).getByRole('option').first().click();
  await hands.press(button(wizard, 'Remove'));
  await refused(wizard, NO_ROLE);
  await cancel(hands, wizard);
}

/** Runs the delegation wizard. At least one Exchange Full Administrator must remain (E-35). */
async function delegate(hands: Hands): Promise<void> {
  const path = ['Administrative Tools', 'Active Directory Users and Computers'];
  const window = await openConsole(hands, 'NODE1', path);
  const wizard = window.getByRole('dialog', { name: 'Exchange Administration Delegation Wizard' });
  const control = window.getByRole('dialog', { name: 'Delegate Control' });
  const open = async () => {
    await hands.menu(window.getByRole('menuitem', { name: 'Action' }), ['Delegate Exchange Control...']);
    await goOn(hands, wizard, 'Users or Groups');
  };
  await open();
  expect(await button(wizard, 'Next >').isDisabled()).toBe(true);
  const list = wizard.getByRole('listbox', { name: 'Users and groups:' });
  await list.getByRole('option').first().click();
  await hands.press(button(wizard, 'Remove'));
  await refused(wizard, /is the only Exchange Full Administrator/);
  await cancel(hands, wizard);
  await open();
  await hands.press(button(wizard, 'Add...'));
  await hands.press(button(control, 'OK'));
  await window.getByRole('alertdialog').getByText('Enter the name of a user or a group.').waitFor();
  await answer(hands, window, 'OK');
  const account = control.getByRole('combobox', { name: 'Group or user:' });
  await hands.write(account, 'nobody');
  await hands.press(button(control, 'OK'));
  await window.getByRole('alertdialog').getByText('The account was not found in the domain.').waitFor();
  await answer(hands, window, 'OK');
  await hands.write(account, 'corp\\domain admins');
  await hands.press(button(control, 'OK'));
  await control.waitFor({ state: 'hidden' });
  await goOn(hands, wizard, /Completing/);
  await goBack(hands, wizard, 1);
  await list.getByRole('option', { name: /Domain Admins: Exchange View Only/ }).waitFor();
  await goOn(hands, wizard, /Completing/);
  await hands.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/** Runs the Exchange Task Wizard and checks the errors for a missing destination store and invalid times. */
async function moveMailboxes(hands: Hands): Promise<void> {
  const window = await openConsole(hands, 'NODE1', [
    'All Programs',
    'Microsoft Exchange',
    'Exchange System Manager',
  ]);
  const wizard = window.getByRole('dialog', { name: 'Exchange Task Wizard' });
  const tree = window.getByRole('treegrid', { name: 'Organization' });
  await hands.selectRow(tree, 'Mailbox Store (EVS1)');
  await hands.page.keyboard.press('ArrowRight');
  await hands.selectRow(tree, 'Mailboxes');
  const open = async () => {
    await hands.press(button(window, 'Exchange Tasks...'));
    await goOn(hands, wizard, 'Available Tasks');
  };
  await open();
  await cancel(hands, wizard);
  await open();
  const count = wizard.getByRole('textbox', { name: 'Number of mailboxes' });
  await hands.write(count, '100');
  await hands.page.keyboard.press('Tab');
  await goOn(hands, wizard, 'Move Mailbox');
  const server = wizard.getByRole('button', { name: /^Server|Server$/ });
  await hands.choose(server, 'EVS1');
  await refused(wizard, /The store .*was not found/);
  await hands.choose(server, 'EVS2');
  await goOn(hands, wizard, 'Corrupted Messages');
  await goOn(hands, wizard, 'Task Schedule');
  await hands.press(wizard.getByRole('checkbox', { name: /^Begin processing/ }));
  await refusedAll(hands, wizard, field(wizard, 'Begin at'), [
    ['noon', '"noon" is not a valid time. Enter a time in 24-hour format, such as 22:00.'],
    ['24:00', '"24:00" is not a valid time. Enter a time in 24-hour format, such as 22:00.'],
  ]);
  await hands.write(field(wizard, 'Begin at'), '23:00');
  await hands.press(wizard.getByRole('checkbox', { name: /^Cancel the task/ }));
  await refusedAll(hands, wizard, field(wizard, 'Cancel at'), [['', /is not a valid time/]]);
  await hands.press(wizard.getByRole('checkbox', { name: /^Cancel the task/ }));
  await goOn(hands, wizard, /Completing/);
  await goBack(hands, wizard, 4);
  expect(await count.inputValue()).toBe('100');
  for (const page of ['Move Mailbox', 'Corrupted Messages', 'Task Schedule', /Completing/])
    await goOn(hands, wizard, page);
  await hands.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
}

/**
 * Selects each Setup action and expects an error on the given page. A `null` page means Component Selection.
 */
async function refusedAt(
  hands: Hands,
  node: string,
  cases: readonly (readonly [action: string, page: string | null, why: string | RegExp])[],
): Promise<void> {
  const setup = await toComponents(hands, node);
  for (const [action, page, why] of cases) {
    await chooseAction(hands, setup, action);
    if (page !== null) await goOn(hands, setup, page);
    await refused(setup, why);
    if (page !== null) await goBack(hands, setup, 1);
  }
  await cancel(hands, setup);
}

/** ForestPrep has an extra page that asks for the Exchange administrator account. */
async function forestPrep(hands: Hands): Promise<void> {
  const setup = await toComponents(hands, 'NODE1');
  await chooseAction(hands, setup, 'ForestPrep');
  await goOn(hands, setup, 'Administrator Account');
  const account = setup.getByRole('combobox', { name: 'Account:' });
  const proposed = await account.inputValue();
  await refusedAll(hands, setup, account, [
    ['', 'Enter a name.'],
    ['nobody', 'The account was not found in the domain.'],
  ]);
  await hands.write(account, proposed);
  await goOn(hands, setup, 'Prerequisites');
  await setup.getByText('All prerequisites are met.').waitFor();
  await goBack(hands, setup, 1);
  expect(await account.inputValue()).toBe(proposed);
  await cancel(hands, setup);
}
