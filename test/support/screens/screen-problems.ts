import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { getLanguageById, type LanguageId } from '#i18n';
import { hashOf } from '#kernel';
import { axeViolations } from '../axe.ts';
import { SCREENSHOT_FOLDER, VIEWPORTS, waitForFrames } from '../browser.ts';
import { layoutProblems } from '../layout.ts';
import { isSampled } from '../sample.ts';

type Size = keyof typeof VIEWPORTS;
type FindProblems = () => Promise<readonly string[]>;

/** Selects the server screen and its menus, which are rendered outside the panel. */
export const SERVER_SCREEN = '.kvm-panel, .c-popover';

/** Selects the axe rules whose result depends on the viewport size. */
const SIZE_DEPENDENT_RULES = { runOnly: ['scrollable-region-focusable'] };
const WITHOUT_CONTRAST = { rules: { 'color-contrast': { enabled: false } } };

/** The sample of screens that also get the checks that rarely find a problem. */
const FULL_CHECK_INTERVAL = 3;

const getsFullCheck = (screen: string): boolean =>
  SCREENSHOT_FOLDER !== '' || isSampled(Number.parseInt(hashOf(screen).slice(0, 8), 16), FULL_CHECK_INTERVAL);

/** The maximum time for the layout to settle after a size or language change. */
const SETTLE_TIMEOUT_MS = 2500;

/**
 * Checks a screen's layout and accessibility, and returns one line per problem. The size and language change
 * in place, and the page ends in English at laptop size. Pass a selector as `part` if another screen already
 * covers the rest of the page.
 *
 * A check costs about as much as ten clicks, so only one test checks each screen.
 */
export async function findScreenProblems(
  page: Page,
  screen: string,
  part?: string,
): Promise<readonly string[]> {
  const problems: string[] = [];
  const checkView = async (size: Size, language: LanguageId, findViolations?: FindProblems) => {
    const found = [
      ...(await findPersistentProblems(page, () => layoutProblems(page))),
      ...(findViolations ? await findPersistentProblems(page, findViolations) : []),
    ];
    problems.push(...found.map((problem) => `${screen}, ${size}, ${language}: ${problem}`));
    if (SCREENSHOT_FOLDER !== '') await saveScreenshot(page, screen, size, language);
  };
  const isFull = getsFullCheck(screen);
  // Server screens share one frame and one theme, so a sample covers their colors and the medium size.
  const isBrief = !isFull && part?.startsWith('.kvm-panel') === true;
  // Pseudo-localized text is as long as the longest translation, so a layout that fits it fits every language.
  await page.setViewportSize(VIEWPORTS.phone);
  await switchPageLanguage(page, 'pseudo');
  await checkView('phone', 'pseudo', () => axeViolations(page, part, SIZE_DEPENDENT_RULES));
  if (!isBrief) {
    await resize(page, 'small');
    await checkView('small', 'pseudo');
  }
  // A part only gains space at laptop size, but a whole page changes its layout.
  if (isFull && part === undefined) {
    await resize(page, 'laptop');
    await checkView('laptop', 'pseudo');
  } else await page.setViewportSize(VIEWPORTS.laptop);
  await switchPageLanguage(page, 'en');
  const rules = isBrief ? WITHOUT_CONTRAST : {};
  await checkView('laptop', 'en', () => axeViolations(page, part, rules));
  return problems;
}

async function resize(page: Page, size: Size): Promise<void> {
  await page.setViewportSize(VIEWPORTS[size]);
  await waitForFrames(page);
}

/**
 * Returns only the problems that persist. An exam question's console briefly opens its menus when it
 * rerenders.
 */
async function findPersistentProblems(page: Page, find: FindProblems): Promise<readonly string[]> {
  const end = Date.now() + SETTLE_TIMEOUT_MS;
  let problems = await find();
  while (problems.length > 0 && Date.now() < end) {
    await waitForFrames(page);
    problems = await find();
  }
  return problems;
}

/**
 * Changes the language without a reload, as another tab would. The "Names and addresses" panel stays
 * open, and a coach that was turned off stays off.
 */
export async function switchPageLanguage(page: Page, language: LanguageId): Promise<void> {
  const settings = JSON.stringify({ version: 1, language });
  await page.evaluate(`(async () => {
    const planOpen = document.querySelector('.side-plan[data-open=true]') !== null;
    const showsAllPanels = document.querySelector('.play[data-gradual=false]') !== null;
    const coach = await new Promise((done) => {
      const open = indexedDB.open('cluster-room');
      open.onsuccess = () => {
        const read = open.result.transaction('kept').objectStore('kept').get('settings');
        read.onsuccess = () => done(read.result?.coach === 'off' ? 'off' : undefined);
        open.result.close();
      };
    });
    new BroadcastChannel('cluster-room:settings').postMessage({ ...${settings}, coach, planOpen, showsAllPanels });
    while (document.documentElement.lang !== '${getLanguageById(language).tag}') await new Promise((done) => setTimeout(done, 5));
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  })()`);
}

async function saveScreenshot(page: Page, screen: string, size: Size, language: LanguageId): Promise<void> {
  mkdirSync(SCREENSHOT_FOLDER, { recursive: true });
  const name = `${screen.replace(/\W+/g, '-')}.${size}.${language}.png`;
  await page.screenshot({ path: join(SCREENSHOT_FOLDER, name) });
}
