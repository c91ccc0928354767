import type { ItemScreen } from '#exam';
import { translate } from '#i18n';
import { nameOf, selectLine, textOf } from '../../coach/pointer.ts';

/** A rectangle in CSS pixels, relative to the top left corner of the console picture. */
export interface Place {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

const LINES = '[role=row], [role=option]';
/** Pairs of selectors: the element that holds a control's label, and the element to outline. */
const CONTROLS: readonly (readonly [selector: string, outlined: string])[] = [
  ['.c-menu-label', '.c-menu-item'],
  ['.c-menubar-item, .c-tab, .c-button', '.c-menubar-item, .c-tab, .c-button'],
  ['.c-check, .c-radio', '.c-check, .c-radio'],
  ['.c-field .c-label', '.c-field'],
  [LINES, LINES],
];

/** How long to wait for an element to appear or disappear. */
const PATIENCE_MS = 10_000;

/** Translates a key such as `consoles-windows:disk.number?number=2`. Any other name is returned unchanged. */
function wordsOf(name: string): string {
  const [key = '', values] = name.split('?');
  if (!/^[a-z-]+:[\w.]+$/.test(key)) return name;
  return translate(key, Object.fromEntries(new URLSearchParams(values)));
}

/** Navigates a console to the view that a question needs by simulating a trainee's clicks. */
export async function openScreen(root: HTMLElement, deeds: ItemScreen['open']): Promise<void> {
  for (const deed of deeds) {
    if ('press' in deed) press(await come(() => findControl(root, deed.press), deed.press));
    else if ('open' in deed) press(await come(() => linesOf(root, deed.open).at(-1), deed.open));
    else selectLine(await come(() => linesOf(root, deed.select)[0], deed.select));
    await nextFrame();
  }
  await nextFrame();
}

/** Waits for a control to appear. Throws on timeout. */
export async function come(find: () => HTMLElement | undefined, name: string): Promise<HTMLElement> {
  const until = performance.now() + PATIENCE_MS;
  for (;;) {
    const found = find();
    if (found !== undefined) return found;
    if (performance.now() > until) throw new Error(`The control "${wordsOf(name)}" was not found`);
    await nextFrame();
  }
}

/** Waits until no element outside `outside` matches the selector. */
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

/** Finds a control by its label in an open menu or the topmost window. */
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

/** Returns the rows with this label. Tree rows come before list rows, and only list rows can be opened. */
function linesOf(root: HTMLElement, name: string): readonly HTMLElement[] {
  const words = wordsOf(name);
  const lines = [...root.querySelectorAll<HTMLElement>(LINES)];
  return lines.filter((one) => isThere(one, root) && firstText(one) === words);
}

/**
 * Whether an element is visible and not behind a dialog. It does not matter whether `root` itself is inert.
 */
function isThere(element: HTMLElement, root: HTMLElement): boolean {
  const cover = element.closest('[inert], [hidden]');
  return element.getClientRects().length > 0 && (cover === null || cover.contains(root));
}

/** Returns the text of a row's first cell. */
function firstText(line: HTMLElement): string {
  return textOf(line.querySelector('.c-tree-label, [role=rowheader], .c-option-label, .k-disk-name'));
}
