import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, inject, it } from 'vitest';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { exportRun, replay } from '../support/play/exported-run.ts';
import { keyboardHands } from '../support/play/keyboard-hands.ts';
import { button, objectiveDone, openConsole, setPace } from '../support/play/moves.ts';

const SECOND_WAYS = [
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
    const hands = keyboardHands(page);
    await page
      .getByRole('heading', { name: 'Level Redundant power and storage paths' })
      .waitFor({ state: 'attached' });
    await setPace(hands, 'Pause');

    // Event Viewer shows that the cluster was formed the day before.
    await hands.openScreen('NODE1');
    const viewer = await openConsole(hands, 'NODE1', ['Administrative Tools', 'Event Viewer']);
    const formed = viewer.getByRole('row').filter({ hasText: '1061' }).filter({ hasText: '3/10/05' });
    await formed.first().waitFor();
    await hands.press(page.getByRole('button', { name: 'Back to rack room' }));

    for (const [from, to] of SECOND_WAYS) await hands.connect(from, to);
    await objectiveDone(hands, 'Eliminate the single points of failure').waitFor();
    // Skip ahead. The power strip fails, and the level ends a minute later with no downtime.
    const toDebrief = page.getByRole('link', { name: 'View debrief' });
    while (!(await toDebrief.isVisible())) await hands.press(button(page, 'Next event'));
    await hands.press(toDebrief);
    await page.getByRole('heading', { level: 1, name: 'Level complete' }).waitFor();

    const saved = await exportRun(hands);
    const replayed = replay(saved.path);
    expect(replayed).toMatchObject({ ok: true, seed: 3, hash: saved.hash, commands: SECOND_WAYS.length });
    expect(replayed.report).toMatchObject({ outcome: 'won', medal: 'gold', lostUserMs: 0 });
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });
});
