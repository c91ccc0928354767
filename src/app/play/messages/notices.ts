import type { World } from '#domain';
import { createStore } from '../../platform/store/external-store.ts';
import { announce, clearAnnouncements } from '../../shell/announcements.ts';
import type { MessageKind } from './message-queue.ts';

/** A short feedback message about the trainee's last action. */
export interface Notice {
  readonly id: number;
  readonly kind: Extract<MessageKind, 'refused' | 'warning' | 'done' | 'routine'>;
  readonly text: string;
  /** Hides the notice early when it returns false. If omitted, the notice stays until it times out. */
  readonly holds?: ((world: World) => boolean) | undefined;
}

/** The current notice, or null. */
export const currentNoticeStore = createStore<Notice | null>(null);

/** The time to see that a notice has appeared, and to read each of its characters. */
const NOTICE_MS = 3000;
const CHARACTER_MS = 50;
let nextId = 1;

/** Replaces the current notice and announces the new one. It expires on time even if it has had to wait. */
export function showNotice(kind: Notice['kind'], text: string, holds?: Notice['holds']): void {
  const shown: Notice = { id: nextId, kind, text, holds };
  nextId += 1;
  currentNoticeStore.set(shown);
  announce(text);
  setTimeout(
    () => {
      if (currentNoticeStore.get()?.id === shown.id) currentNoticeStore.set(null);
    },
    NOTICE_MS + text.length * CHARACTER_MS,
  );
}

/** Clears the notice and screen reader announcements left over from a run. */
export function clearNotices(): void {
  currentNoticeStore.set(null);
  clearAnnouncements();
}
