import { expect, inject, it } from 'vitest';
import { pageProblems, workerBrowser } from '../support/browser.ts';
import { exportRun, importRun, openGamePage } from '../support/screens/game-page.ts';
import { sessionBeforeCommand } from '../support/screens/session-fixtures.ts';

it('the coach distinguishes the resource name from the network name, although both are labeled Name', async () => {
  const session = sessionBeforeCommand(
    (command) => command.type === 'createResource' && command.resourceType === 'Network Name',
  );
  const page = await openGamePage(await workerBrowser(), inject('baseUrl'));
  await importRun(page, session);
  await page.getByRole('button', { name: 'Yes, show me' }).click();
  const confirmation = page.getByText('Cluster resource "EVS1 Network Name" was created successfully.');
  const show = page.getByRole('region', { name: 'Coach' }).getByRole('button', { name: 'Show me' });
  while (!(await confirmation.isVisible())) {
    if (await show.isVisible()) await show.click();
    await page.waitForTimeout(300);
  }
  await page.getByRole('alertdialog').getByRole('button', { name: 'OK' }).click();
  expect((await exportRun(page)).log.at(-1)?.command).toMatchObject({
    type: 'createResource',
    resource: 'EVS1 Network Name',
    parameters: { networkName: 'EVS1' },
  });
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
