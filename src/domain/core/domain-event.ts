import type { SimTime } from '#kernel';
import type { DomainEventDataByType } from './event-types.ts';

/** The root cause of an event: a command, a fault or the start of the run. */
export type Cause =
  | { readonly kind: 'command'; readonly seq: number; readonly actor: string }
  | { readonly kind: 'fault'; readonly fault: string }
  | { readonly kind: 'start' };

/** A simulation event. It contains only data and codes, which `content/` formats as text. */
export type DomainEvent = {
  [T in keyof DomainEventDataByType]: {
    readonly id: number;
    readonly at: SimTime;
    readonly cause: Cause;
    readonly type: T;
    /** The ID or name of the affected entity. */
    readonly subject: string;
    readonly data: DomainEventDataByType[T];
    readonly severity: Severity;
  };
}[keyof DomainEventDataByType];

/** The Event Viewer severity. `debug` events appear only in the timeline. */
export type Severity = 'debug' | 'info' | 'warning' | 'error';
