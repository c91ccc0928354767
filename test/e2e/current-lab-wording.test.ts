import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, inject, it } from 'vitest';
import { getLevelDisclosure } from '#cluster-view';
import { isWindowsRunning, rows } from '#domain/selectors';
import { ms } from '#kernel';
import { createSession, getLevelActivity, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';
import { newPage, pageProblems, SCREENSHOT_FOLDER } from '../support/browser.ts';
import { diagnosedSolutionOf, wrappingUpSession } from '../support/cases.ts';
import { setUpServerAndBrowser } from '../support/class/browser-fixture.ts';
import { CourseClient, CourseTrainee } from '../support/class/course.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { closeBriefing, findInMenu, joinClass, signInAsInstructor } from '../support/class/pages.ts';
import { play } from '../support/class/solution.ts';
import { currentLabIds, findForeignTerms } from '../support/current-labs.ts';
import { setSpeed } from '../support/play/controls.ts';
import { button } from '../support/play/ui-steps.ts';
import { sampleCovering } from '../support/sample.ts';
import { DesktopDriver } from '../support/screens/desktop-driver.ts';
import { importRun } from '../support/screens/game-page.ts';
import { findScreenProblems, switchPageLanguage } from '../support/screens/screen-problems.ts';
import { sharedGamePage } from '../support/screens/shared-page.ts';

const fixture = setUpServerAndBrowser();
const SEED = 1;

/** Includes the title, tooltips, accessible names, options and collapsed sections. */
const READ_TEXT = `[document.title, ...[...document.body.querySelectorAll(':not(script, style, noscript)')].flatMap((element) => [
  ...[...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data),
  ...['title', 'aria-label', 'aria-description', 'label', 'placeholder', 'alt'].map((name) => element.getAttribute(name) ?? ''),
])]`;

async function checkWording(page: Page, screen: string): Promise<void> {
  for (const language of ['de', 'en'] as const) {
    await switchPageLanguage(page, language);
    expect
      .soft(findForeignTerms(await page.evaluate<string[]>(READ_TEXT)), `${screen}, ${language}`)
      .toEqual([]);
    if (SCREENSHOT_FOLDER !== '')
      await page.screenshot({
        path: join(SCREENSHOT_FOLDER, `${screen.replace(/\W+/g, '-')}.${language}.png`),
        fullPage: true,
      });
  }
}

async function checkDialog(page: Page, screen: string, name: string | RegExp, menuItem?: string) {
  await page.getByRole('button', { name }).click();
  if (menuItem !== undefined) await page.getByRole('menuitem', { name: menuItem }).click();
  await page.locator('dialog[open]').waitFor();
  await checkWording(page, screen);
  await page.keyboard.press('Escape');
}

/** Inspects the last object of each kind, which belongs to the file server wherever it has one. */
async function checkInspector(page: Page, id: string): Promise<void> {
  const toggle = button(page, 'Cluster view');
  if ((await toggle.getAttribute('aria-pressed')) !== 'true') await toggle.click();
  await page.locator('[data-selection^="node:"]').first().waitFor({ state: 'attached' });
  const keys = await page
    .locator('[data-selection]')
    .evaluateAll((all) => all.map((one) => one.getAttribute('data-selection') ?? ''));
  for (const kind of new Set(keys.map((key) => key.split(':')[0]))) {
    await page.locator(`[data-selection^="${kind}"]`).last().press('Enter');
    await page.locator('.inspector').waitFor();
    await checkWording(page, `${id} ${kind}`);
  }
}

function solve(id: string): Session {
  const level = getBuiltInLevel(id);
  return play(createSession({ level, seed: SEED }), diagnosedSolutionOf(level, SEED));
}

/** Stops at the solution's last command, or just before it if it ends the run. */
function nearlySolve(id: string): Session {
  const solved = solve(id);
  const { at } = solved.log().at(-1) ?? expect.fail();
  return solved.fork(ms(Math.min(at, solved.frame().world.now - 1)));
}

/** Labs of the same kind share their screens, and `current-lab-text.slow.test.ts` checks the text of all. */
const touredIds = sampleCovering(currentLabIds, (id) => [
  String(getLevelActivity(getBuiltInLevel(id)).hasDiagnosis),
]);

it.each(touredIds)('no screen of %s mentions email, Exchange or a console that it lacks', async (id) => {
  const level = getBuiltInLevel(id);
  const page = await sharedGamePage();
  const session = getLevelActivity(level).hasDiagnosis ? wrappingUpSession(id, SEED) : nearlySolve(id);
  await importRun(page, session);
  await checkDialog(page, `${id} briefing`, /^Help$/, 'Briefing');
  await checkDialog(page, `${id} help`, /^Help$/, 'Shortcuts and metrics');
  await checkDialog(page, `${id} technician`, /^Call$/, 'Technician');
  if (getLevelActivity(level).hasDiagnosis) await checkDialog(page, `${id} report`, 'Close incident…');
  if (getLevelDisclosure(level, false).clusterStates) await checkInspector(page, id);
  expect(await page.getByRole('button', { name: /workstation/i }).count()).toBe(0);
  const { world } = session.frame();
  const node = rows(world, 'node').find((one) => isWindowsRunning(world, one.id)) ?? expect.fail();
  await new DesktopDriver(page).openScreen(node.name);
  await page.locator('.kvm-panel').getByRole('textbox').waitFor();
  await checkWording(page, `${id} PowerShell`);
  await page.goto(`${inject('baseUrl')}#/settings`);
  await page.getByRole('heading', { name: 'Settings' }).waitFor();
  await checkWording(page, 'settings');
  expect(pageProblems(page)).toEqual([]);
});

it.each(touredIds)('neither does the debrief of %s', async (id) => {
  const page = await sharedGamePage();
  await importRun(page, solve(id));
  await page.locator('.moment [data-selection]').first().waitFor({ state: 'attached' });
  if (!getLevelActivity(getBuiltInLevel(id)).hasDiagnosis) {
    await page.locator('summary', { hasText: 'Failure test' }).press('Enter');
    await page.getByText(/^Service continues or recovers automatically/).waitFor();
  }
  await checkWording(page, `${id} debrief`);
  const text = await page.locator('main').textContent();
  for (const lesson of getBuiltInLevel(id).texts['en']?.lessons ?? expect.fail())
    expect(text?.split(lesson.replaceAll('`', '')), 'each lesson appears once').toHaveLength(2);
  expect(pageProblems(page)).toEqual([]);
});

it('neither do the team, instructor, presenter and gradebook views', async () => {
  const { browser, server } = fixture;
  const api = new InstructorClient(server.url);
  await api.signIn(server.password);
  const course = await CourseClient.create(api, ['70-patch-with-a-drain', '71-failed-witness']);
  const { id, pin } = course.record;
  const [teamLabId, caseId] = course.activities;
  const page = await signInAsInstructor(browser, server);
  const visit = async (path: string, text: string | RegExp) => {
    await page.goto(`${server.url}/#/trainer/${path}`);
    await page.getByText(text).first().waitFor({ state: 'attached' });
    await checkWording(page, `class ${path.split('/')[1] ?? 'desks'}`);
  };
  const member = await joinClass(await newPage(browser), server, pin, 'Cy');
  await member.locator('.course-code').waitFor();
  await visit(`${id}/teach`, 'Open presenter');
  await (await findInMenu(page, 'Lab 1', 'Start in teams')).click();
  await button(page, 'Start in teams').click();
  await member.locator('.team-briefing').waitFor();
  await checkWording(member, 'team briefing');
  await closeBriefing(member);
  await checkWording(member, 'team room');
  await visit(`${teamLabId}`, 'Team 1');
  await checkDialog(page, 'class faults', /^Inject fault/);
  await page.getByRole('link', { name: 'Watch Team 1' }).click();
  await page.locator('.play .top').waitFor();
  await checkWording(page, 'class watch');
  await member.context().close();

  await course.setState(1, 'current');
  for (const name of ['Anna', 'Ben'])
    await (await CourseTrainee.join(server.url, pin, name)).play(caseId, 1, name === 'Anna');
  await visit(`${caseId}`, 'Anna');
  await visit(`${caseId}/notes`, /Get-Cluster/);
  await visit(`${caseId}/handout`, 'File server');
  await visit(`${id}/presenter`, /Slide \d/);
  await course.setState(1, 'closed');
  await visit(`${id}/grades`, 'Anna');
  await visit(`${caseId}/debrief`, 'Ben');
  for (const name of ['Anna', 'Ben']) await page.getByRole('checkbox', { name: `Compare ${name}` }).check();
  await page.locator('.two-runs-one [data-selection]').first().waitFor();
  await checkWording(page, 'class comparison');
  expect(await findScreenProblems(page, 'two current runs')).toEqual([]);
  expect(pageProblems(page)).toEqual([]);
});

it('the notice about a reduced speed names the shared drive', async () => {
  const page = await sharedGamePage();
  await importRun(page, createSession({ level: getBuiltInLevel('72-lost-site'), seed: SEED }));
  await setSpeed(page, '60×');
  expect(await page.locator('.answer', { hasText: 'Speed was reset' }).textContent()).toContain(
    'shared drive',
  );
});
