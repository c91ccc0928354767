import { expect, it } from 'vitest';
import { ms } from '#kernel';
import { createSession, runScript } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems, workerBrowser } from '../support/browser.ts';
import { exportRun, importRun, seedBrowserStore } from '../support/screens/game-page.ts';
import { findScreenProblems } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

it('gives everyone who has reached it the same daily challenge and includes its link in a shared result', async () => {
  const browser = await workerBrowser();
  const page = await sharedGamePage('#/course/library');
  await page.getByRole('heading', { name: 'Modules' }).waitFor();
  expect(await page.getByText('Daily challenge').count()).toBe(0);
  await seedBrowserStore(page, 'progress', { version: 1, levels: {}, steps: listBuiltInLevelIds() });
  await page.reload();
  await page.getByRole('link', { name: 'Start challenge' }).click();
  await page.waitForURL(/#\/brief\/\d\d-[a-z-]+\?seed=\d{8}$/);
  await page.getByText(/^Situation:/).waitFor();
  await page.getByRole('button', { name: 'Enter the rack room' }).click();
  await page.waitForURL(/#\/play\/\d\d-[a-z-]+\?seed=\d{8}$/);
  const other = await newPage(browser);
  await other.goto(page.url());
  const [mine, theirs] = [await exportRun(page), await exportRun(other)];
  expect(theirs.levelHash).toBe(mine.levelHash);
  // The two clocks may differ, so compare each run with a Node.js session advanced to the same time.
  for (const { at, hash } of [mine, theirs]) {
    const same = createSession({ level: getBuiltInLevel(mine.levelId), seed: mine.seed });
    same.advanceTo(ms(at));
    expect(hash).toBe(same.hash());
  }

  const session = createSession({ level: getBuiltInLevel('26-another-colleague'), seed: 7 });
  runScript(session, session.level.reference, session.level.setup.deadlineMs);
  expect([page, other].flatMap(pageProblems)).toEqual([]);
  const third = await sharedGamePage('#/course');
  await importRun(third, session);
  const findings = third.getByRole('region', { name: /^Root cause/ }).getByRole('listitem');
  await findings.first().waitFor();
  expect(await findings.count()).toBe(session.level.drawn?.length);
  const costs = third.getByRole('list', { name: 'Downtime by approach' });
  await costs.getByText('Common mistake: 3,468 user-minutes').waitFor();
  expect(await findScreenProblems(third, 'this case', 'section:has(> .case-costs)')).toEqual([]);
  await third.getByRole('button', { name: 'Copy', exact: true }).click();
  await third.getByText('Copied.').waitFor();
  expect(await third.getByRole('textbox', { name: 'Share your result' }).inputValue()).toMatch(
    /Gold.*\n.*#\/brief\/26-another-colleague\?seed=7$/,
  );
  expect(pageProblems(third)).toEqual([]);
});
