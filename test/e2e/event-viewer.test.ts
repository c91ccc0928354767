import { describe, expect, it } from 'vitest';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { sessionNearEvent } from '../support/screens/session-fixtures.ts';
import { mountServerScreen } from '../support/server-screen/mount.ts';

const THREE_MINUTES_MS = 180_000;

describe('Event Viewer', () => {
  it('shows the full sequence of a failover on the surviving node', async () => {
    const page = await mountServerScreen(sessionNearEvent('fault.struck', THREE_MINUTES_MS), 'NODE2');
    const desk = new DesktopDriver(page);
    await desk.start('Administrative Tools', 'Event Viewer');
    const list = page.getByRole('grid', { name: 'System log on NODE2' });
    await list.getByRole('row').nth(1).waitFor();
    await desk.pick('View');
    await page.getByRole('menuitemcheckbox', { name: 'Oldest First' }).click();

    // Find the first symptom by keyboard.
    await page.keyboard.press('Control+f');
    await page.keyboard.type('no longer communicate with NODE1');
    await page.keyboard.press('Enter');
    await page.getByText('Found: 1123').waitFor();
    await page.keyboard.press('Escape');
    const properties = page.getByRole('dialog', { name: 'Event Properties' });
    await desk.pick('Action', 'Properties');
    const description = () => properties.getByLabel('Description:').inputValue();
    expect(await description()).toContain('NODE1');
    expect(await properties.getByText('What to do').count()).toBe(0);

    // Step through the later events: the failed node is removed, and its group fails over and comes online.
    const remainingIds = ['1135', '1153', '1201'];
    for (let steps = 0; remainingIds.length > 0 && steps < 60; steps += 1) {
      const facts = await properties.locator('.k-facts').textContent();
      if (remainingIds[0] !== undefined && facts?.includes(remainingIds[0])) remainingIds.shift();
      else await properties.getByRole('button', { name: 'Next event' }).press('Enter');
    }
    expect(remainingIds).toEqual([]);
    expect(await description()).toMatch(/online on this node/);

    // The event links to its reference entry.
    await properties.getByRole('button', { name: 'Open reference entry V-46' }).click();
    const entry = page.getByRole('dialog', { name: 'Event reference V-46' });
    expect(await entry.textContent()).toContain('Event 1205');
    await page.keyboard.press('Escape');
    await entry.waitFor({ state: 'detached' });
    await properties.getByRole('button', { name: 'OK' }).click();

    // Filter for warnings and errors.
    await desk.pick('View', 'Filter...');
    await page.getByText('Information', { exact: true }).last().click();
    await desk.press('OK');
    await page.getByRole('button', { name: 'Clear Filter' }).waitFor();
    for (const row of (await list.getByRole('row').all()).slice(1)) {
      expect(await row.textContent()).toMatch(/Warning|Error/);
      // A screen reader also reads the other columns, such as the time, source, category and event ID.
      expect(await row.getAttribute('aria-description')).toMatch(/\d\d:\d\d, [^,]+, [^,]+, \d+/);
    }
  });
});
