import type { FrameLocator, Page } from 'playwright-core';
import { expandDebrief } from '../screens/game-page.ts';
import { openWiringList, skipAhead } from './controls.ts';

type Screen = Page | FrameLocator;

const press = (screen: Screen, name: string) =>
  screen.getByRole('button', { name, exact: true }).press('Enter');
const currentObjective = (screen: Screen) => screen.getByRole('region', { name: 'Current objective' });
const debriefLink = (screen: Screen) => screen.getByRole('link', { name: 'View debrief' });

/** Goes from the title screen to the racks of level 00. */
export async function enterLevelZero(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Start now' }).click();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
}

/** Completes level 00 from the rack room, skipping ahead instead of waiting. Checks the progress it shows. */
export async function completeLevelZero(screen: Screen, afterFirstStep = async () => {}): Promise<void> {
  const objective = currentObjective(screen);
  await openWiringList(screen);
  await press(screen, 'Connect NODE2 · NIC1');
  await screen.getByRole('listbox', { name: 'Connect to' }).selectOption({ label: 'LAN-SW1 · 3' });
  await press(screen, 'Plug in');
  await objective.getByText('1 of 2', { exact: true }).waitFor();
  await objective.getByText('Start both cluster nodes').waitFor();
  await afterFirstStep();
  await press(screen, 'Press the power button on NODE2');
  // The startup runs by itself. A skip could pass this objective before the bar has shown it.
  await objective.getByText('Survive the failure of a server').waitFor();
  while (!(await debriefLink(screen).isVisible())) await skipAhead(screen);
}

/** Completes level 00, and checks its closing messages and that the debrief shows the same downtime. */
export async function playLevelZero(page: Page, afterFirstStep?: () => Promise<void>): Promise<void> {
  await completeLevelZero(page, afterFirstStep);
  await page.getByText('NODE2 took over from NODE1 automatically.').first().waitFor();
  await currentObjective(page).getByText('You have met all objectives.').waitFor();
  await page.getByText('You completed the level.').first().waitFor();
  const shown = await page.locator('.top-value dd').filter({ hasText: 'user-min' }).textContent();
  await debriefLink(page).press('Enter');
  await page.getByRole('heading', { level: 1, name: 'Level complete' }).waitFor();
  await page
    .getByRole('heading', { name: `Downtime: ${shown?.match(/[\d,]+/)?.[0]} user-minutes` })
    .waitFor();
  await expandDebrief(page);
}
