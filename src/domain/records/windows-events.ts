import { ms, type SimTime } from '#kernel';
import type { DomainEvent } from '../core/domain-event.ts';
import type { DomainEventType } from '../core/event-types.ts';
import { getGenerationRules } from '../core/generation.ts';
import { findNodeByName, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { nicsOf } from '../windows/computers.ts';
import { isWindowsResponsive } from '../windows/network.ts';
import type { ComputerNode } from '../windows/world.ts';
import { failoverEvents, toCurrentEvent } from './failover-events.ts';
import { LogContext, type LogParams, resolveStatus } from './log-context.ts';
import { listOccurrences, type Occurrence } from './repeated-events.ts';
import { generateRoutineEvents, type UptimeSpan } from './routine-events.ts';
import { type WindowsEventSourceAndId, windowsEventCatalog } from './windows-event-catalog.ts';
import type {
  EventLogNodeSelector,
  WindowsEventDefinition,
  WindowsEventHeader,
  WindowsEventLevel,
  WindowsLogName,
} from './windows-event-definition.ts';

export type { WindowsEventLevel, WindowsEventSourceAndId, WindowsLogName };

/** An entry in Event Viewer. */
export interface WindowsEvent extends WindowsEventHeader {
  /** A unique, stable ID built from the domain event ID and the Windows event ID. */
  readonly id: string;
  readonly at: SimTime;
  /** The originating domain event type, used to look up the message. */
  readonly type: DomainEventType | 'routine';
  readonly params: LogParams;
  /** The Win32 status code of a failure, which `net helpmsg` explains. */
  readonly status?: number;
}

type AnyEntry = WindowsEventDefinition<DomainEventType>;

/** Returns true if the event started Windows on this computer, false if it stopped it, or otherwise null. */
function runningStateAfter(event: DomainEvent, node: string, device: string): boolean | null {
  if (event.type === 'computer.started') return event.data.node === node ? true : null;
  if (
    event.type === 'computer.died' ||
    event.type === 'computer.hung' ||
    event.type === 'computer.shutDown'
  ) {
    return event.data.node === node ? false : null;
  }
  if (event.type === 'device.poweredOff') return event.data.device === device ? false : null;
  return null;
}

/**
 * Whether Windows was running before the first event. This is inferred from its first start or stop, or from
 * its current state if there was neither.
 */
function wasRunningInitially(world: World, node: ComputerNode, device: string): boolean {
  for (const event of world.events) {
    if (event.type === 'device.poweredOn' && event.data.device === device) return false;
    const change = runningStateAfter(event, node.name, device);
    if (change !== null) return !change;
  }
  return isWindowsResponsive(world, node.id);
}

/** The names of a computer's network connections and storage adapters, keyed by port ID. */
type AdapterNames = Readonly<Record<'port' | 'storagePort', ReadonlyMap<string, string>>>;

function listAdapterNames(world: World, node: ComputerNode): AdapterNames {
  const storagePorts = rows(world, 'port').filter(
    ({ device, portKind }) => device === node.device && (portKind === 'fc' || portKind === 'scsi'),
  );
  return {
    port: new Map(nicsOf(world, node).map((nic) => [nic.port, nic.name])),
    storagePort: new Map(storagePorts.map(({ id, label }) => [id, label])),
  };
}

function isLoggedOnNode(
  { nlb }: World,
  data: LogParams,
  loggedOn: EventLogNodeSelector,
  node: ComputerNode,
  adapters: AdapterNames,
): boolean {
  if (loggedOn === 'cluster') return node.clusterMember;
  if (loggedOn === 'nlb') return nlb?.hosts.some((host) => host.node === node.id) === true;
  // The default host logs an event of its own (J-20).
  if (loggedOn === 'members')
    return data.defaultHost !== node.name && String(data.members).split(', ').includes(node.name);
  return loggedOn === 'port' || loggedOn === 'storagePort'
    ? adapters[loggedOn].has(String(data.port))
    : data[loggedOn] === node.name;
}

function toWindowsEvent(
  { event, id, at }: Occurrence,
  data: LogParams,
  entry: AnyEntry,
  adapters: AdapterNames,
): WindowsEvent {
  const { eventId, idIn2003, log, source, level } = entry;
  const connection = adapters.port.get(String(data.port)) ?? adapters.storagePort.get(String(data.port));
  const params = connection === undefined ? data : { ...data, connection };
  return {
    id: `${id}.${idIn2003 ?? eventId}`,
    at,
    log,
    source,
    eventId,
    ...(idIn2003 === undefined ? {} : { idIn2003 }),
    level,
    type: event.type,
    params,
    ...resolveStatus(entry.status, data),
  };
}

/** Returns a computer's event log entries, oldest first. Nothing is logged while Windows is down. */
export function listWindowsEvents(world: World, nodeName: string): readonly WindowsEvent[] {
  const node = findNodeByName(world, nodeName);
  if (node === undefined) return [];
  const device = world.entities.device[node.device]?.name ?? '';
  const adapters = listAdapterNames(world, node);
  const isCurrent = getGenerationRules(world).logsFailoverClusteringEvents;
  const found: WindowsEvent[] = [];
  let running = wasRunningInitially(world, node, device);
  const context = new LogContext(world);
  let since = world.events[0]?.at ?? world.now;
  const spans: UptimeSpan[] = [];
  for (const occurrence of listOccurrences(world, node.name)) {
    const { event, index } = occurrence;
    const data = context.read(event, index);
    const change = runningStateAfter(event, node.name, device);
    const canLog = running || change === true;
    if (running && change !== null) spans.push([since, event.at]);
    if (change === true) since = event.at;
    if (change !== null) running = change;
    if (!canLog) continue;
    const shared = windowsEventCatalog[event.type] ?? [];
    const entries = isCurrent ? [...(failoverEvents[event.type] ?? []), ...shared] : shared;
    for (const entry of entries as readonly AnyEntry[]) {
      const matches = entry.when?.(data as never) ?? true;
      if (matches && isLoggedOnNode(world, data, entry.loggedOn, node, adapters))
        found.push(toWindowsEvent(occurrence, data, entry, adapters));
    }
  }
  if (running) spans.push([since, ms(Number.POSITIVE_INFINITY)]);
  const routine = generateRoutineEvents(world, node, spans);
  const all = routine.length === 0 ? found : [...found, ...routine].toSorted((a, b) => a.at - b.at);
  return isCurrent ? all.flatMap((event) => toCurrentEvent<WindowsEvent>(event) ?? []) : all;
}
