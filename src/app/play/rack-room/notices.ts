import type { World } from '#domain';
import { createStore } from '../../platform/store/external-store.ts';
import { announce, clearAnnouncements } from '../../shell/announcements.ts';

/** A short feedback message about the trainee's last action. */
export interface Notice {
  readonly id: number;
  /** `done` has no check mark, because it confirms an action without judging it. */
  readonly kind: 'refused' | 'warning' | 'done';
  readonly text: string;
  /** Hides the notice early when it returns false. If omitted, the notice stays until it times out. */
  readonly holds?: ((world: World) => boolean) | undefined;
}

/** The notice being displayed, or null. */
export const currentNoticeStore = createStore<Notice | null>(null);

const SHOW_MS = 7000;
let nextId = 1;

/** Shows a notice for a few seconds and announces it to screen readers. */
export function showNotice(kind: Notice['kind'], text: string, holds?: Notice['holds']): void {
  const shown: Notice = { id: nextId, kind, text, holds };
  nextId += 1;
  currentNoticeStore.set(shown);
  announce(text);
  setTimeout(() => {
    if (currentNoticeStore.get()?.id === shown.id) currentNoticeStore.set(null);
  }, SHOW_MS);
}

/** Clears the notice and screen reader announcements left over from a run. */
export function clearNotices(): void {
  currentNoticeStore.set(null);
  clearAnnouncements();
}
