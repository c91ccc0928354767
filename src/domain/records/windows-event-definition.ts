import type { DomainEventType } from '../core/event-types.ts';
import type { LogData, LogStatus } from './log-context.ts';

/** The name of a log in Event Viewer. */
export type WindowsLogName = 'System' | 'Application' | 'Security';

/** The value of the Type column in Event Viewer. */
export type WindowsEventLevel = 'information' | 'warning' | 'error' | 'successAudit';

/**
 * The event data field that identifies which computer logs an entry. `members` is a list of computers.
 * `port` selects the owner of a network adapter's port, and `storagePort` the owner of a storage port.
 * `cluster` and `nlb` are not fields: they select every cluster node and every NLB host.
 */
export type EventLogNodeSelector =
  | 'node'
  | 'on'
  | 'to'
  | 'port'
  | 'storagePort'
  | 'members'
  | 'defaultHost'
  | 'cluster'
  | 'nlb';

/** Describes a Windows event that is generated from a domain event. */
export interface WindowsEventDefinition<T extends DomainEventType> {
  readonly eventId: number;
  readonly source: string;
  readonly log: WindowsLogName;
  readonly level: WindowsEventLevel;
  readonly loggedOn: EventLogNodeSelector;
  /** If present, the entry is logged only when this returns true for the event data. */
  readonly when?: (data: LogData<T>) => boolean;
  readonly status?: LogStatus<T>;
}

/** Windows event definitions, indexed by domain event type. */
export type WindowsEventCatalog = { readonly [T in DomainEventType]?: readonly WindowsEventDefinition<T>[] };
