import type { Page } from 'playwright-core';
import { waitForCoach } from './wait-for-coach.ts';

/** A message follows a moving camera or window with a delay, so a problem must last for this many updates. */
const ATTEMPTS = 5;

/**
 * Returns one line per problem with the floating messages: more than one is shown, or one is outside the
 * viewport or covers its subject. The subject is the highlighted port, part, control or field, an introduced
 * panel, and the name plate and cluster view card of each device that the text names.
 */
export async function findMessageProblems(page: Page, attempts = ATTEMPTS): Promise<readonly string[]> {
  const problems = await page.evaluate(readProblems);
  if (problems.length === 0 || attempts === 1) return problems;
  await waitForCoach(page);
  return findMessageProblems(page, attempts - 1);
}

/** Throws if there is a problem with the floating messages. */
export async function checkMessages(page: Page): Promise<void> {
  const problems = await findMessageProblems(page);
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

/** Runs in the page. */
function readProblems(): readonly string[] {
  const visible = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter((element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
    );
  const [message, ...others] = visible('.message');
  if (message === undefined) return [];
  // biome-ignore lint/performance/useDomNodeTextContent: it separates the words of adjacent paragraphs
  const text = message.innerText.replaceAll(/\s+/g, ' ');
  const box = message.getBoundingClientRect();
  const names = text.match(/\w[\w-]*/g) ?? [];
  // A short window has no space for a message beside both the racks and the cart.
  const isShort = innerHeight < 500;
  const panels = { objectives: '.objectives', clusterView: '.cluster-hotspots > *' };
  const subjects = [
    '.coach-mark',
    '.side-pager',
    ...(isShort ? [] : ['[data-landmark=cart]']),
    ...Object.entries(panels).flatMap(([id, panel]) =>
      message.querySelector(`[data-panels~=${id}]`) ? panel : [],
    ),
    ...names.flatMap((name) => [
      `[data-landmark=plate][data-name="${name}"]`,
      `[data-selection^="node:"][data-selection$=":${name}"]`,
    ]),
  ];
  const isCovered = (element: Element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return box.left < right && left < box.right && box.top < bottom && top < box.bottom;
  };
  const isOutside = box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight;
  const lacksPlates =
    visible('.play[data-view=room] .room-canvas canvas').length > 0 &&
    visible('[data-landmark=plate]').length === 0;
  return [
    ...others.map((other) => `is shown together with "${other.textContent}"`),
    ...(isOutside ? ['is outside the viewport'] : []),
    ...(lacksPlates ? ['cannot be checked, because no name plate is marked'] : []),
    ...subjects.filter((selector) => visible(selector).some(isCovered)).map((one) => `covers ${one}`),
  ].map((problem) => `The message ${problem}: ${text}`);
}
