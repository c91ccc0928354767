import { createStore } from '../../platform/store/external-store.ts';

/** The kinds of message, from the highest priority to the lowest. */
const PRIORITIES = [
  'refused',
  'warning',
  /** The result of an action that shows nowhere else, such as undoing or copying. */
  'done',
  'milestone',
  'introduction',
  'coach',
  /** The confirmation of a routine action. The coach's next step confirms it just as well. */
  'routine',
  /** A message that stays open without following the trainee's actions, such as the minimized coach. */
  'standby',
] as const;

export type MessageKind = (typeof PRIORITIES)[number];

export interface QueuedMessage {
  readonly id: string;
  readonly kind: MessageKind;
  readonly dismiss: () => void;
}

/** The open messages. The first one is shown, and the others wait. */
export const messageQueueStore = createStore<readonly QueuedMessage[]>([]);

const rank = (kind: MessageKind): number => PRIORITIES.indexOf(kind);

/** Adds a message behind those that have the same or a higher priority. Returns a function that removes it. */
export function enqueueMessage(message: QueuedMessage): () => void {
  messageQueueStore.set(
    [...messageQueueStore.get(), message].toSorted((a, b) => rank(a.kind) - rank(b.kind)),
  );
  return () => messageQueueStore.set(messageQueueStore.get().filter((one) => one !== message));
}

/** Dismisses the messages that a message of this kind would wait for. */
export function dismissMessagesAbove(kind: MessageKind): void {
  for (const message of messageQueueStore.get()) if (rank(message.kind) < rank(kind)) message.dismiss();
}
