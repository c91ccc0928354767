/**
 * Selectors and thresholds for the probe. The functions in this file run inside the page, so they cannot use
 * imports. A control counts as visible only where no scrolling ancestor clips it.
 */

const CONFIG = {
  controls: [
    'button, a[href], input:not([type=hidden]), select, textarea, label:has(input), summary',
    '[role=button], [role=tab], [role=menuitem], [role=menuitemcheckbox], [role=menuitemradio]',
    '[role=checkbox], [role=radio], [role=switch], [role=slider], [role=link]',
  ].join(', '),
  texts:
    'button, label, legend, th, td, h1, h2, h3, h4, p, li, dt, dd, a[href], [role=tab], [role=menuitem], [role=option]',
  /** Controls in different windows are allowed to overlap. */
  windows: 'dialog, [role=dialog], [role=alertdialog], [role=menu], [role=listbox], [data-window]',
  scrollers: '[data-scroll-x], [role=tablist], table, [role=grid], [role=treegrid]',
  targetPx: 24,
  roundingPx: 1.5,
};

/** Holds plain numbers because each `DOMRect` property access calls into the browser. */
interface Rect {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  readonly width: number;
  readonly height: number;
}

/** An element's geometry and styles, cached because they are read for every descendant. */
interface Box extends Rect {
  readonly overflowX: string;
  readonly overflowY: string;
  readonly clipPath: string;
  readonly position: string;
  readonly hasEllipsis: boolean;
}

interface VisibleControl {
  readonly element: Element;
  /** The visible part of the control. */
  readonly rect: Rect;
}

interface VisibleText {
  readonly element: Element;
  /** The bounds of one line of text. */
  readonly rect: Rect;
}

/** Valid for one run of the probe, during which the page cannot change. */
const boxes = new Map<Element, Box>();

function copyRect({ left, top, right, bottom, width, height }: Rect): Rect {
  return { left, top, right, bottom, width, height };
}

function boxOf(element: Element): Box {
  const cached = boxes.get(element);
  if (cached !== undefined) return cached;
  const { overflowX, overflowY, clipPath, position, textOverflow } = getComputedStyle(element);
  const hasEllipsis = textOverflow === 'ellipsis';
  const rect = copyRect(element.getBoundingClientRect());
  const box = { ...rect, overflowX, overflowY, clipPath, position, hasEllipsis };
  boxes.set(element, box);
  return box;
}

function nameOf(element: Element): string {
  const text = (element.getAttribute('aria-label') ?? element.textContent ?? '').trim().replace(/\s+/g, ' ');
  const role = element.getAttribute('role');
  return `${element.tagName.toLowerCase()}${role === null ? '' : `[role=${role}]`} "${text.slice(0, 50)}"`;
}

