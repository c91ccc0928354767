import type { Locator } from 'playwright-core';
import type { UiDriver } from './ui-driver.ts';
import { button, clickNext, desktopOf, fastForwardUntil, openConsole, skipUntil } from './ui-steps.ts';

const PLAN = { networkMask: '255.255.0.0', privateMask: '255.255.255.0', controller: '10.1.0.10' };

/** The Cluster service account password. */
export const SERVICE_ACCOUNT_PASSWORD = 'Heart-8eat';

/** Assigns static IP addresses on both nodes. */
export async function prepareWindows(driver: UiDriver): Promise<void> {
  for (const [index, node] of ['NODE1', 'NODE2'].entries()) {
    await driver.openScreen(node);
    await fastForwardUntil(driver, button(desktopOf(driver, node), 'Start'));
    await setAddresses(driver, node, `10.1.0.2${index + 1}`, `192.168.10.${index + 1}`);
  }
}

async function setAddresses(
  driver: UiDriver,
  node: string,
  address: string,
  privateAddress: string,
): Promise<void> {
  const window = await openConsole(driver, node, ['Control Panel', 'Network Connections']);
  const list = window.getByRole('grid', { name: `Connections on ${node}` });
  const fill = async (connection: string, values: { address: string; mask: string; isPublic: boolean }) => {
    await driver.command(window, list, connection, ['Properties']);
    const sheet = window.getByRole('dialog', { name: `${connection} Properties` });
    await driver.press(button(sheet, 'Properties'));
    const tcpip = window.getByRole('dialog', { name: 'Internet Protocol (TCP/IP) Properties' });
    await driver.press(tcpip.getByRole('radio', { name: 'Use the following IP address:' }));
    await driver.fillAddress(tcpip, 'IP address', values.address);
    await driver.fillAddress(tcpip, 'Subnet mask', values.mask);
    if (values.isPublic) {
      await driver.fillAddress(tcpip, 'Default gateway', '10.1.0.1');
      await driver.fillAddress(tcpip, 'Preferred DNS server', PLAN.controller);
    } else {
      await driver.press(button(tcpip, 'Advanced...'));
      const advanced = window.getByRole('dialog', { name: 'Advanced TCP/IP Settings' });
      await driver.press(advanced.getByRole('tab', { name: 'DNS' }));
      await driver.press(advanced.getByRole('checkbox', { name: /^Register this connection/ }));
      await driver.press(advanced.getByRole('tab', { name: 'WINS' }));
      await driver.press(advanced.getByRole('radio', { name: 'Disable NetBIOS over TCP/IP' }));
      await driver.press(button(advanced, 'OK'));
    }
    await driver.press(button(tcpip, 'OK'));
    await driver.press(button(sheet, 'OK'));
    await list.getByRole('row').filter({ hasText: values.address }).waitFor();
  };
  const rename = async (before: string, after: string) => {
    await driver.command(window, list, before, ['Rename']);
    const dialog = window.getByRole('dialog', { name: 'Rename Connection' });
    await driver.fill(dialog.getByRole('textbox', { name: 'New name' }), after);
    await driver.press(button(dialog, 'OK'));
    await list.getByRole('row', { name: after }).waitFor();
  };
  const [first, second] = await readRowNames(list);
  await rename(second ?? '', 'Private');
  await rename(first ?? '', 'Public');
  await fill('Public', { address, mask: PLAN.networkMask, isPublic: true });
  await fill('Private', { address: privateAddress, mask: PLAN.privateMask, isPublic: false });
}

async function readRowNames(list: Locator): Promise<readonly string[]> {
  await list.getByRole('rowheader').first().waitFor();
  return list.getByRole('rowheader').allInnerTexts();
}

/** Initializes and partitions the two shared disks and assigns their drive letters. */
export async function prepareDisks(driver: UiDriver): Promise<void> {
  await driver.openScreen('NODE1');
  const window = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Disk Management']);
  const wizard = window.getByRole('dialog', { name: 'Initialize and Convert Disk Wizard' });
  for (let page = 0; page < 3; page += 1) await clickNext(driver, wizard);
  await driver.press(button(wizard, 'Finish'));
  await wizard.waitFor({ state: 'hidden' });
  const disks = [
    { number: 1, letter: 'Q:', label: 'Quorum' },
    { number: 2, letter: 'S:', label: 'Exchange' },
  ];
  for (const { number, letter, label } of disks) {
    const diskList = window.getByRole('listbox', { name: 'Disks on NODE1' });
    await driver.command(window, diskList, `Disk ${number}`, ['New Partition...']);
    const partition = window.getByRole('dialog', { name: 'New Partition Wizard' });
    for (let page = 0; page < 3; page += 1) await clickNext(driver, partition);
    await driver.choose(partition.getByRole('button', { name: /Drive letter:/ }), letter);
    await clickNext(driver, partition);
    await driver.fill(partition.getByRole('textbox', { name: 'Volume label' }), label);
    await clickNext(driver, partition);
    await driver.press(button(partition, 'Finish'));
    await skipUntil(driver, window.getByRole('option', { name: new RegExp(`${label}.*Healthy$`) }));
  }
}

/** Creates the Cluster service account. */
export async function createAccount(driver: UiDriver): Promise<void> {
  const window = await openConsole(driver, 'NODE1', [
    'Administrative Tools',
    'Active Directory Users and Computers',
  ]);
  const tree = window.getByRole('treegrid', { name: 'Directory' });
  await driver.selectRow(tree, 'Users');
  await driver.command(window, tree, 'Users', ['New', 'User']);
  const wizard = window.getByRole('dialog', { name: 'New Object - User' });
  await driver.fill(wizard.getByRole('textbox', { name: 'Full name' }), 'Cluster Service');
  await driver.fill(
    wizard.getByRole('textbox', { name: 'User logon name', exact: false }).first(),
    'svc-cluster',
  );
  await clickNext(driver, wizard);
  await driver.fill(wizard.getByLabel('Password:', { exact: true }), SERVICE_ACCOUNT_PASSWORD);
  await driver.fill(wizard.getByLabel('Confirm password'), SERVICE_ACCOUNT_PASSWORD);
  await driver.press(wizard.getByRole('checkbox', { name: 'User must change password at next logon' }));
  await driver.press(wizard.getByRole('checkbox', { name: 'Password never expires' }));
  await clickNext(driver, wizard);
  await driver.press(button(wizard, 'Finish'));
  await window.getByRole('row', { name: 'Cluster Service' }).waitFor();
}
