import { useEffect } from 'react';

/** Focuses the page heading, which in a lazily loaded screen appears later. Returns a cancel function. */
export function focusHeading(isNeeded = () => true): () => void {
  const tryToFocus = () => {
    const heading = document.querySelector<HTMLElement>('main h1');
    if (heading === null) return;
    observer.disconnect();
    if (!isNeeded()) return;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
  };
  const observer = new MutationObserver(tryToFocus);
  observer.observe(document.body, { childList: true, subtree: true });
  tryToFocus();
  return () => observer.disconnect();
}

/**
 * Focuses the page heading if the focus was lost, as happens when a page is replaced without navigation. It
 * checks on mount and whenever `page` changes.
 */
export function useHeadingFocus(page?: unknown): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new page has a new heading
  useEffect(() => focusHeading(() => document.activeElement === document.body), [page]);
}
