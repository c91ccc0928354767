import { describe, expect, it } from 'vitest';
import { VIEWPORTS } from '../support/browser.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { sessionNearEvent } from '../support/screens/session-fixtures.ts';
import { mountServerScreen } from '../support/server-screen/mount.ts';

const THREE_MINUTES_MS = 180_000;

describe('cluster.log', () => {
  it('shows details on the surviving node that Event Viewer omits', async () => {
    const page = await mountServerScreen(sessionNearEvent('fault.struck', THREE_MINUTES_MS), 'NODE2');
    const desk = new DesktopDriver(page);
    await desk.start('All Programs', 'Accessories', 'cluster.log - Notepad');
    const list = page.getByRole('listbox', { name: 'cluster.log on NODE2' });
    const lines = list.getByRole('option');
    await lines.first().waitFor();
    expect(await lines.count()).toBeLessThanOrEqual(200);

    // The log opens at its last line and stays there when the window shrinks, until the user scrolls up.
    const isAtEnd = () =>
      list.evaluate((box) => box.scrollHeight - box.clientHeight - box.scrollTop < 8, undefined);
    await expect.poll(isAtEnd).toBe(true);
    await page.setViewportSize(VIEWPORTS.phone);
    await expect.poll(isAtEnd).toBe(true);
    await list.hover();
    await page.mouse.wheel(0, -300);
    await expect.poll(isAtEnd).toBe(false);
    await page.setViewportSize(VIEWPORTS.laptop);

    // Find the quorum arbitration by keyboard.
    await page.keyboard.press('Control+f');
    await page.keyboard.type('bus reset');
    await page.keyboard.press('Enter');
    await page.getByText(/^Found: .*Physical Disk <Disk Q:>: Arbitration started/).waitFor();
    await page.keyboard.press('Escape');
    const chosen = list.getByRole('option', { selected: true });
    expect(await chosen.textContent()).toMatch(
      /^[0-9a-f]{8}\.[0-9a-f]{8}::2005\/03\/\d\d-\d\d:\d\d:\d\d\.\d{3} INFO Physical Disk <Disk Q:>/,
    );
    const about = page.getByRole('region', { name: 'About the selected line' });
    expect(await about.textContent()).toContain('A resource DLL logs messages');

    // The next line is a regroup stage, which the details pane explains.
    await chosen.click();
    await page.keyboard.press('ArrowDown');
    await page.getByText(/^Regroup is the multistage process/).waitFor();
    expect(await chosen.textContent()).toContain('[RGP] Regroup stage 2');

    // Copy the line.
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.keyboard.press('Control+c');
    await page.getByText('The line was copied.').waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(await chosen.textContent());

    // Go to a line by number and check its explanation.
    await page.keyboard.press('Control+g');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type('1');
    await page.keyboard.press('Enter');
    await expect.poll(() => chosen.textContent()).toBe(await lines.first().textContent());
    expect(await about.textContent()).toMatch(/^.+\. \([A-Z]-\d+\)/);

    // Filter for warnings and errors.
    await desk.pick('View');
    await page.getByRole('menuitemcheckbox', { name: 'Only Warnings and Errors' }).click();
    await page.getByRole('button', { name: 'Clear Filter' }).waitFor();
    for (const text of await lines.allTextContents()) expect(text).toMatch(/ (WARN|ERR {2})/);
  });
});
