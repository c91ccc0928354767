import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect, inject, test } from 'vitest';
import { axeViolations } from '../support/axe.ts';
import { newPage, pageProblems, VIEWPORTS, workerBrowser } from '../support/browser.ts';
import { playLevelZero } from '../support/play/level-zero.ts';
import { revealLab } from '../support/screens/course-map.ts';
import { blockRackScene } from '../support/screens/game-page.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';

const baseUrl = inject('baseUrl');

/** A level in the format of the first release. */
const RELEASED = 'test/released/levels/05-a-log-that-lies';

/** Zips the files under a top-level folder, as archive tools typically do. */
function zipOf(folder: string, change: (text: string, name: string) => string = (text) => text): Buffer {
  const files = readdirSync(folder).map((name) => {
    const text = readFileSync(join(folder, name), 'utf8');
    return [`my-level/${name}`, strToU8(change(text, name))] as const;
  });
  return Buffer.from(zipSync(Object.fromEntries(files)));
}

async function chooseZip(page: Page, buffer: Buffer): Promise<void> {
  const file = { name: 'my-level.zip', mimeType: 'application/zip', buffer };
  await page.locator('input[accept*=zip]').setInputFiles(file);
}

async function openCourse(): Promise<Page> {
  const page = await sharedDesktopPage('#/course/library');
  await page.getByRole('heading', { name: 'Custom levels' }).waitFor();
  return page;
}

test('imports, plays, exports and deletes a level that has the same ID as a built-in level', async () => {
  const page = await newPage(await workerBrowser());
  await blockRackScene(page);
  await page.goto(`${baseUrl}#/course/library`);
  await page.getByRole('heading', { name: 'Custom levels' }).waitFor();
  const title = '<b>Mine</b> & “yours”';
  await chooseZip(
    page,
    zipOf('levels/00-first-five-minutes', (text, name) =>
      name === 'text.en.yaml' ? text.replace(/^title: .*/, `title: "${title}"`) : text,
    ),
  );
  await page.getByText('1 level was imported.').waitFor();
  const card = page.getByRole('article', { name: title });
  await card.getByText('Custom level 00').waitFor();
  expect(await axeViolations(page)).toEqual([]);

  await card.getByRole('link', { name: title }).click();
  await page.getByRole('heading', { name: title }).waitFor();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page.waitForURL(/#\/play\/own\.00-first-five-minutes/);
  await page.setViewportSize(VIEWPORTS.phone);
  await playLevelZero(page, async () => expect(await axeViolations(page)).toEqual([]));
  await page.setViewportSize(VIEWPORTS.laptop);

  await page.goto(`${baseUrl}#/course/library`);
  await card.getByText('Gold').waitFor();
  // The built-in level has not been played.
  await (await revealLab(page, '00-first-five-minutes')).getByText('Not yet completed').waitFor();

  const exported = page.waitForEvent('download');
  await card.getByRole('button', { name: 'Export' }).click();
  const zip = unzipSync(readFileSync(await (await exported).path()));
  for (const name of readdirSync('levels/00-first-five-minutes')) {
    const text = strFromU8(zip[`00-first-five-minutes/${name}`] ?? new Uint8Array());
    if (name !== 'text.en.yaml')
      expect(text).toBe(readFileSync(`levels/00-first-five-minutes/${name}`, 'utf8'));
    else expect(text).toContain(title);
  }
  expect(strFromU8(zip['00-first-five-minutes/created-with.txt'] ?? expect.fail())).toMatch(
    /^Created with Cluster Room [\d.]+\+[\da-f]{8}\n$/,
  );

  await card.getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await card.waitFor({ state: 'detached' });
  await page.goto(`${baseUrl}#/play/own.00-first-five-minutes`);
  await page.getByText('The page #/play/own.00-first-five-minutes was not found').waitFor();
  expect(pageProblems(page).filter((problem) => problem.startsWith('uncaught'))).toEqual([]);
});

test('imports a folder, asks before replacing an existing level and stops a validation', async () => {
  const page = await openCourse();
  const folder = page.locator('input[webkitdirectory]');
  await folder.setInputFiles(RELEASED);
  await page.getByText('Custom level 05').waitFor();
  await folder.setInputFiles(RELEASED);
  await page.getByRole('dialog').getByText('replace your current version of A log that lies.').waitFor();
  await page.getByRole('button', { name: 'Replace' }).click();
  await page.getByText('1 level was imported.').waitFor();

  await page.getByRole('button', { name: 'Validate' }).click();
  const validation = page.getByRole('region', { name: 'Validation results' });
  await validation.getByText(/run \d+ of \d+/).waitFor();
  await validation.getByRole('button', { name: 'Stop' }).click();
  await validation.waitFor({ state: 'detached' });

  await chooseZip(
    page,
    zipOf(RELEASED, (text) => text.replace(/^title: .*/m, 'title: Another level')),
  );
  await page.getByRole('button', { name: 'Keep both' }).click();
  await page.getByRole('article', { name: 'Another level' }).waitFor();
  await page.getByRole('article', { name: 'A log that lies' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

test('reports errors with the file, line and fix, and imports nothing', async () => {
  const page = await openCourse();
  const wrong = (text: string, name: string) =>
    name === 'level.yaml' ? text.replace('mailUsers: 120', 'mailUsers: 1.000') : text;
  await chooseZip(page, zipOf('levels/00-first-five-minutes', wrong));
  const problems = page.getByRole('alert');
  await problems.getByText('my-level/level.yaml:9:12').waitFor();
  await problems
    .getByText('1.000 is ambiguous. It could be either a decimal number or the whole number 1000.')
    .waitFor();
  const long = (text: string, name: string) =>
    name === 'level.yaml' ? text.replace(/^id: .*$/m, `id: 31-${'long'.repeat(20)}`) : text;
  await chooseZip(page, zipOf('levels/00-first-five-minutes', long));
  await problems.getByText('must be ≤ 60').waitFor();
  await chooseZip(page, Buffer.from('no zip at all'));
  await problems.getByText('The file is damaged or is not a ZIP archive.').waitFor();
  await chooseZip(page, Buffer.from(zipSync({ 'holidays.txt': strToU8('') })));
  await problems.getByText('The file level.yaml is missing.').waitFor();
  expect(await page.getByText('Custom level 00').count()).toBe(0);
});
