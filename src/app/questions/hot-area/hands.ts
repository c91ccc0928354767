import type { ItemScreen } from '#exam';
import { translate } from '#i18n';
import { nameOf, selectLine, textOf } from '../../coach/pointer.ts';

/** A place on the screen, in CSS pixels from the corner of the picture. */
export interface Place {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

const LINES = '[role=row], [role=option]';
/** What a control is found by, with what is outlined for it. */
const CONTROLS: readonly (readonly [selector: string, outlined: string])[] = [
  ['.c-menu-label', '.c-menu-item'],
  ['.c-menubar-item, .c-tab, .c-button', '.c-menubar-item, .c-tab, .c-button'],
  ['.c-check, .c-radio', '.c-check, .c-radio'],
  ['.c-field .c-label', '.c-field'],
  [LINES, LINES],
];

/** Longest wait for what a press brings up. */
const PATIENCE_MS = 10_000;

/** What a name in a question means: the text of a key, as `consoles-windows:disk.number?number=2`, or the name itself. */
function wordsOf(name: string): string {
  const [key = '', values] = name.split('?');
  if (!/^[a-z-]+:[\w.]+$/.test(key)) return name;
  return translate(key, Object.fromEntries(new URLSearchParams(values)));
}

/** Brings a console to where the question needs it, as a trainee would. */
export async function openScreen(root: HTMLElement, deeds: ItemScreen['open']): Promise<void> {
  for (const deed of deeds) {
    if ('press' in deed) press(await come(() => findControl(root, deed.press), deed.press));
    else if ('open' in deed) press(await come(() => linesOf(root, deed.open).at(-1), deed.open));
    else selectLine(await come(() => linesOf(root, deed.select)[0], deed.select));
    await nextFrame();
  }
  await nextFrame();
}

/** Waits until a control is there. */
export async function come(find: () => HTMLElement | undefined, name: string): Promise<HTMLElement> {
  const until = performance.now() + PATIENCE_MS;
  for (;;) {
    const found = find();
    if (found !== undefined) return found;
    if (performance.now() > until) throw new Error(`No control is called ${wordsOf(name)}`);
    await nextFrame();
  }
}

/** Waits until nothing of this kind is left outside of an element. */
export async function gone(selector: string, outside: HTMLElement): Promise<void> {
  const until = performance.now() + PATIENCE_MS;
  const isLeft = () => [...document.querySelectorAll(selector)].some((one) => !outside.contains(one));
  while (isLeft() && performance.now() < until) await nextFrame();
}

const nextFrame = () => new Promise<void>((resolve) => setTimeout(resolve, 16));

function press(element: HTMLElement): void {
  element.focus();
  element.click();
}

/** The control that is called so, in what is on top. */
export function findControl(root: HTMLElement, name: string): HTMLElement | undefined {
  const words = wordsOf(name);
  const roots = [...document.querySelectorAll<HTMLElement>('.c-popover'), root];
  for (const [selector, outlined] of CONTROLS)
    for (const place of roots) {
      const found = [...place.querySelectorAll<HTMLElement>(selector)].find(
        (one) => isThere(one, root) && [textOf(one), nameOf(one), firstText(one)].includes(words),
      );
      const whole = found?.closest<HTMLElement>(outlined);
      if (whole) return whole;
    }
  return undefined;
}

/** The lines that are called so: a tree comes before the list beside it, and only the list opens what it shows. */
function linesOf(root: HTMLElement, name: string): readonly HTMLElement[] {
  const words = wordsOf(name);
  const lines = [...root.querySelectorAll<HTMLElement>(LINES)];
  return lines.filter((one) => isThere(one, root) && firstText(one) === words);
}

/** Whether something can be seen and is not behind a dialog; the picture as a whole may be out of reach. */
function isThere(element: HTMLElement, root: HTMLElement): boolean {
  const cover = element.closest('[inert], [hidden]');
  return element.getClientRects().length > 0 && (cover === null || cover.contains(root));
}

/** What a line is called: the text of its first cell. */
function firstText(line: HTMLElement): string {
  return textOf(line.querySelector('.c-tree-label, [role=rowheader], .c-option-label, .k-disk-name'));
}