/** Returns the last modal dialog if one is open, otherwise the document root. */
function activeRoot(): Element {
  return [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.documentElement;
}

/**
 * Returns the unclipped part of an element or of one of its text lines. Returns undefined if nothing is
 * visible.
 */
function visibleRect(element: Element, line?: Rect): Rect | undefined {
  if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return undefined;
  let { left, top, right, bottom } = line ?? boxOf(element);
  const innermost = line === undefined ? element.parentElement : element;
  for (let ancestor = innermost; ancestor !== null; ancestor = ancestor.parentElement) {
    const clip = boxOf(ancestor);
    if (clip.overflowX === 'visible' && clip.overflowY === 'visible' && clip.clipPath === 'none') continue;
    left = Math.max(left, clip.left);
    top = Math.max(top, clip.top);
    right = Math.min(right, clip.right);
    bottom = Math.min(bottom, clip.bottom);
  }
  // Elements of one pixel or less are intended only for screen readers.
  return right - left > 1 && bottom - top > 1
    ? { left, top, right, bottom, width: right - left, height: bottom - top }
    : undefined;
}

function horizontalScrollProblems(): readonly string[] {
  const { scrollWidth, clientWidth } = document.scrollingElement ?? document.documentElement;
  return scrollWidth > clientWidth + 1
    ? [`the page scrolls sideways: ${scrollWidth} px in ${clientWidth} px`]
    : [];
}

/**
 * Returns how many pixels of an element are clipped and cannot be reached by scrolling. `allowEllipsis`
 * ignores text that is truncated with an ellipsis.
 */
function clippedPixels(element: Element, bounds: Rect, allowEllipsis: boolean): number {
  let { left, top, right, bottom } = bounds;
  let hidden = 0;
  for (
    let ancestor: Element | null = allowEllipsis ? element : element.parentElement;
    ancestor !== null;
    ancestor = ancestor.parentElement
  ) {
    const box = boxOf(ancestor);
    // The element is intended only for screen readers, or is deliberately clipped to a shape.
    if (box.clipPath !== 'none') return 0;
    const hasEllipsis = allowEllipsis && box.hasEllipsis;
    if (hides(box.overflowX) && !hasEllipsis) hidden = Math.max(hidden, box.left - left, right - box.right);
    if (hides(box.overflowY)) hidden = Math.max(hidden, box.top - top, bottom - box.bottom);
    if (box.overflowX !== 'visible') [left, right] = [Math.max(left, box.left), Math.min(right, box.right)];
    if (box.overflowY !== 'visible') [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
    if (box.position === 'fixed') break;
  }
  return hidden;
}

function hides(overflow: string): boolean {
  return overflow === 'hidden' || overflow === 'clip';
}

function visibleControls(): readonly VisibleControl[] {
  return [...activeRoot().querySelectorAll(CONFIG.controls)].flatMap((element) => {
    const rect = visibleRect(element);
    if (rect === undefined || element.closest('[aria-hidden=true], [inert]') !== null) return [];
    return [{ element, rect }];
  });
}

function controlProblems({ element, rect }: VisibleControl): readonly string[] {
  const bounds = boxOf(element);
  const found: string[] = [];
  const beyond = bounds.left < -CONFIG.roundingPx || bounds.right > innerWidth + CONFIG.roundingPx;
  if (beyond && element.parentElement?.closest(CONFIG.scrollers) == null) {
    found.push(`outside the viewport: ${nameOf(element)}`);
  }
  const hidden = clippedPixels(element, bounds, false);
  if (hidden > 2 * CONFIG.roundingPx) found.push(`hidden by ${hidden.toFixed(0)} px: ${nameOf(element)}`);
  const inText = element.matches('a[href], .glossary-term') && getComputedStyle(element).display === 'inline';
  // For an input inside a label, the label is the click target.
  const throughLabel = element.matches('label input');
  const isClipped = rect.width < bounds.width - 1 || rect.height < bounds.height - 1;
  const hit = hitSize(element);
  if (!inText && !throughLabel && !isClipped && Math.min(hit.width, hit.height) < CONFIG.targetPx - 0.5) {
    const size = `${hit.width.toFixed(1)} x ${hit.height.toFixed(1)}`;
    found.push(`smaller than ${CONFIG.targetPx} px: ${nameOf(element)} ${size}`);
  }
  return found;
}

/** Returns the size of the touch target, which an `::after` pseudo-element can enlarge. */
function hitSize(element: Element): { width: number; height: number } {
  const { width, height } = element.getBoundingClientRect();
  const layer = getComputedStyle(element, '::after');
  if (layer.content === 'none' || layer.position !== 'absolute') return { width, height };
  return {
    width: Math.max(width, Number.parseFloat(layer.width) || 0),
    height: Math.max(height, Number.parseFloat(layer.height) || 0),
  };
}

/** Returns every visible line of text. */
function visibleTexts(): readonly VisibleText[] {
  const walker = document.createTreeWalker(activeRoot(), NodeFilter.SHOW_TEXT);
  const found: VisibleText[] = [];
  const range = document.createRange();
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const element = node.parentElement;
    if (
      element === null ||
      node.nodeValue?.trim() === '' ||
      element.closest('style, script, option') !== null
    )
      continue;
    range.selectNodeContents(node);
    for (const line of range.getClientRects()) {
      const rect = copyRect(line);
      if (visibleRect(element, rect) !== undefined) found.push({ element, rect });
    }
  }
  return found;
}

function textProblems({ element, rect }: VisibleText): readonly string[] {
  const found: string[] = [];
  const hidden = clippedPixels(element, rect, true);
  // Tolerate a few clipped pixels of empty descender space.
  if (hidden > 3 * CONFIG.roundingPx)
    found.push(`text hidden by ${hidden.toFixed(0)} px: ${nameOf(element)}`);
  const container = findTextContainer(element);
  if (container === undefined) return found;
  const box = boxOf(container);
  const beyond = Math.max(box.left - rect.left, rect.right - box.right);
  if (beyond > CONFIG.roundingPx && !canScrollOrTruncate(element, container)) {
    found.push(`cut off in width: ${nameOf(container)} by ${beyond.toFixed(0)} px`);
  }
  return found;
}

/** Returns the nearest non-inline element that must contain the text. */
function findTextContainer(element: Element): Element | undefined {
  for (
    let ancestor: Element | null = element.closest(CONFIG.texts);
    ancestor !== null;
    ancestor = ancestor.parentElement?.closest(CONFIG.texts) ?? null
  ) {
    if (!['inline', 'contents'].includes(getComputedStyle(ancestor).display)) return ancestor;
  }
  return undefined;
}

function canScrollOrTruncate(element: Element, container: Element): boolean {
  for (
    let ancestor: Element | null = element;
    ancestor !== null;
    ancestor = ancestor === container ? null : ancestor.parentElement
  ) {
    const style = getComputedStyle(ancestor);
    if (style.textOverflow === 'ellipsis' || style.overflowX === 'auto' || style.overflowX === 'scroll')
      return true;
    if (style.position === 'absolute' && style.clipPath !== 'none') return true;
  }
  return false;
}

/** Reports overlapping text. Text on a separate opaque layer is allowed to cover other text. */
function textOverlaps(texts: readonly VisibleText[]): readonly string[] {
  const found = new Set<string>();
  for (const [index, first] of texts.entries()) {
    for (const second of texts.slice(index + 1)) {
      if (first.element === second.element) continue;
      const width =
        Math.min(first.rect.right, second.rect.right) - Math.max(first.rect.left, second.rect.left);
      const height =
        Math.min(first.rect.bottom, second.rect.bottom) - Math.max(first.rect.top, second.rect.top);
      const minOverlapHeight = 0.4 * Math.min(first.rect.height, second.rect.height);
      if (width <= 2 * CONFIG.roundingPx || height <= minOverlapHeight) continue;
      if (visibleOverlap(first, second)) {
        found.add(`overlapping text: ${nameOf(first.element)} and ${nameOf(second.element)}`);
      }
    }
  }
  return [...found];
}

function visibleOverlap(first: VisibleText, second: VisibleText): boolean {
  const one = visibleRect(first.element, first.rect);
  const other = visibleRect(second.element, second.rect);
  if (one === undefined || other === undefined) return false;
  if (Math.min(one.right, other.right) - Math.max(one.left, other.left) <= CONFIG.roundingPx) return false;
  if (Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) <= CONFIG.roundingPx) return false;
  return !isOnLayer(first.element, second.element) && !isOnLayer(second.element, first.element);
}

