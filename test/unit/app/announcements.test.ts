import { expect, it } from 'vitest';
import {
  announce,
  announcementQueueStore,
  clearAnnouncements,
  summarizeAnnouncements,
} from '../../../src/app/shell/announcements.ts';

it('drops duplicate announcements and counts those over the limit', () => {
  const waiting = ['a', 'b', 'a', 'c', 'd'].map((text, id) => ({ id, text }));
  expect(summarizeAnnouncements(waiting)).toEqual({ texts: ['a', 'b', 'c'], more: 1 });
  expect(summarizeAnnouncements([])).toEqual({ texts: [], more: 0 });
});

it('does not announce messages that were cleared', () => {
  announce('Level won.');
  clearAnnouncements();
  expect(summarizeAnnouncements(announcementQueueStore.get())).toEqual({ texts: [], more: 0 });
  announce('A new run.');
  expect(summarizeAnnouncements(announcementQueueStore.get()).texts).toEqual(['A new run.']);
});
