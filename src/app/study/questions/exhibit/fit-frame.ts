/** The largest frame, in rem. A longer list, such as an event log, shows only its first rows. */
const MAX_SIZE_REM = { width: 70, height: 56 };
/** Panes share added height, so one enlargement might not be enough. */
const HEIGHT_PASSES = 4;
const MARGIN_PX = 8;

/** Enlarges a console picture until its main list or dialog needs no scrolling, which a picture cannot do. */
export function fitFrameToContent(frame: HTMLElement): void {
  frame.style.cssText = '';
  const picture = frame.querySelector('[data-drawn=true]');
  if (picture === null) return;
  const remPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  // The window behind a dialog does not have to fit.
  const dialog = [...picture.querySelectorAll('.c-dialog')].at(-1);
  const list = dialog === undefined ? picture.querySelector('.c-list-scroll') : null;
  const hiddenWidth = list === null ? 0 : measureHiddenText(list);
  if (hiddenWidth > 0)
    frame.style.minWidth = `${Math.min(frame.clientWidth + hiddenWidth, MAX_SIZE_REM.width * remPx)}px`;
  // A second list, such as the log in NLB Manager, does not have to fit either.
  const panes = [...(dialog ?? picture).querySelectorAll('*')].filter(
    (pane) => isScrollable(pane) && (list === null || pane === list || !pane.matches('.c-list-scroll')),
  );
  for (let pass = 0; pass < HEIGHT_PASSES; pass++) {
    const hiddenHeight = Math.max(0, ...panes.map((pane) => pane.scrollHeight - pane.clientHeight));
    if (hiddenHeight === 0) break;
    frame.style.height = `${Math.min(frame.clientHeight + hiddenHeight + MARGIN_PX, MAX_SIZE_REM.height * remPx)}px`;
  }
  for (const tree of picture.querySelectorAll('.c-tree')) revealSelectedRow(tree);
}

const isScrollable = (element: Element): boolean =>
  !element.matches('.c-tree') && /auto|scroll/.test(getComputedStyle(element).overflow);

/** Returns how far the text in a list's rows extends beyond its right edge. Empty columns do not count. */
function measureHiddenText(list: Element): number {
  const edge = list.getBoundingClientRect().left + list.clientWidth;
  const texts = document.createTreeWalker(list, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  let right = edge;
  while (texts.nextNode() !== null) {
    if (texts.currentNode.parentElement?.closest('[role=gridcell]') == null) continue;
    range.selectNode(texts.currentNode);
    right = Math.max(right, range.getBoundingClientRect().right);
  }
  return right > edge ? Math.ceil(right - edge) + MARGIN_PX : 0;
}

/** Scrolls only the tree. `scrollIntoView` would also scroll the page. */
function revealSelectedRow(tree: Element): void {
  const bottom = tree.querySelector('[aria-selected=true]')?.getBoundingClientRect().bottom ?? 0;
  tree.scrollTop += Math.max(0, bottom + MARGIN_PX - (tree.getBoundingClientRect().top + tree.clientHeight));
}
