import type { Page } from 'playwright-core';
import { expandDebrief } from '../screens/game-page.ts';
import { skipAhead } from './controls.ts';
import { button } from './ui-steps.ts';

/** Plays level 00 from the rack room to its debrief, skipping ahead instead of waiting. */
export async function playLevelZero(page: Page): Promise<void> {
  await button(page, 'Open wiring list').press('Enter');
  await button(page, 'Connect NODE2 · NIC1').press('Enter');
  await page.getByRole('listbox', { name: 'Connect to' }).selectOption({ label: 'LAN-SW1 · 3' });
  await button(page, 'Plug in').press('Enter');
  await button(page, 'Press the power button on NODE2').press('Enter');
  const debrief = page.getByRole('link', { name: 'View debrief' });
  while (!(await debrief.isVisible())) await skipAhead(page);
  await debrief.press('Enter');
  await page.getByRole('heading', { level: 1, name: 'Level complete' }).waitFor();
  await expandDebrief(page);
}
