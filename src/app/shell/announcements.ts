import { createStore } from '../platform/store/external-store.ts';

/** A message for screen readers. */
export interface LiveRegionMessage {
  readonly id: number;
  readonly text: string;
}

/** The queue of pending announcements, oldest first. */
export const announcementQueueStore = createStore<readonly LiveRegionMessage[]>([]);

/** The most messages that are read out per batch. Any further ones are reported only as a count. */
const MAX_PER_BATCH = 3;
let nextId = 1;

/** Queues a screen reader message. `Announcer` summarizes bursts, so callers do not need to throttle. */
export function announce(text: string): void {
  announcementQueueStore.set([...announcementQueueStore.get(), { id: nextId, text }]);
  nextId += 1;
}

/** Discards pending announcements and empties the live region. */
export function clearAnnouncements(): void {
  announcementQueueStore.set([{ id: nextId, text: '' }]);
  nextId += 1;
}

/** Deduplicates a batch and returns its first few messages, plus the number omitted. */
export function summarizeAnnouncements(waiting: readonly LiveRegionMessage[]): {
  readonly texts: readonly string[];
  readonly more: number;
} {
  const texts = [...new Set(waiting.map((item) => item.text).filter((text) => text !== ''))];
  return { texts: texts.slice(0, MAX_PER_BATCH), more: Math.max(0, texts.length - MAX_PER_BATCH) };
}