/** Whether `element` is on an opaque layer that does not contain `other`. */
function isOnLayer(element: Element, other: Element): boolean {
  for (
    let ancestor: Element | null = element;
    ancestor !== null && !ancestor.contains(other);
    ancestor = ancestor.parentElement
  ) {
    const style = getComputedStyle(ancestor);
    const isLayer = style.position !== 'static' || ancestor.matches(CONFIG.windows);
    const isTransparent = style.backgroundColor === 'rgba(0, 0, 0, 0)' && style.backgroundImage === 'none';
    if (isLayer && !isTransparent) return true;
  }
  return false;
}

function overlaps(controls: readonly VisibleControl[]): readonly string[] {
  return controls.flatMap((first, index) =>
    controls
      .slice(index + 1)
      .filter((second) => overlap(first, second))
      .map((second) => `on top of each other: ${nameOf(first.element)} and ${nameOf(second.element)}`),
  );
}

function overlap(first: VisibleControl, second: VisibleControl): boolean {
  if (first.element.contains(second.element) || second.element.contains(first.element)) return false;
  if (first.element.closest(CONFIG.windows) !== second.element.closest(CONFIG.windows)) return false;
  // The page scrolls under a sticky button.
  if ([first, second].some(({ element }) => getComputedStyle(element).position === 'sticky')) return false;
  // The selected tab overlaps the borders of adjacent tabs.
  const tolerancePx =
    first.element.matches('[role=tab]') && second.element.matches('[role=tab]') ? 6 : CONFIG.roundingPx;
  const intersects = (a: Rect, b: Rect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > tolerancePx &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > CONFIG.roundingPx;
  if (!intersects(first.rect, second.rect)) return false;
  // A control that wraps within a paragraph covers only its line boxes.
  const boxesOf = ({ element }: VisibleControl) => [...element.getClientRects()];
  return boxesOf(first).some((a) => boxesOf(second).some((b) => intersects(a, b)));
}

function findLayoutProblems(): readonly string[] {
  const controls = visibleControls();
  const texts = visibleTexts();
  return [
    ...horizontalScrollProblems(),
    ...controls.flatMap(controlProblems),
    ...overlaps(controls),
    ...texts.flatMap(textProblems),
    ...textOverlaps(texts),
  ];
}

const FUNCTIONS = [
  copyRect,
  boxOf,
  nameOf,
  activeRoot,
  visibleRect,
  hides,
  clippedPixels,
  horizontalScrollProblems,
  visibleControls,
  visibleTexts,
  controlProblems,
  hitSize,
  textProblems,
  findTextContainer,
  canScrollOrTruncate,
  textOverlaps,
  visibleOverlap,
  isOnLayer,
  overlaps,
  overlap,
  findLayoutProblems,
];

/**
 * An expression that evaluates to the page's layout problems. It is a string because a serialized function
 * would not include the functions that it calls.
 */
export const LAYOUT_PROBE = `(() => {
  const CONFIG = ${JSON.stringify(CONFIG)};
  const boxes = new Map();
  ${FUNCTIONS.map(String).join('\n')}
  return findLayoutProblems();
})()`;
