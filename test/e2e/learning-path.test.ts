import { expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { button } from '../support/play/ui-steps.ts';
import { waitForPendingWrites } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

it('a check explains a wrong answer, survives a reload, and is completed by a second try', async () => {
  const page = await sharedGamePage('#/learn/quorum/check');
  const answer = async (option: string) => {
    await page.getByRole('radio', { name: option }).check();
    await button(page, 'Check answer').click();
  };
  const answerTheRest = async () => {
    for (const option of ['It stops with the whole cluster.', '/resetquorumlog']) {
      await button(page, 'Continue').click();
      await answer(option);
    }
    await button(page, 'Continue').click();
  };
  await answer('Do nothing');
  await page.reload();
  await page.getByText('Not quite. The answer is: Move the Cluster Group to NODE1.').waitFor();
  await page.getByRole('button', { name: /NODE2.*Down/ }).waitFor();
  const problems = [...(await findScreenProblems(page, 'check question'))];
  await answerTheRest();
  await page.getByRole('heading', { name: '2 of 3 correct' }).waitFor();
  problems.push(...(await findScreenProblems(page, 'check result', 'main')));

  await page.getByRole('link', { name: 'Split brain and arbitration' }).click();
  await page.getByRole('button', { name: 'quorum disk', exact: true }).click();
  await page.getByRole('dialog', { name: /quorum disk/i }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Close' }).click();
  await button(page, 'Try again').click();
  await answer('Move the Cluster Group');
  await answerTheRest();
  await page.getByText('You have passed this check.').waitFor();
  await button(page, 'Continue').click();
  await page.getByRole('link', { name: 'Majority node set' }).waitFor();
  problems.push(...(await findScreenProblems(page, 'current products', 'main')));

  await button(page, 'Continue to module 7').click();
  await page.getByRole('link', { name: 'Skip', exact: true }).click();
  await page.getByRole('heading', { level: 1, name: 'Meet the cluster prerequisites' }).waitFor();
  await page.getByRole('link', { name: 'Skip this lab' }).click();
  await waitForPendingWrites(page);
  await page.goto(page.url().replace(/#.*/, '#/course'));
  await page.reload();
  await page.getByRole('region', { name: 'Up next' }).getByText('Decommission an Exchange node').waitFor();
  await page.locator('summary', { hasText: 'Module 6: Quorum' }).getByText('1 of 6 completed').waitFor();
  expect([...problems, ...pageProblems(page)]).toEqual([]);
});

it('the cluster view explains a problem only after the question is answered', async () => {
  const page = await sharedGamePage('#/learn/databases/check');
  await page.getByRole('button', { name: /Group EVS1 on NODE1/ }).waitFor();
  const explanation = page.getByText('A failover would not help');
  expect(await explanation.count()).toBe(0);
  const problems = await findScreenProblems(page, 'open check question');
  await page.getByRole('radio', { name: 'The stores remain dismounted.' }).check();
  await button(page, 'Check answer').click();
  await explanation.waitFor();
  expect([...problems, ...pageProblems(page)]).toEqual([]);
});

it.each([
  ['node-lifecycle/introduction/2', 'Runs Cluster Administrator'],
  ['failover-design/introduction/1', 'Failover Manager [FM]'],
  ['client-access/introduction/3', 'Discards the packets from B'],
])('the sketch of %s is drawn as readable text', async (screen, label) => {
  const page = await sharedGamePage(`#/learn/${screen}`);
  await page.getByText(label, { exact: true }).waitFor();
  expect([...(await findScreenProblems(page, screen)), ...pageProblems(page)]).toEqual([]);
});

it('an instructor presents an introduction without recording progress', async () => {
  const page = await sharedGamePage('#/learn/on-call/introduction/3?present&back=%23%2Fcourse');
  await button(page, 'Show what happens').click();
  await page.getByText('The answer is: It leaves Files in the Failed state.').waitFor();
  const problems = await findScreenProblems(page, 'presented introduction');
  await button(page, 'Finish').click();
  await page.getByRole('region', { name: 'Up next' }).getByText('Your first failover').waitFor();
  await page.getByRole('link', { name: 'Library' }).click();
  await page.getByRole('region', { name: 'Module 13: On call' }).getByText('0 of 6 completed').waitFor();
  expect([...problems, ...pageProblems(page)]).toEqual([]);
});

it('a swipe or the wheel on the rack of an introduction scrolls the page', async () => {
  const page = await newPage(await workerBrowser(), {
    viewport: { width: 390, height: 500 },
    hasTouch: true,
  });
  await page.goto(`${inject('baseUrl')}#/learn/hardware/introduction/1`);
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  const canvas = page.locator('.room-canvas canvas');
  await canvas.scrollIntoViewIfNeeded();
  const readTop = async () => (await canvas.boundingBox())?.y ?? Number.NaN;
  const [start, x, y] = [await readTop(), 195, Math.max(0, await readTop()) + 60];
  const devTools = await page.context().newCDPSession(page);
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...offsets: number[]) =>
    devTools.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: offsets.map((one) => ({ x, y: y + one })),
    });
  await touch('touchStart', 0);
  for (const offset of [20, 40, 60]) await touch('touchMove', offset);
  await touch('touchEnd');
  await expect.poll(readTop).toBeGreaterThan(start);

  await canvas.hover();
  const swiped = await readTop();
  await page.mouse.wheel(0, 200);
  await expect.poll(readTop).toBeLessThan(swiped);
  expect(pageProblems(page)).toEqual([]);
  await page.context().close();
});
