import type { SimTime } from './time.ts';

/** Delivery priorities for items that are due at the same time, lowest first. Sequence numbers break ties. */
export const queuePriorities = { injection: 0, command: 1, ask: 2, timer: 3 } as const;

export type QueuePriority = (typeof queuePriorities)[keyof typeof queuePriorities];

/** A scheduled event. It must be plain JSON because the queue is part of the saved state. */
export interface QueueItem {
  readonly at: SimTime;
  readonly lane: QueuePriority;
  readonly seq: number;
  /** The recipient: a statechart ID or a domain handler name. */
  readonly to: string;
  readonly event: QueuedEvent;
  /** The ID that a statechart uses to cancel this timer. */
  readonly timerId?: string;
  /** The root cause of this chain of events. The kernel does not interpret it. */
  readonly cause: unknown;
}

export interface QueuedEvent {
  readonly type: string;
  readonly [key: string]: unknown;
}

function isDeliveredBefore(a: QueueItem, b: QueueItem): boolean {
  if (a.at !== b.at) return a.at < b.at;
  if (a.lane !== b.lane) return a.lane < b.lane;
  return a.seq < b.seq;
}

/** Returns a new queue with `item` inserted in delivery order. */
export function enqueue(queue: readonly QueueItem[], item: QueueItem): readonly QueueItem[] {
  let low = 0;
  let high = queue.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const other = queue[middle];
    if (other !== undefined && isDeliveredBefore(other, item)) low = middle + 1;
    else high = middle;
  }
  return queue.toSpliced(low, 0, item);
}

/** Returns the queue without the recipient's timers that have this ID. */
export function cancelTimer(queue: readonly QueueItem[], to: string, timerId: string): readonly QueueItem[] {
  return queue.some((item) => item.to === to && item.timerId === timerId)
    ? queue.filter((item) => item.to !== to || item.timerId !== timerId)
    : queue;
}
