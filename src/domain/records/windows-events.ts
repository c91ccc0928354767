import { ms, type SimTime } from '#kernel';
import type { DomainEvent } from '../core/domain-event.ts';
import type { DomainEventType } from '../core/event-types.ts';
import { nodeNamed } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { nicsOf } from '../windows/computers.ts';
import { windowsAlive } from '../windows/network.ts';
import type { ComputerNode } from '../windows/world.ts';
import { type Running, routineEvents } from './routine-events.ts';
import {
  type CatalogueEntry,
  type LoggedOn,
  type WindowsEventKey,
  type WindowsEventLevel,
  type WindowsLog,
  windowsCatalogue,
} from './windows-catalogue.ts';

export type { WindowsEventKey, WindowsEventLevel, WindowsLog };

/** An entry in Event Viewer. */
export interface WindowsEvent {
  /** A unique, stable ID built from the domain event ID and the Windows event ID. */
  readonly id: string;
  readonly at: SimTime;
  readonly log: WindowsLog;
  readonly source: string;
  readonly eventId: number;
  readonly level: WindowsEventLevel;
  /** The originating domain event type, used to look up the message. */
  readonly type: DomainEventType | 'routine';
  readonly params: Readonly<Record<string, string | number | boolean>>;
}

type AnyEntry = CatalogueEntry<DomainEventType>;
type Data = Readonly<Record<string, string | number | boolean>>;

/** Returns true if the event started Windows on this computer, false if it stopped it, or otherwise null. */
function windowsChange(event: DomainEvent, node: string, device: string): boolean | null {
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
function ranAtStart(world: World, node: ComputerNode, device: string): boolean {
  for (const event of world.events) {
    if (event.type === 'device.poweredOn' && event.data.device === device) return false;
    const change = windowsChange(event, node.name, device);
    if (change !== null) return !change;
  }
  return windowsAlive(world, node.id);
}

function concerns(
  data: Data,
  loggedOn: LoggedOn,
  node: string,
  connections: ReadonlyMap<string, string>,
): boolean {
  return loggedOn === 'port' ? connections.has(String(data.port)) : data[loggedOn] === node;
}

function toWindowsEvent(
  event: DomainEvent,
  entry: AnyEntry,
  connections: ReadonlyMap<string, string>,
): WindowsEvent {
  const { eventId, log, source, level } = entry;
  const data = event.data as Data;
  const connection = connections.get(String(data.port));
  const params = connection === undefined ? data : { ...data, connection };
  return {
    id: `${event.id}.${eventId}`,
    at: event.at,
    log,
    source,
    eventId,
    level,
    type: event.type,
    params,
  };
}

/** A communication failure within this period after a node fails is attributed to that node. */
const SOON_MS = 60_000;
const silences: readonly DomainEventType[] = [
  'network.communicationLost',
  'network.down',
  'interface.unreachable',
  'interface.failed',
];

/** Returns `{ gone: nodeName }` if a recent node failure explains this communication failure event. */
function goneBefore(event: DomainEvent, gone: DomainEvent | null): Data {
  if (gone === null || event.at - gone.at > SOON_MS || !silences.includes(event.type)) return {};
  return { gone: (gone.data as Data).node ?? '' };
}

/** Returns a computer's event log entries, oldest first. Nothing is logged while Windows is down. */
export function windowsEvents(world: World, nodeName: string): readonly WindowsEvent[] {
  const node = nodeNamed(world, nodeName);
  if (node === undefined) return [];
  const device = world.entities.device[node.device]?.name ?? '';
  const connections = new Map<string, string>(nicsOf(world, node).map((nic) => [nic.port, nic.name]));
  const found: WindowsEvent[] = [];
  let running = ranAtStart(world, node, device);
  let gone: DomainEvent | null = null;
  let since = world.events[0]?.at ?? world.now;
  const spans: Running[] = [];
  for (const event of world.events) {
    if (event.type === 'computer.died' || event.type === 'computer.hung') gone = event;
    const change = windowsChange(event, node.name, device);
    const logs = running || change === true;
    if (running && change !== null) spans.push([since, event.at]);
    if (change === true) since = event.at;
    if (change !== null) running = change;
    if (!logs) continue;
    for (const entry of (windowsCatalogue[event.type] ?? []) as readonly AnyEntry[]) {
      const wanted = entry.when?.(event.data as never) ?? true;
      if (wanted && concerns(event.data as Data, entry.loggedOn, node.name, connections)) {
        const row = toWindowsEvent(event, entry, connections);
        found.push({ ...row, params: { ...row.params, ...goneBefore(event, gone) } });
      }
    }
  }
  if (running) spans.push([since, ms(Number.POSITIVE_INFINITY)]);
  const routine = routineEvents(world, node, spans);
  return routine.length === 0 ? found : [...found, ...routine].toSorted((a, b) => a.at - b.at);
}
