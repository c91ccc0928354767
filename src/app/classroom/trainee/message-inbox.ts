import type { InstructorCommand } from '#classroom';
import { createStore, type ReadableStore } from '../../platform/store/external-store.ts';

/** Tracks which of the instructor's messages the trainee has yet to acknowledge. */
export interface MessageInbox {
  /** The unacknowledged messages, oldest first. */
  readonly unread: ReadableStore<readonly InstructorCommand[]>;
  acknowledge(messages: readonly InstructorCommand[]): void;
}

/**
 * Creates an inbox from the stored receipts, and passes new ones to `save`. A scheduled message is part of the
 * level's story, like a scheduled fault, so its receipt is valid only until the next restart.
 */
export function createMessageInbox(
  messages: ReadableStore<readonly InstructorCommand[]>,
  restarts: number,
  stored: readonly string[],
  save: (receipts: readonly string[]) => void,
): MessageInbox {
  const receipts = new Set(stored);
  const receiptOf = ({ n, at }: InstructorCommand) => (at === null ? String(n) : `${n}/${restarts}`);
  const listUnread = () => messages.get().filter((message) => !receipts.has(receiptOf(message)));
  const unread = createStore<readonly InstructorCommand[]>(listUnread());
  messages.subscribe(() => unread.set(listUnread()));
  return {
    unread,
    acknowledge(read) {
      for (const message of read) receipts.add(receiptOf(message));
      unread.set(listUnread());
      save([...receipts]);
    },
  };
}
