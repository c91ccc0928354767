import { expect, it, onTestFinished } from 'vitest';
import texts from '../../src/i18n/locales/en/class.json' with { type: 'json' };
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { openStandaloneForm } from '../support/class/pages.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/free-port.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { createTempDataFolder } from '../unit/cli/data-folder.ts';

it('shows the errors in a lesson, and loads one with warnings only after confirmation', async () => {
  const server = new ServerProcess(await findFreePort(), ['--data', createTempDataFolder({}).folder]);
  onTestFinished(async () => void (await server.kill()));
  await server.start();
  const page = await newPage(await workerBrowser());
  onTestFinished(() => page.close());
  await page.goto(`${server.url}/#/trainer`);
  await page.getByLabel('Password').fill(server.password);
  await page.keyboard.press('Enter');
  await openStandaloneForm(page, 'class');
  await page.getByLabel('Level').selectOption('06-somebody-elses-cluster');
  await page.getByRole('button', { name: 'Create class' }).click();
  await page.getByRole('button', { name: texts.desk.plan }).click();
  const dialog = page.getByRole('dialog');
  const choose = (target: string) => {
    const buffer = Buffer.from(`- minute: 5\n  say: Watch\n  fault: power\n  target: { ${target} }`);
    return dialog
      .locator('input[type=file]')
      .setInputFiles({ name: 'monday.yaml', mimeType: 'text/yaml', buffer });
  };
  const confirm = dialog.getByRole('button', { name: 'Load anyway' });
  const rows = () => dialog.locator('tbody tr').count();

  await choose('kind: node, node: NODE9');
  await dialog
    .getByRole('alert')
    .getByText(/monday\.yaml, line 4: .*NODE9.*NODE1/)
    .waitFor();
  expect(await confirm.count()).toBe(0);

  await choose('kind: ownerOfGroup, group: Sales');
  await confirm.waitFor();
  expect(await findScreenProblems(page, 'lesson-warnings')).toEqual([]);
  expect(await rows()).toBe(0);
  await confirm.press('Enter');
  await expect.poll(rows, { timeout: 30_000 }).toBe(2);
  expect(await dialog.locator(':focus').textContent()).toBe(texts.plan.load);

  await choose('kind: node, node: NODE1');
  await expect.poll(rows, { timeout: 30_000 }).toBe(4);
  expect(pageProblems(page)).toEqual([]);
});
