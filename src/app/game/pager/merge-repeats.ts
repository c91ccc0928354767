import type { PagerCard } from '#content';
import type { DomainEvent } from '#domain';
import type { SimTime } from '#kernel';
import { findFirstOccurrence } from '#session';

export interface RepeatableMessage extends PagerCard {
  readonly id: string;
  readonly at: SimTime;
  readonly event: DomainEvent;
  readonly needsDecision: boolean;
  /** Present if the alert has occurred more than once. The message has the first time and the latest text. */
  readonly repeats?: { readonly count: number; readonly lastAt: SimTime; readonly lastEvent: DomainEvent };
}

/** Turns a repeated alert into one message with a count (T6). An unchanged message of `earlier` is reused. */
export function mergeRepeats<M extends RepeatableMessage>(
  messages: readonly M[],
  events: readonly DomainEvent[],
  earlier: readonly M[],
): readonly M[] {
  const merged = new Map<string, M>();
  for (const message of messages) {
    const { id, event, title, body, needsDecision, at } = message;
    // An ID begins with that of its event. The rest tells apart the messages about one event.
    const key = needsDecision ? id.replace(/^\d+/, String(findFirstOccurrence(events, event).id)) : id;
    const first = merged.get(key);
    const repeats = { count: (first?.repeats?.count ?? 1) + 1, lastAt: at, lastEvent: event };
    merged.set(key, first ? { ...first, title, body, repeats } : message);
  }
  const findEarlier = ({ event, body, repeats }: M) =>
    repeats &&
    earlier.find((one) => one.event === event && one.body === body && one.repeats?.count === repeats.count);
  return [...merged.values()].map((message) => findEarlier(message) ?? message);
}
