import { expect, it } from 'vitest';
import { createSession, runScript } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { pageProblems } from '../support/browser.ts';
import { skipButton } from '../support/play/controls.ts';
import { createPointerDriver } from '../support/play/pointer-driver.ts';
import { skipUntil } from '../support/play/ui-steps.ts';
import { importRun } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedDesktopPage } from '../support/screens/shared-page.ts';
import { playNeedlessRestart } from '../support/timed-run.ts';

it('the debrief of a case explains the cause, the clues, the fix and the mistake', async () => {
  const page = await sharedDesktopPage();
  await importRun(page, playNeedlessRestart({ component: 'NODE1', cause: 'clockSkew' }));
  const mistake = page.getByRole('region', { name: 'Findings' });
  await mistake.getByText(/you restarted NODE1/).waitFor();
  const headings = await page
    .locator('#debrief-lessons')
    .getByRole('heading', { level: 2 })
    .allTextContents();
  expect(headings.slice(0, 3)).toEqual(['Root cause', 'Clues', 'The right fix']);
  const causes = await page.getByRole('region', { name: 'Root cause' }).textContent();
  await page.locator('.timeline-label', { hasText: 'Mistake: Restart NODE1' }).waitFor();
  expect(causes).toContain('Clock skew (NODE2)');
  expect(causes).toContain('You named the right cause but the wrong component.');
  expect(causes).toContain('Windows stopped responding (NODE2)');
  expect(await findScreenProblems(page, 'debrief of a case')).toEqual([]);
  await mistake.getByRole('button', { name: 'Show on timeline' }).first().press('Enter');
  expect(await page.getByRole('slider', { name: 'Timeline' }).getAttribute('aria-valuenow')).toBe('0');
  expect(pageProblems(page)).toEqual([]);
});

it('the debrief lists the paused node first and replays the failure with that weakness fixed', async () => {
  const level = getBuiltInLevel('06-somebody-elses-cluster');
  const withoutResume = level.reference.filter(({ command }) => command.type !== 'resumeNode');
  const session = createSession({ level, seed: 1 });
  runScript(session, withoutResume, level.setup.deadlineMs + 1);
  const page = await sharedDesktopPage();
  await importRun(page, session);
  const first = page
    .getByRole('region', { name: 'Findings' })
    .getByRole('listitem')
    .filter({ hasText: 'NODE2 is paused' });
  await first.getByText('A timely fix saves 102,391 user-minutes of downtime.').waitFor();
  expect(
    await page.getByRole('region', { name: 'Findings' }).getByRole('listitem').first().textContent(),
  ).toContain('NODE2 is paused');
  await first.getByRole('button', { name: 'Try it with the fix' }).click();
  await skipButton(page).waitFor();
  // The failure occurs in one minute. The resulting debrief must show the predicted downtime.
  const close = page.getByRole('button', { name: 'Close incident…' });
  await skipUntil(createPointerDriver(page), close);
  await close.click();
  await page.getByRole('button', { name: 'Close without a diagnosis' }).click();
  await page.getByRole('link', { name: 'View debrief' }).click();
  await page.getByRole('heading', { name: 'Downtime: 856 user-minutes' }).waitFor();
  expect(pageProblems(page)).toEqual([]);
});
