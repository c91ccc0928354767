import { expect, it } from 'vitest';
import { pageProblems } from '../support/browser.ts';
import { exportRun, replayWithCli } from '../support/play/exported-run.ts';
import { createKeyboardDriver } from '../support/play/keyboard-driver.ts';
import { playLevelOne } from '../support/play/level-one.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { LONG_TIMEOUTS } from '../support/timeouts.ts';

const SEED = 11;
const ONE_DIGIT = { minimumFractionDigits: 1, maximumFractionDigits: 1 };

it('level 01 can be completed by keyboard, and its save replays identically in Node.js', {
  timeout: LONG_TIMEOUTS.playthrough,
}, async () => {
  const page = await sharedDesktopPage();
  const driver = createKeyboardDriver(page);
  await playLevelOne(driver, SEED);
  const saved = await exportRun(driver);
  const replayed = await replayWithCli(saved.path);
  expect(replayed).toMatchObject({ ok: true, seed: SEED, hash: saved.hash });
  expect(replayed.commands).toBeGreaterThan(40);
  expect(replayed.report).toMatchObject({ outcome: 'won', medal: 'gold' });
  const lost = new Intl.NumberFormat('en', ONE_DIGIT).format(replayed.report.lostUserMs / 60_000);
  const shown = page.getByRole('region', { name: 'Result' }).getByRole('definition').first();
  expect(await shown.textContent()).toBe(lost);
  expect(pageProblems(page)).toEqual([]);
});
