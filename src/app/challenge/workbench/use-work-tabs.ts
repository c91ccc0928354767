import { type RefObject, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RatedTrial } from '#session';

export const tabs = ['rack', 'parts', 'sheet', 'cluster', 'results'] as const;
export type Tab = (typeof tabs)[number];

/** Tracks the selected tab. A playback opens on the Cluster tab, and returns to the tab that it came from. */
export function useWorkTabs(
  root: RefObject<HTMLElement | null>,
  isWide: boolean,
  watched: { readonly trial: RatedTrial | null; readonly setChosen: (trial: RatedTrial | null) => void },
) {
  const [tab, setTab] = useState<Tab>('rack');
  const tabBeforePlayback = useRef(tab);
  // The focused control disappears with its tab, so the focus moves to the main region.
  const goTo = (next: Tab) => {
    setTab(next);
    root.current?.querySelector('main')?.focus();
  };
  const watch = (trial: RatedTrial) => {
    if (tab !== 'cluster' || watched.trial === null) tabBeforePlayback.current = tab;
    watched.setChosen(trial);
    if (isWide) setTab('cluster');
    else goTo('cluster');
  };
  const stopWatching = () => {
    const button = root.current?.querySelector<HTMLElement>('.failure-action [aria-pressed="true"]');
    // In a narrow window, the button can take the focus only after its tab is shown.
    flushSync(() => {
      goTo(tabBeforePlayback.current);
      watched.setChosen(null);
    });
    button?.focus();
  };
  return { tab, setTab, goTo, watch, stopWatching };
}
