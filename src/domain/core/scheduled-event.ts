/**
 * The fields in which a scheduled event refers to an object that can be removed before the event is due.
 * `engine/references.ts` checks each of them before the event is delivered.
 */
export type ReferenceField = 'node' | 'device' | 'group' | 'evs' | 'job' | 'fault' | 'part' | 'hit';

/** The fields that hold plain values, or keys whose absence is a normal case for the handler. */
type ValueField =
  | 'type'
  | 'command'
  | 'count'
  | 'faultKind'
  | 'follows'
  | 'from'
  | 'id'
  | 'minutes'
  | 'name'
  | 'objective'
  | 'reason'
  | 'roll'
  | 'shippedAt'
  | 'source'
  | 'spare'
  | 'startsAt'
  | 'target'
  | 'threat'
  | 'waitedMs'
  | 'weight';

/** Ignores the index signature of `QueuedEvent`. */
type UnlistedField<K> = string extends K
  ? never
  : number extends K
    ? never
    : Exclude<K, ReferenceField | ValueField>;

/** An event that can be scheduled. It compiles only if each of its fields is listed above. */
export type ScheduledEvent<E> = E & { readonly [K in keyof E as UnlistedField<K>]: never };
