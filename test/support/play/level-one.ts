import { revealLab } from '../screens/course-map.ts';
import {
  addSecondNode,
  buildCluster,
  buildVirtualServer,
  createMsdtc,
  installExchange,
} from './build-cluster.ts';
import { clockAt, waitForRacksOrList } from './controls.ts';
import { createAccount, prepareDisks, prepareWindows } from './prepare-nodes.ts';
import type { UiDriver } from './ui-driver.ts';
import { button, completedObjective, fastForwardUntil, selectSpeed } from './ui-steps.ts';

/** Redundant cabling for the two nodes and their storage array. */
export const CABLES: readonly (readonly [string, string])[] = [
  ['NODE1/psu1', 'PDU-A/out2'],
  ['NODE1/psu2', 'UPS-A/out2'],
  ['NODE2/psu1', 'PDU-A/out3'],
  ['NODE2/psu2', 'UPS-A/out3'],
  ['ARRAY1/psu1', 'PDU-A/out4'],
  ['ARRAY1/psu2', 'UPS-A/out4'],
  ['NODE1/nic1', 'LAN-SW1/2'],
  ['NODE2/nic1', 'LAN-SW1/3'],
  ['NODE1/nic2', 'NODE2/nic2'],
  ['NODE1/hba1', 'ARRAY1/a0'],
  ['NODE1/hba2', 'ARRAY1/b0'],
  ['NODE2/hba1', 'ARRAY1/a1'],
  ['NODE2/hba2', 'ARRAY1/b1'],
];

/** Plays all of level 01, from the title screen to its debrief. */
export async function playLevelOne(driver: UiDriver, seed: number): Promise<void> {
  await enterFromTitle(driver, seed);
  await wireAndStart(driver);
  await prepareWindows(driver);
  await prepareDisks(driver);
  await createAccount(driver);
  await buildCluster(driver);
  await addSecondNode(driver);
  await createMsdtc(driver);
  await installExchange(driver);
  await buildVirtualServer(driver);
  await recoverFromFailure(driver);
  await openDebrief(driver);
}

/** Navigates from the title screen to the rack room as a new player would. */
async function enterFromTitle(driver: UiDriver, seed: number): Promise<void> {
  const { page } = driver;
  await driver.press(page.getByRole('link', { name: 'Learn', exact: true }));
  await driver.press(page.getByRole('link', { name: 'Library', exact: true }));
  const card = await revealLab(page, '01-first-cluster', (module) => driver.press(module));
  await driver.press(card.getByRole('link', { name: 'Build your first cluster' }));
  await driver.press(page.getByText('Repeat a specific run'));
  await driver.fill(page.getByLabel('Seed'), String(seed));
  await driver.press(button(page, 'Enter the rack room'));
  await page.getByRole('heading', { name: 'Level: Build your first cluster' }).waitFor({ state: 'attached' });
  // The list takes the focus when it opens, which would close the speed menu.
  await waitForRacksOrList(page);
  await selectSpeed(driver, 'Pause');
}

/** Connects every cable and starts the servers. */
async function wireAndStart(driver: UiDriver): Promise<void> {
  for (const [from, to] of CABLES) await driver.connect(from, to);
  const { page } = driver;
  await page.getByText('16 cables are connected.').waitFor();
  for (const node of ['NODE1', 'NODE2']) await driver.pressPower(node);
}

/** Waits for the failure, restores power to the failed node and waits for the level to complete. */
async function recoverFromFailure(driver: UiDriver): Promise<void> {
  const { page } = driver;
  await selectSpeed(driver, '60×');
  // A failure automatically resets the speed and displays the reason.
  await page.getByText('Speed was reset to 1×. Reception: Email is down.').first().waitFor();
  await clockAt(page, 1).waitFor();
  await fastForwardUntil(driver, completedObjective(driver, 'Survive a server failure'));
  await driver.press(button(page, 'Rack'));
  const inactiveLink = page.getByRole('list', { name: 'Inactive links' }).getByRole('listitem').first();
  const [failedNode] = ((await inactiveLink.textContent()) ?? '').split(' ');
  await driver.connect(`${failedNode}/psu1`, 'PDU-A/out5');
  await driver.connect(`${failedNode}/psu2`, 'UPS-A/out5');
  await driver.pressPower(failedNode ?? '');
  // The simulation pauses automatically when the level ends.
  await selectSpeed(driver, '60×');
  await page.getByRole('heading', { name: 'Level complete' }).waitFor();
}

async function openDebrief(driver: UiDriver): Promise<void> {
  await driver.press(driver.page.getByRole('link', { name: 'View debrief' }));
  await driver.page.getByRole('heading', { level: 1, name: 'Level complete' }).waitFor();
  await driver.press(driver.page.locator('summary', { hasText: 'All figures' }));
  await driver.press(driver.page.getByRole('button', { name: 'Replay', exact: true }));
}
