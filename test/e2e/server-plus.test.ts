import type { FrameLocator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { openLms, startLms } from '../support/lms/start-lms.ts';
import { createRepairDriver } from '../support/play/rack-pointer.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const TASK_TOPICS = ['Install and power rack equipment', 'Diagnose and replace failed hardware'];

const press = (page: Page | FrameLocator, name: string | RegExp) =>
  page.getByRole('button', { name }).last().press('Enter');

it('the first goal leads to a next step, the gaps, and an exam with tasks in the rack', async () => {
  const page = await sharedGamePage('#/practice');
  const firstSection = page.getByRole('heading', { level: 2 }).first();
  expect(await firstSection.textContent()).toBe('Prepare for CompTIA Server+');
  await page.getByRole('link', { name: 'View next step' }).press('Enter');
  await page.getByRole('heading', { name: /^Lab supplement for CompTIA Server\+/ }).waitFor();
  expect(await firstSection.textContent()).toBe('Next step');
  await page.getByRole('main').locator('[data-kind=primary]').press('Enter');
  await page.waitForURL(/#\/practice\/question\/.*\/server-plus\.racks$/);
  await press(page, 'End practice');
  await press(page, 'Practice: All questions for this exam');
  await page.waitForURL(/#\/practice\/question\/.*\/server-plus$/);
  await press(page, 'End practice');
  await page.getByRole('heading', { name: /^Not covered: \d+ of \d+/ }).waitFor();
  expect(await page.getByRole('main').textContent()).not.toMatch(/Microsoft/);
  expect(await page.locator('.task-links a').count()).toBe(4);
  // The rated topics must not be confused with CompTIA's numbered objectives.
  expect(await page.getByRole('main').textContent()).not.toMatch(/(?<!\d exam |Recovery )objective/);
  expect(await findScreenProblems(page, 'supplement readiness')).toEqual([]);
  await page.getByRole('link', { name: 'Server+ lab supplement' }).press('Enter');
  await press(page, 'Start exam');
  await press(page, 'Task 17, performance task');
  await press(page, 'Start task');
  await press(page, 'Wiring list');
  await page.getByRole('grid').waitFor();
  expect(await findScreenProblems(page, 'rack task wiring')).toEqual([]);
  await page.getByRole('link', { name: 'Back to tasks' }).press('Enter');
  await press(page, 'End exam');
  await page.getByRole('dialog').getByRole('button', { name: 'End exam' }).press('Enter');
  const disclaimer = page.getByText('This is an independent practice exam');
  expect(await disclaimer.textContent()).not.toContain('retired');
  // The first task was failed, and the second was skipped.
  for (const [index, topic] of TASK_TOPICS.entries()) {
    const review = page.locator('.exam-review > li').filter({ hasText: 'Performance task:' }).nth(index);
    await review.getByText(`Topic: ${topic}`).waitFor();
    await review.getByText('must have kept running').waitFor();
    await review.getByRole('group').getByRole('listitem').first().waitFor();
  }
  expect(await findScreenProblems(page, 'supplement result')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

it('a task is listed under every topic that it can count toward', async () => {
  const page = await sharedGamePage('#/practice/tasks');
  await page.getByText(/^0 of \d+ solved$/).waitFor();
  for (const name of TASK_TOPICS)
    expect(await page.getByRole('region', { name }).getByRole('link').allTextContents()).toContain(
      'Replace a failed power supply',
    );
});

it('a trainee solves a performance task by replacing a drive in the rack', async () => {
  const page = await sharedGamePage('#/practice/study/readiness/server-plus');
  await page.getByRole('link', { name: 'Repair a degraded RAID set' }).press('Enter');
  await page.waitForFunction(() => performance.getEntriesByName('room-playable').length > 0);
  const driver = createRepairDriver(page, 'drag');
  await driver.removePart('ARRAY1/bay6');
  await driver.installPart('ARRAY1/bay6', { sizeGb: 146 });
  expect(await findScreenProblems(page, 'rack task')).toEqual([]);
  await press(page, 'Check result');
  await page.getByRole('dialog', { name: 'All requirements are met', exact: true }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});

it('a SCORM package of the exam includes the rack', async () => {
  const { page, game } = await openLms(await startLms('server-plus'));
  for (const name of ['Start exam', 'Task 18, performance task', 'Start task', 'Wiring list'])
    await press(game, name);
  await game.getByRole('button', { name: 'Unplug NODE2 · HBA2' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
