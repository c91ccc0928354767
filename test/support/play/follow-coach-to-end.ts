import type { Page } from 'playwright-core';
import { longPress } from '../learner/learner-page.ts';
import { clockAt, skipAhead } from './controls.ts';
import { checkMessages } from './message-problems.ts';
import { waitForCoach } from './wait-for-coach.ts';

/** The run counts as stuck if the coach's text stays the same for this long, or after this many steps. */
const STUCK_MS = 30_000;
const STUCK_STEPS = 80;
const PATIENCE_MS = 2000;

/** One instruction that the coach showed. */
export interface CoachedStep {
  readonly goal: string;
  readonly instruction: string;
  /** The values of a dialog box, as `label: value`. */
  readonly values: readonly string[];
  readonly explanation: string;
  /** Whether the step appeared only because the trainee selected "Guide me" in a solo objective. */
  readonly isOnRequest: boolean;
  /** Whether the clock waits for the step to be read. Such a step is itself an explanation. */
  readonly isNarration: boolean;
}

export interface FollowOptions {
  readonly input?: 'mouse' | 'touch';
  /** Accepts each colleague's offer. By default, the trainee does all the work. */
  readonly asksColleague?: boolean;
  /** Called once for each new step, before it is followed. */
  readonly onStep?: (step: CoachedStep, index: number) => Promise<unknown>;
}

/**
 * Follows the coach in the open level, in English, until the debrief opens. It only presses highlighted
 * positions and types the values that the coach shows. Throws if a message covers its subject.
 */
export async function followCoachToEnd(
  page: Page,
  options: FollowOptions = {},
): Promise<readonly CoachedStep[]> {
  const steps: CoachedStep[] = [];
  let [changedAt, shown] = [Date.now(), ''];
  let soloObjective: string | null = null;
  await page.locator('.coach-bubble').waitFor();
  while (!page.url().includes('#/debrief/')) {
    await waitForCoach(page);
    await checkMessages(page);
    const view = await readCoach(page, options.asksColleague === true);
    if (view === null || view.text.instruction.startsWith('Help is looking')) continue;
    if (view.isWaiting && Date.now() - changedAt < STUCK_MS) {
      await closeIntroduction(page);
      continue;
    }
    const text = JSON.stringify(view.text);
    if (text !== shown) {
      [changedAt, shown] = [Date.now(), text];
      // A narration stays, without its prompt, while the wait that it announced is skipped.
      const remains =
        steps.at(-1)?.isNarration && steps.at(-1)?.instruction.startsWith(view.text.instruction);
      const step = {
        ...view.text,
        isOnRequest: view.objective === soloObjective,
        isNarration: view.isNarration || remains === true,
      };
      steps.push(step);
      await options.onStep?.(step, steps.length - 1);
    }
    if (Date.now() - changedAt > STUCK_MS || steps.length > STUCK_STEPS)
      throw new Error(`The coach is stuck: ${text}`);
    if (view.isSolo) soloObjective = view.objective;
    // The coach lets a failover play in real time, which takes minutes.
    const isWatching = view.points.length === 0 && Date.now() - changedAt > PATIENCE_MS;
    if (isWatching && (await clockAt(page, 1).isVisible())) await skipAhead(page);
    else await act(page, view, options.input ?? 'mouse');
  }
  return steps;
}

async function closeIntroduction(page: Page): Promise<void> {
  const button = page.locator('.panel-introduction[data-shown=true] button');
  if (await button.isVisible()) await button.click();
}

type CoachView = NonNullable<Awaited<ReturnType<typeof readCoach>>>;

function readCoach(page: Page, asksColleague: boolean) {
  return page.evaluate((isAsking) => {
    const all = (selector: string) => [...document.querySelectorAll(selector)];
    const textOf = (selector: string) => document.querySelector(selector)?.textContent ?? '';
    const boxesOf = (selector: string) => all(selector).map((one) => one.getBoundingClientRect());
    if (all('.coach-bubble').length === 0) return null;
    const buttons = boxesOf(`${isAsking ? '.coach-ask, ' : ''}.coach-guide, .coach-continue`).slice(0, 1);
    const points = (buttons.length > 0 ? buttons : boxesOf('.coach-mark')).map((box) => ({
      x: box.x + box.width / 2,
      y: box.y + box.height / 2,
    }));
    const target = points[0] && document.elementFromPoint(points[0].x, points[0].y);
    return {
      text: {
        goal: textOf('.coach-goal'),
        instruction: textOf('.coach-what'),
        values: all('.coach-values > div').map((row) =>
          [...row.children].map((one) => one.textContent).join(': '),
        ),
        explanation: textOf('.coach-why'),
      },
      objective: textOf('.goal-title'),
      isNarration: all('.coach-continue').length > 0,
      isSolo: all('.coach-guide').length > 0,
      // The link to the debrief is highlighted while the medal is still shown.
      isWaiting: all('.coach-bubble[data-shown=true], .top-ended').length === 0,
      // A highlight in the cluster view only shows where to look.
      points: target?.closest('.cluster-display, .cluster-diagram, [aria-disabled=true]') ? [] : points,
      valueToType: target?.matches('input[type=password], input[type=text], input:not([type])')
        ? textOf('.coach-values > [data-current=true] dd')
        : '',
      isPortList: target?.closest('.wiring-targets') != null,
    };
  }, asksColleague);
}

async function act(page: Page, view: CoachView, input: 'mouse' | 'touch'): Promise<void> {
  const { instruction } = view.text;
  const [first, second] = view.points;
  if (first === undefined) return;
  if (view.isPortList) {
    await page
      .locator('.wiring-targets select')
      .selectOption({ label: / to (.+), and/.exec(instruction)?.[1] ?? '' });
  } else if (instruction.startsWith('Touch and hold')) {
    await longPress(page, first);
  } else if (second !== undefined && instruction.endsWith('to the spares cart.')) {
    await page.mouse.move(first.x, first.y);
    await page.mouse.down();
    await page.mouse.move(second.x, second.y, { steps: 4 });
    await page.mouse.up();
  } else if (/^(Hold|Drag the plug)/.test(instruction)) {
    await page.mouse.move(first.x, first.y);
    await page.mouse.down();
    if (instruction.startsWith('Hold'))
      await page.locator('.coach-what', { hasText: instruction }).waitFor({ state: 'detached' });
    else await page.mouse.move(page.viewportSize()?.width ?? 0, first.y, { steps: 4 });
    await page.mouse.up();
  } else
    for (const { x, y } of view.points)
      await (input === 'touch' ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
  if (view.valueToType === '') return;
  await page.keyboard.press('Control+a');
  await page.keyboard.type(view.valueToType);
}
