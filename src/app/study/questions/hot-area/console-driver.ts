import type { HotAreaScreenSpec } from '#exam';
import { translate } from '#i18n';
import { accessibleName, elementText, simulateRowSelection } from '../../../play/coach/guidance.ts';
import { resolveMovedKey } from './moved-keys.ts';

/** A rectangle in CSS pixels, relative to the top left corner of the console picture. */
export interface PixelBounds {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

const ROW_SELECTOR = '[role=row], [role=option]';
/** Pairs of selectors: the element that holds a control's label, and the element to outline. */
const CONTROLS: readonly (readonly [selector: string, outlined: string])[] = [
  ['.c-menu-label', '.c-menu-item'],
  ['.c-menubar-item, .c-tab, .c-button', '.c-menubar-item, .c-tab, .c-button'],
  ['.c-check, .c-radio', '.c-check, .c-radio'],
  ['.c-field .c-label', '.c-field'],
  [ROW_SELECTOR, ROW_SELECTOR],
];

/** How long to wait for an element to appear or disappear. */
const TIMEOUT_MS = 10_000;

/** Translates a key such as `consoles-windows:disk.number?number=2`. Any other name is returned unchanged. */
function resolveLabel(name: string): string {
  const [key = '', values] = name.split('?');
  if (!/^[a-z-]+:[\w.]+$/.test(key)) return name;
  return translate(resolveMovedKey(key), Object.fromEntries(new URLSearchParams(values)));
}

/** Navigates a console to the view that a question needs by simulating a trainee's clicks. */
export async function navigateConsole(root: HTMLElement, actions: HotAreaScreenSpec['open']): Promise<void> {
  for (const action of actions) {
    if ('press' in action)
      (await waitForControl(() => findControl(root, action.press), action.press)).click();
    else if ('open' in action)
      (await waitForControl(() => findRows(root, action.open).at(-1), action.open)).click();
    else simulateRowSelection(await waitForControl(() => findRows(root, action.select)[0], action.select));
    await nextFrame();
  }
  await nextFrame();
}

/** Waits for a control to appear. Throws on timeout. */
export async function waitForControl(
  find: () => HTMLElement | undefined,
  name: string,
): Promise<HTMLElement> {
  const until = performance.now() + TIMEOUT_MS;
  for (;;) {
    const found = find();
    if (found !== undefined) return found;
    if (performance.now() > until) throw new Error(`The control "${resolveLabel(name)}" was not found`);
    await nextFrame();
  }
}

/** Waits until no element matches the selector. Returns without an error on timeout. */
export async function waitForRemoval(root: HTMLElement, selector: string): Promise<void> {
  const until = performance.now() + TIMEOUT_MS;
  while (root.querySelector(selector) !== null && performance.now() < until) await nextFrame();
}

const nextFrame = () => new Promise<void>((resolve) => setTimeout(resolve, 16));

/** Finds a control by its label in an open menu or the topmost window. */
export function findControl(root: HTMLElement, name: string): HTMLElement | undefined {
  const label = resolveLabel(name);
  const roots = [...root.querySelectorAll<HTMLElement>('.c-popover'), root];
  for (const [selector, outlined] of CONTROLS)
    for (const container of roots) {
      const found = [...container.querySelectorAll<HTMLElement>(selector)].find(
        (one) =>
          isVisible(one, root) && [elementText(one), accessibleName(one), firstText(one)].includes(label),
      );
      const control = found?.closest<HTMLElement>(outlined);
      if (control) return control;
    }
  return undefined;
}

/** Returns the rows with this label. Tree rows come before list rows, and only list rows can be opened. */
function findRows(root: HTMLElement, name: string): readonly HTMLElement[] {
  const label = resolveLabel(name);
  const rows = [...root.querySelectorAll<HTMLElement>(ROW_SELECTOR)];
  return rows.filter((one) => isVisible(one, root) && firstText(one) === label);
}

/**
 * Whether an element is visible and not behind a dialog. It does not matter whether `root` itself is inert.
 */
function isVisible(element: HTMLElement, root: HTMLElement): boolean {
  const cover = element.closest('[inert], [hidden]');
  return element.getClientRects().length > 0 && (cover === null || cover.contains(root));
}

/** Returns the text of a row's first cell. */
function firstText(row: HTMLElement): string {
  return elementText(row.querySelector('.c-tree-label, [role=rowheader], .c-option-label, .k-disk-name'));
}
