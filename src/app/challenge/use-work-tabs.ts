import { type RefObject, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RatedTrial } from '#session';

export const editingTabs = ['rack', 'parts', 'sheet', 'cluster'] as const;
export type Tab = (typeof editingTabs)[number] | 'results';

/** Tracks the selected tab. A playback opens on the Cluster tab, and returns to the tab that it came from. */
export function useWorkTabs(
  root: RefObject<HTMLElement | null>,
  isWide: boolean,
  watched: { readonly trial: RatedTrial | null; readonly setChosen: (trial: RatedTrial | null) => void },
) {
  const [chosenTab, setTab] = useState<Tab>('rack');
  const tab: Tab = isWide && chosenTab === 'results' ? 'rack' : chosenTab;
  const tabBeforePlayback = useRef(tab);
  // The control that leads to another tab disappears with its own.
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
