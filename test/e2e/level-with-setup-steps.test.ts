import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { exportRun, replayWithCli } from '../support/play/exported-run.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { button, completedObjective, openConsole, selectSpeed } from '../support/play/ui-steps.ts';

const REDUNDANT_CABLES = [
  ['NODE1/psu2', 'UPS-A/out3'],
  ['NODE2/psu2', 'UPS-A/out4'],
  ['ARRAY1/psu2', 'UPS-A/out5'],
  ['NODE1/hba2', 'ARRAY1/b0'],
  ['NODE2/hba2', 'ARRAY1/b1'],
] as const;

/** The setup steps of this level build the cluster before the trainee starts. */
describe('level 02, played by keyboard', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await workerBrowser();
  });

  it('starts with a working cluster and day-old logs, and produces a run that replays in Node.js', {
    timeout: 300_000,
  }, async () => {
    const page = await newPage(browser, { reducedMotion: true });
    await page.goto(`${inject('baseUrl')}#/play/02-two-of-everything?seed=3`);
    const driver = createKeyboardDriver(page);
    await page
      .getByRole('heading', { name: 'Level: Redundant power and storage paths' })
      .waitFor({ state: 'attached' });
    await selectSpeed(driver, 'Pause');

    // Event Viewer shows that the cluster was formed the day before.
    await driver.openScreen('NODE1');
    const viewer = await openConsole(driver, 'NODE1', ['Administrative Tools', 'Event Viewer']);
    const formed = viewer.getByRole('row').filter({ hasText: '1061' }).filter({ hasText: '3/10/05' });
    await formed.first().waitFor();
    await driver.press(page.getByRole('button', { name: 'Back to rack room' }));

    for (const [from, to] of REDUNDANT_CABLES) await driver.connect(from, to);
    await completedObjective(driver, 'Eliminate the single points of failure').waitFor();
    // Skip ahead. The power strip fails, and the level ends a minute later with no downtime.
    const toDebrief = page.getByRole('link', { name: 'View debrief' });
    while (!(await toDebrief.isVisible())) await driver.press(button(page, 'Next event'));
    await driver.press(toDebrief);
    await page.getByRole('heading', { level: 1, name: 'Level complete' }).waitFor();

    const saved = await exportRun(driver);
    const replayed = replayWithCli(saved.path);
    expect(replayed).toMatchObject({
      ok: true,
      seed: 3,
      hash: saved.hash,
      commands: REDUNDANT_CABLES.length,
    });
    expect(replayed.report).toMatchObject({ outcome: 'won', medal: 'gold', lostUserMs: 0 });
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });
});
