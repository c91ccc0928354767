import { t } from '#i18n';
import { elementBounds, isElementInteractive, type PageRect } from '../messages/page-geometry.ts';

/** How often the highlighted control is located again, because windows move and wizard pages change. */
export const POLL_MS = 200;

/** A value to enter in a dialog box. `isCurrent` marks the one whose control is highlighted. */
export interface GuidedValue {
  readonly label: string;
  readonly value: string;
  readonly isCurrent: boolean;
}

/** An instruction that covers several clicks, such as a menu path or a whole dialog box. */
export type Summary = Pick<Guidance, 'what' | 'why' | 'values'>;

/** One coach instruction and the control that it highlights. */
export interface Guidance {
  /** The result that the instruction works toward. */
  readonly goal?: string;
  /** The instruction. */
  readonly what: string;
  readonly values?: readonly GuidedValue[];
  /** The reason for the goal. */
  readonly why?: string;
  /** The reason for one field's value, which replaces `why` when the coach names single clicks. */
  readonly fieldReason?: string | undefined;
  /** Replaces the instruction unless the trainee has asked for single clicks. */
  readonly summary?: Summary;
  /** Set while the trainee only watches the cluster view. */
  readonly isWatching?: true;
  /** Identifies the task that the trainee is working on without guidance. */
  readonly soloTask?: string;
  /** The objective for which a colleague offers help. */
  readonly offeredObjective?: string;
  /** An action that no control on the screen offers, so the coach shows a button for it. */
  readonly offer?: { readonly label: string; readonly perform: () => void };
  /** The areas to highlight. Empty if there is no control to use. */
  readonly boxes: readonly PageRect[];
  /** The target element. Null for a location on the rack room canvas. */
  readonly element: HTMLElement | null;
  /** Set if the control was not found, for example because its window is still opening. */
  readonly isVague?: true;
  /** Performs the instruction. Absent if there is nothing to do. */
  readonly perform?: () => void;
}

/** Finds the first element that matches the selector and is visible and interactive. */
export const findUsableElement = (selector: string): HTMLElement | null =>
  [...document.querySelectorAll<HTMLElement>(selector)].find(isElementInteractive) ?? null;

/** Removes the highlights if a panel covers the target or the target is scrolled out of view. */
export function keepVisibleBoxes(guidance: Guidance): Guidance {
  const { element, boxes } = guidance;
  const target = element?.closest('label') ?? element ?? document.querySelector('.room-canvas');
  const isVisible = ({ left, top, width, height }: PageRect) => {
    const stack = document.elementsFromPoint(left + width / 2, top + height / 2);
    return target?.contains(stack.find((one) => one.closest('.message') === null) ?? null) === true;
  };
  return boxes.every(isVisible) ? guidance : { ...guidance, boxes: [] };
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
export function pointAtControl(element: HTMLElement, name = readControlLabel(element)): Guidance {
  const focused = document.activeElement;
  const isByKey = element.contains(focused) && focused?.matches(`:focus-visible:is(${CHOSEN_BY_SPACE})`);
  return {
    what: t(isByKey === true ? 'coach:space' : 'coach:press', { name }),
    boxes: [elementBounds(element)],
    element,
    perform: () => {
      // Focusing a control brings its window to the front.
      element.focus();
      element.click();
    },
  };
}

/** Returns guidance that highlights a drop-down list and asks the trainee to choose an option. */
export const pointAtOption = (list: HTMLSelectElement, option: HTMLOptionElement): Guidance => ({
  what: t('coach:choose', { value: option.text }),
  boxes: [elementBounds(list)],
  element: list,
  perform: () => {
    list.value = option.value;
    list.dispatchEvent(new Event('change', { bubbles: true }));
  },
});

/** Guidance that highlights nothing. */
export const textGuidance = (what: string): Guidance => ({ what, boxes: [], element: null });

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
