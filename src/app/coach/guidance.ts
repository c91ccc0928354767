import { t } from '#i18n';
import type { PageRect } from './place-bubble.ts';

/** One coach instruction and the control that it highlights. */
export interface Guidance {
  /** The instruction. */
  readonly what: string;
  /** The reason for the instruction. */
  readonly why: string;
  /** The areas to highlight. Empty if there is no control to use. */
  readonly boxes: readonly PageRect[];
  /** The target element. Null for a location on the rack room canvas. */
  readonly element: HTMLElement | null;
  /** Set if the control was not found, because its window is still opening or no path is defined. */
  readonly isVague?: true;
  /** Performs the instruction. Absent if there is nothing to do. */
  readonly perform?: () => void;
  /** Set if `perform` only resumes the simulation after an explanation. */
  readonly isContinuation?: true;
}

/** Whether an element is visible and interactive. */
export function isElementInteractive(element: Element): boolean {
  return element.getClientRects().length > 0 && element.closest('[inert], [hidden]') === null;
}

/** Finds the first usable element with this accessible name. */
export function findElementByName(root: ParentNode, selector: string, name: string): HTMLElement | null {
  const all = [...root.querySelectorAll<HTMLElement>(selector)].filter(isElementInteractive);
  return all.find((element) => accessibleName(element) === name) ?? null;
}

/** Returns the ARIA label, or the text without decorative symbols. */
export function accessibleName(element: Element): string {
  const label = element.getAttribute('aria-label');
  if (label !== null) return label;
  return elementText(element);
}

/** Returns a control's visible text, or its accessible name if it shows only an icon. */
export function readControlLabel(element: HTMLElement): string {
  // biome-ignore lint/performance/useDomNodeTextContent: words that a narrow screen hides are not on it
  const text = element.innerText.replace(/^\P{L}*(?=\p{L})/u, '').trim();
  return /[\p{L}\d]/u.test(text) ? text : accessibleName(element);
}

/** Returns an element's text without decorative or screen-reader-only parts. */
export function elementText(element: Element | null | undefined): string {
  const copy = element?.cloneNode(true) as Element | undefined;
  for (const hidden of copy?.querySelectorAll('[aria-hidden=true], .u-hidden') ?? []) hidden.remove();
  return copy?.textContent.trim() ?? '';
}

/**
 * Selects controls that need the space bar, because Enter would press the default button or open the item.
 */
const CHOSEN_BY_SPACE = '[type=radio], [type=checkbox], [role=row], .c-dual [role=option]';

/** Returns guidance that highlights a control and asks the trainee to activate it. */
export function pointAtControl(
  element: HTMLElement,
  why: string,
  name = readControlLabel(element),
): Guidance {
  const focused = document.activeElement;
  const isByKey = element.contains(focused) && focused?.matches(`:focus-visible:is(${CHOSEN_BY_SPACE})`);
  return {
    what: t(isByKey === true ? 'coach:space' : 'coach:press', { name }),
    why,
    boxes: [elementBounds(element)],
    element,
    perform: () => {
      // Focusing a control brings its window to the front.
      element.focus();
      element.click();
    },
  };
}

/** Guidance that reports a status and highlights nothing. */
export const statusGuidance = (what: 'ended' | 'busy' | 'watch'): Guidance => ({
  what: t(`coach:silent.${what}`),
  why: t(`coach:why.${what}`),
  boxes: [],
  element: null,
});

/** Selects a row with simulated mouse events. A plain `click()` would open the row instead. */
export function simulateRowSelection(line: HTMLElement): void {
  const { left, top, width, height } = line.getBoundingClientRect();
  const place = { clientX: left + Math.min(width, 40) / 2, clientY: top + height / 2 };
  const common = { bubbles: true, cancelable: true, composed: true, button: 0, detail: 1, ...place };
  const pen = { ...common, pointerType: 'mouse', pointerId: 1, isPrimary: true, width: 1, height: 1 };
  line.dispatchEvent(new PointerEvent('pointerdown', { ...pen, buttons: 1, pressure: 0.5 }));
  line.dispatchEvent(new MouseEvent('mousedown', { ...common, buttons: 1 }));
  line.dispatchEvent(new PointerEvent('pointerup', pen));
  line.dispatchEvent(new MouseEvent('mouseup', common));
  line.dispatchEvent(new MouseEvent('click', common));
}

export function elementBounds(element: Element): PageRect {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { left, top, width, height };
}
