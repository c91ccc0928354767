import type { PagerCard } from '#content';
import type { DomainEvent } from '#domain';
import type { SimTime } from '#kernel';
import { findFirstOccurrence } from '#session';

export interface RepeatableMessage extends PagerCard {
  readonly id: string;
  readonly at: SimTime;
  readonly event: DomainEvent;
  readonly needsDecision: boolean;
  /** Present if the alert has occurred more than once. The message keeps the time of the first. */
  readonly repeats?: { readonly count: number; readonly lastAt: SimTime };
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
    const key = needsDecision ? `${findFirstOccurrence(events, event).id} ${title} ${body}` : id;
    const first = merged.get(key);
    merged.set(
      key,
      first ? { ...first, repeats: { count: (first.repeats?.count ?? 1) + 1, lastAt: at } } : message,
    );
  }
  const findEarlier = ({ event, body, repeats }: M) =>
    repeats &&
    earlier.find((one) => one.event === event && one.body === body && one.repeats?.count === repeats.count);
  return [...merged.values()].map((message) => findEarlier(message) ?? message);
}
