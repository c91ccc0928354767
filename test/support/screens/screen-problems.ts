import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { getLanguageById, type LanguageId } from '#i18n';
import { axeViolations } from '../axe.ts';
import { VIEWPORTS } from '../browser.ts';
import { layoutProblems } from '../layout.ts';

type Size = keyof typeof VIEWPORTS;

/** The folder for screenshots of the checked screens. If empty, no screenshots are taken. */
const screenshotDir = process.env['CLUSTER_ROOM_PICTURES'] ?? '';

interface View {
  readonly language: LanguageId;
  readonly size: Size;
}

/**
 * Returns the size and language combinations most likely to overflow. Pseudo-localized text is as long as the
 * longest translation, so a layout that fits it fits every language. A part of the page, such as a server
 * screen, only gains space at laptop size. A whole page has a different layout at that size, so it is also
 * checked there with pseudo-localized and German text. English at laptop size comes last because the tour
 * continues in that view.
 */
function worstCaseViews(isPart: boolean): readonly View[] {
  const pseudo: readonly View[] = [
    { language: 'pseudo', size: 'phone' },
    { language: 'pseudo', size: 'small' },
  ];
  const laptop: readonly LanguageId[] = isPart ? ['en'] : ['pseudo', 'de', 'en'];
  return [...pseudo, ...laptop.map((language) => ({ language, size: 'laptop' }) as const)];
}

/**
 * Language does not affect axe, so it runs once at the largest size and once at the smallest, where some
 * markup differs.
 */
function shouldRunAxe({ language, size }: View): boolean {
  return language === 'en' || (language === 'pseudo' && size === 'phone');
}

/** The maximum time for the layout to settle after a size or language change. */
const SETTLE_TIMEOUT_MS = 2500;

/**
 * Checks a screen in each worst-case view and returns one line per problem. The size and language change in
 * place, so the screen only has to be opened once. Pass a selector as `part` if another screen already covers
 * the rest of the page.
 */
export async function findScreenProblems(
  page: Page,
  screen: string,
  part?: string,
): Promise<readonly string[]> {
  const problems: string[] = [];
  let previous: Partial<View> = {};
  for (const view of worstCaseViews(part !== undefined)) {
    const { language, size } = view;
    if (size !== previous.size) await page.setViewportSize(VIEWPORTS[size]);
    await (language === previous.language ? waitForLayout(page) : switchPageLanguage(page, language));
    previous = view;
    const found = [...(await findPersistentProblems(page, () => layoutProblems(page)))];
    if (shouldRunAxe(view)) {
      const skipContrast = part !== undefined && size === 'phone';
      found.push(...(await findPersistentProblems(page, () => axeViolations(page, part, skipContrast))));
    }
    problems.push(...found.map((problem) => `${screen}, ${size}, ${language}: ${problem}`));
    if (screenshotDir !== '') await saveScreenshot(page, screen, size, language);
  }
  return problems;
}

async function waitForLayout(page: Page): Promise<void> {
  await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
}

/**
 * Returns only the problems that persist. An exam question's console briefly opens its menus when it
 * rerenders.
 */
async function findPersistentProblems(
  page: Page,
  find: () => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const end = Date.now() + SETTLE_TIMEOUT_MS;
  let problems = await find();
  while (problems.length > 0 && Date.now() < end) {
    await page.waitForTimeout(100);
    problems = await find();
  }
  return problems;
}

/**
 * Changes the language without a reload, as another tab would. The "Names and addresses" panel and the
 * cluster view stay open.
 */
export async function switchPageLanguage(page: Page, language: LanguageId): Promise<void> {
  const settings = JSON.stringify({ version: 1, language });
  await page.evaluate(`(async () => {
    const planOpen = document.querySelector('.side-plan[data-open=true]') !== null;
    const consoleDocked = document.querySelector('.kvm-dock[aria-pressed=true]') !== null;
    const roomLayout = !consoleDocked && document.querySelector('.room[data-layout=cluster]') ? 'cluster' : 'both';
    new BroadcastChannel('cluster-room:settings').postMessage({ ...${settings}, planOpen, consoleDocked, roomLayout });
    while (document.documentElement.lang !== '${getLanguageById(language).tag}') await new Promise((done) => setTimeout(done, 5));
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  })()`);
}

async function saveScreenshot(page: Page, screen: string, size: Size, language: LanguageId): Promise<void> {
  mkdirSync(screenshotDir, { recursive: true });
  const name = `${screen.replace(/\W+/g, '-')}.${size}.${language}.png`;
  await page.screenshot({ path: join(screenshotDir, name) });
}
