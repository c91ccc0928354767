import { type RefObject, useEffect, useRef } from 'react';

const REGIONS = '.challenge-top, .challenge-tabs, .challenge-work, .challenge-results';

/** Moves the focus to the next or previous visible region, and wraps around. */
function focusAdjacentRegion(root: HTMLElement, step: 1 | -1): void {
  const regions = [...root.querySelectorAll<HTMLElement>(REGIONS)].filter(
    (region) => !region.hidden && getComputedStyle(region).visibility === 'visible',
  );
  const index = regions.findIndex((region) => region.contains(document.activeElement));
  regions.at((Math.max(index, step === 1 ? -1 : 0) + step) % regions.length)?.focus();
}

/** Binds Ctrl+Enter and F6. Unlike single-key shortcuts, they also work in the drop-down lists of the ports. */
export function useChallengeKeys(root: RefObject<HTMLElement | null>, onTest: () => void): void {
  const latest = useRef(onTest);
  latest.current = onTest;
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isTest = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
      if ((!isTest && event.key !== 'F6') || event.defaultPrevented || root.current === null) return;
      if (event.target instanceof Element && event.target.closest('dialog, .kvm-panel') !== null) return;
      event.preventDefault();
      if (!isTest) focusAdjacentRegion(root.current, event.shiftKey ? -1 : 1);
      else if (!event.repeat) latest.current();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [root]);
}
