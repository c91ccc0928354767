import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { importFile } from '../support/screens/game-page.ts';
import { saveFileFor, sessionBeforeCommand } from '../support/screens/session-fixtures.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

/** Uploads raw bytes through the file import control. */
const uploadBytes = (page: Page, buffer: Buffer) =>
  importFile(page, { name: 'run.json', mimeType: 'application/json', buffer });

describe('an imported file', () => {
  let page: Page;
  beforeEach(async () => {
    page = await sharedDesktopPage();
  });

  it('opens if it was saved as UTF-16', async () => {
    const save = JSON.stringify(saveFileFor(sessionBeforeCommand(({ type }) => type === 'createCluster')));
    await uploadBytes(page, Buffer.from(`\ufeff${save}`, 'utf16le'));
    await page.locator('.top-clock').waitFor();
    expect(pageProblems(page)).toEqual([]);
  });

  it('is rejected with an explanation if it is invalid', async () => {
    await uploadBytes(page, Buffer.from([0x7b, 0xcf, 0xf0]));
    await page.getByRole('alert').getByText('is not in JSON format').waitFor();
    await uploadBytes(page, Buffer.from('['.repeat(1_000_000)));
    await page.getByRole('alert').getByText('nested more than 100 levels deep').waitFor();
    expect(pageProblems(page)).toEqual([]);
  });
});
