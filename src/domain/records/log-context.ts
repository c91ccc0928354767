import type { DomainEvent } from '../core/domain-event.ts';
import type { DomainEventDataByType, DomainEventType } from '../core/event-types.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { failureStatus } from './failure-status.ts';

/** The values that a log entry's message can refer to. */
export type LogParams = Readonly<Record<string, string | number | boolean>>;

/** An event's data, together with the values that {@link LogContext} derives from earlier events. */
export type LogData<T extends DomainEventType> = DomainEventDataByType[T] & {
  /** The display name of the Windows service that a resource's state change started or stopped. */
  readonly service?: string;
  /** The type of the resource that failed. */
  readonly resourceType?: string;
  /** The Win32 status of the underlying failure. */
  readonly causeStatus?: number;
};

/** The Win32 status that a log entry reports, or a function that selects it from the event. */
export type LogStatus<T extends DomainEventType> = number | ((data: LogData<T>) => number | undefined);

/** Returns `{ status }`, or an empty object if the entry reports no status. */
export function resolveStatus(
  definition: LogStatus<DomainEventType> | undefined,
  data: LogParams,
): { readonly status?: number } {
  const status = typeof definition === 'function' ? definition(data as never) : definition;
  return status === undefined ? {} : { status };
}

const QUORUM_NOT_FOUND = 5086;

/** The Win32 status "Access is denied". */
export const ACCESS_DENIED = 5;

/** The services that run only while a resource of the given type is online on the node. */
const serviceByResourceType: Readonly<Record<string, string>> = {
  'Microsoft Exchange System Attendant': 'Microsoft Exchange System Attendant',
  'Microsoft Exchange Information Store': 'Microsoft Exchange Information Store',
  'Microsoft Exchange Message Transfer Agent': 'Microsoft Exchange MTA Stacks',
  'Microsoft Exchange Routing Service': 'Microsoft Exchange Routing Engine',
  'Distributed Transaction Coordinator': 'Distributed Transaction Coordinator',
};

/** Follows the event history to supply the values that a log entry needs but its event does not contain. */
export class LogContext {
  private readonly world: World;
  private readonly resourceTypes = new Map<string, string>();
  /** The node on which each group last ran. */
  private readonly owners = new Map<string, string>();
  /** For each node and service, the resources that keep the service running. */
  private readonly serviceUsers = new Map<string, Set<string>>();
  /** The resource and volume of each check that the cluster has started, keyed by job ID. */
  private readonly volumeChecks = new Map<string, LogParams>();

  constructor(world: World) {
    this.world = world;
    for (const { name, resourceType } of rows(world, 'resource')) this.resourceTypes.set(name, resourceType);
  }

  /** Returns the data of the event at `index` in the history. Call this for every event, in order. */
  read(event: DomainEvent, index: number): LogParams {
    const data = event.data as LogParams;
    if (event.type === 'resource.created')
      this.resourceTypes.set(event.data.resource, event.data.resourceType);
    if (event.type === 'resource.stateChanged') return { ...data, ...this.trackService(event.data) };
    if (event.type === 'resource.failed')
      return { ...data, resourceType: this.resourceTypes.get(event.data.resource) ?? '' };
    if (event.type.startsWith('store.') && 'server' in data)
      return { ...data, node: this.hostOf(String(data.server)) };
    if (data.jobKind === 'checkVolume') return { ...this.trackVolumeCheck(String(data.job), index), ...data };
    const causeStatus = this.causeStatusOf(event, index);
    return causeStatus === undefined ? data : { ...data, causeStatus };
  }

  /** Returns the data of a check's `volume.checkStarted` event, which directly precedes the job's start. */
  private trackVolumeCheck(job: string, index: number): LogParams {
    const previous = this.world.events[index - 1];
    if (previous?.type === 'volume.checkStarted') this.volumeChecks.set(job, previous.data);
    return this.volumeChecks.get(job) ?? {};
  }

  private causeStatusOf({ type, at }: DomainEvent, index: number): number | undefined {
    const { events } = this.world;
    const previous = events[index - 1];
    if (type === 'node.couldNotJoinOrForm' && previous?.type === 'node.joinDenied') return ACCESS_DENIED; // K-29
    // A node that finds no sponsor tries to form the cluster, which fails without the quorum resource (N-24).
    if (type === 'node.couldNotJoinOrForm')
      return previous?.type === 'node.joinFailed' ? undefined : QUORUM_NOT_FOUND;
    if (type === 'node.joinFailed') {
      return previous?.type === 'clock.skewed' && previous.at === at
        ? failureStatus('clockSkewed')
        : undefined;
    }
    if (
      type !== 'exchange.onlineFailed' &&
      type !== 'exchange.checkFailed' &&
      type !== 'resource.shareFailed'
    )
      return undefined;
    // These events directly precede the general failure event, which has the reason.
    const next = events[index + 1];
    return next?.type === 'resource.failed' ? failureStatus(next.data.reason) : undefined;
  }

  /** Returns `{ service }` if the first resource that uses a service came online or the last one stopped. */
  private trackService({ resource, group, node, from, to }: DomainEventDataByType['resource.stateChanged']) {
    this.owners.set(group, node);
    const service = serviceByResourceType[this.resourceTypes.get(resource) ?? ''];
    if (service === undefined) return {};
    const key = `${node} ${service}`;
    const users = this.serviceUsers.get(key) ?? new Set();
    this.serviceUsers.set(key, users);
    users.delete(resource);
    const isOnlyUser = users.size === 0;
    if (to === 'online') users.add(resource);
    const isStartOrStop = to === 'online' || (to === 'offline' && from === 'offlinePending');
    return isOnlyUser && isStartOrStop ? { service } : {};
  }

  /** Returns the node that hosts an Exchange Virtual Server at this point in the history. */
  private hostOf(server: string): string {
    const { entities, events } = this.world;
    const evs = rows(this.world, 'evs').find(({ name }) => name === server);
    const group = evs === undefined ? undefined : entities.group[evs.group];
    const name = group?.name ?? server;
    const known = this.owners.get(name);
    if (known !== undefined) return known;
    // The group was already online when the history began. Its next state change names the owner.
    for (const { type, data } of events)
      if (type === 'resource.stateChanged' && data.group === name) return data.node;
    return rows(this.world, 'node').find(({ id }) => id === group?.owner)?.name ?? server;
  }
}
