import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { type LanguageId, languageOf } from '#i18n';
import { axeViolations } from '../axe.ts';
import { VIEWPORTS } from '../browser.ts';
import { layoutProblems } from '../layout.ts';

type Size = keyof typeof VIEWPORTS;

/** Where pictures of everything that was looked at go, for people who want to see it; empty = none. */
const pictures = process.env['CLUSTER_ROOM_PICTURES'] ?? '';

/** One way to see a screen. */
interface View {
  readonly language: LanguageId;
  readonly size: Size;
}

/**
 * The views in which something is tight. Pseudo text is as long as the longest language, with its longest words, so what
 * holds it holds them all. A part of the page, such as the screen of a server, has more room on a laptop than on a small
 * window; a whole page has an arrangement of its own there, and is looked at in a real language besides. A look ends as the
 * screen is worked with: large and in English.
 */
function tightViews(isPart: boolean): readonly View[] {
  const pseudo: readonly View[] = [
    { language: 'pseudo', size: 'phone' },
    { language: 'pseudo', size: 'small' },
  ];
  const laptop: readonly LanguageId[] = isPart ? ['en'] : ['pseudo', 'de', 'en'];
  return [...pseudo, ...laptop.map((language) => ({ language, size: 'laptop' }) as const)];
}

/** To axe words are words: it is asked once for the largest window and once for the smallest, where some things are made of other elements. */
function isForAxe({ language, size }: View): boolean {
  return language === 'en' || (language === 'pseudo' && size === 'phone');
}

/** What a change of size or language sets in motion has come to rest after this long. */
const SETTLED_MS = 2500;

/**
 * Looks at a screen in every view that is tight and returns what is wrong with it, one line a fault. Size and language are
 * changed in place, so that a state that took some clicks to reach is reached once. `part` is what there is to look at
 * when the rest of the page is the same as on another screen.
 */
export async function lookAt(page: Page, screen: string, part?: string): Promise<readonly string[]> {
  const problems: string[] = [];
  let before: Partial<View> = {};
  for (const view of tightViews(part !== undefined)) {
    const { language, size } = view;
    if (size !== before.size) await page.setViewportSize(VIEWPORTS[size]);
    await (language === before.language ? waitForLayout(page) : speak(page, language));
    before = view;
    const found = [...(await lasting(page, () => layoutProblems(page)))];
    if (isForAxe(view)) {
      const knowsColours = part !== undefined && size === 'phone';
      found.push(...(await lasting(page, () => axeViolations(page, part, knowsColours))));
    }
    problems.push(...found.map((problem) => `${screen}, ${size}, ${language}: ${problem}`));
    if (pictures !== '') await picture(page, screen, size, language);
  }
  return problems;
}

async function waitForLayout(page: Page): Promise<void> {
  await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
}

/** The problems that do not pass: the console of a question opens and closes its menus when it is drawn anew. */
async function lasting(page: Page, find: () => Promise<readonly string[]>): Promise<readonly string[]> {
  const end = Date.now() + SETTLED_MS;
  let problems = await find();
  while (problems.length > 0 && Date.now() < end) {
    await page.waitForTimeout(100);
    problems = await find();
  }
  return problems;
}

/** Changes the language of the page in place, as another tab of the game would; the plan stays as it is. */
export async function speak(page: Page, language: LanguageId): Promise<void> {
  const settings = JSON.stringify({ version: 1, language });
  await page.evaluate(`(async () => {
    const planOpen = document.querySelector('.side-plan[data-open=true]') !== null;
    new BroadcastChannel('cluster-room:settings').postMessage({ ...${settings}, planOpen });
    while (document.documentElement.lang !== '${languageOf(language).tag}') await new Promise((done) => setTimeout(done, 5));
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  })()`);
}

async function picture(page: Page, screen: string, size: Size, language: LanguageId): Promise<void> {
  mkdirSync(pictures, { recursive: true });
  const name = `${screen.replace(/\W+/g, '-')}.${size}.${language}.png`;
  await page.screenshot({ path: join(pictures, name) });
}
