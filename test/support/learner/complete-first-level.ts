import { join } from 'node:path';
import type { JSHandle, Page } from 'playwright-core';
import { axeViolations } from '../axe.ts';
import { pageProblems, SCREENSHOT_FOLDER } from '../browser.ts';
import { layoutProblems } from '../layout.ts';
import { findMessageProblems } from '../play/message-problems.ts';
import { waitForCoach } from '../play/wait-for-coach.ts';
import type { LearnerSetup } from './learner-page.ts';

const TIMEOUT_MS = 150_000;

export interface FirstLevelRun {
  /** The coach's instructions, in order. */
  readonly instructions: readonly string[];
  /** The panels that were introduced, in order. */
  readonly introducedPanels: readonly string[];
  /** Accessibility violations, layout problems, misplaced messages and page errors. */
  readonly problems: readonly string[];
}

/**
 * Follows the coach from the first screen of level 00 to the debrief, in any language. Pointer input goes to the
 * highlighted position, so a covered control stops the run. The screen is checked whenever a panel appears.
 * With `skipsWaiting`, the Skip ahead shortcut is pressed whenever there is only something to watch.
 */
export async function completeFirstLevel(
  page: Page,
  { input }: LearnerSetup,
  { skipsWaiting = false } = {},
): Promise<FirstLevelRun> {
  const instructions = new Set<string>();
  const introductions = new Set<string>();
  const problems: string[] = [];
  await page.locator('.coach-bubble').waitFor();
  const introducedPanels = await recordIntroducedPanels(page);
  const deadline = Date.now() + TIMEOUT_MS;
  while (!page.url().includes('#/debrief/')) {
    if (Date.now() > deadline) throw new Error(`The level is stuck after: ${[...instructions].join(' | ')}`);
    const screen = await readSettledScreen(page);
    problems.push(...(await findMessageProblems(page)));
    if (!instructions.has(screen.instruction)) await saveScreenshot(page, input, instructions.size);
    instructions.add(screen.instruction);
    if (!introductions.has(screen.introduction)) {
      introductions.add(screen.introduction);
      problems.push(...(await axeViolations(page)), ...(await findFixedLayoutProblems(page)));
    } else if (screen.targets.length === 0) {
      if (skipsWaiting) await page.keyboard.press('n');
    } else if (input === 'keyboard') await actByKeyboard(page);
    else await actByPointer(page, screen, input);
  }
  return {
    instructions: [...instructions].filter(Boolean),
    introducedPanels: await introducedPanels.evaluate((panels) => [...panels]),
    problems: [...problems, ...pageProblems(page)],
  };
}

/** Observes every introduction. One can begin and be skipped between two readings of the screen. */
function recordIntroducedPanels(page: Page): Promise<JSHandle<Set<string>>> {
  return page.evaluateHandle(() => {
    const panels = new Set<string>();
    new MutationObserver(() => {
      const shown = document.querySelector<HTMLElement>('.panel-introduction [data-panels]');
      for (const panel of shown?.dataset['panels']?.split(' ') ?? []) panels.add(panel);
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-panels'] });
    return panels;
  });
}

/** Checks the layout beneath the messages, which float over it by design. */
async function findFixedLayoutProblems(page: Page): Promise<readonly string[]> {
  const setOpacity = (value: string) =>
    page.locator('.message').evaluateAll((elements, opacity) => {
      for (const element of elements) element.style.opacity = opacity;
    }, value);
  await setOpacity('0');
  const problems = await layoutProblems(page);
  await setOpacity('');
  return problems;
}

type Screen = Awaited<ReturnType<typeof readScreen>>;

function readScreen(page: Page) {
  return page.evaluate(() => {
    const continues = [
      ...document.querySelectorAll('[data-shown=true] :is([data-kind=primary], .coach-guide)'),
    ];
    const targets = (continues.length > 0 ? continues : [...document.querySelectorAll('.coach-mark')])
      .map((element) => element.getBoundingClientRect())
      .map(({ x, y, width, height }) => ({ x: Math.round(x + width / 2), y: Math.round(y + height / 2) }))
      // A highlight in the cluster view only shows where to look.
      .filter(({ x, y }) => !document.elementFromPoint(x, y)?.closest('.cluster-display, .cluster-diagram'));
    return {
      instruction: document.querySelector('.coach-what')?.textContent ?? '',
      introduction: document.querySelector('.panel-introduction p')?.textContent ?? '',
      targets,
    };
  });
}

async function readSettledScreen(page: Page): Promise<Screen> {
  const before = await readScreen(page);
  await waitForCoach(page);
  const after = await readScreen(page);
  return JSON.stringify(before) === JSON.stringify(after) ? after : readSettledScreen(page);
}

async function actByKeyboard(page: Page): Promise<void> {
  await page.keyboard.press('F9');
  await waitForCoach(page);
  const isList = await page.evaluate(() => document.activeElement instanceof HTMLSelectElement);
  await page.keyboard.press(isList ? 'ArrowDown' : 'Enter');
}

async function actByPointer(page: Page, screen: Screen, input: 'mouse' | 'touch'): Promise<void> {
  const port = page.locator('dialog[open] option[value="LAN-SW1/3"]:not(:checked)');
  if (await port.isVisible()) return input === 'touch' ? port.tap() : port.click();
  for (const { x, y } of screen.targets)
    await (input === 'touch' ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
}

async function saveScreenshot(page: Page, input: string, step: number): Promise<void> {
  if (SCREENSHOT_FOLDER === '') return;
  const setup = await page.evaluate(() => `${innerWidth}x${innerHeight}-${document.documentElement.lang}`);
  await page.screenshot({
    path: join(SCREENSHOT_FOLDER, `first-level.${input}-${setup}.${String(step).padStart(2, '0')}.png`),
  });
}
