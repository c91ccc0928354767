import { hashOf, hours, ms, type SimTime } from '#kernel';
import { quorumResource } from '../cluster/members.ts';
import { isBuiltInResourceType, resourceTypeSpecs } from '../cluster/resource-types/resource-type-specs.ts';
import type { DomainEvent } from '../core/domain-event.ts';
import type { DomainEventType } from '../core/event-types.ts';
import { type GenerationRules, getGenerationRules } from '../core/generation.ts';
import { findNodeByName, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { nicsOf } from '../windows/computers.ts';
import type { ComputerNode } from '../windows/world.ts';
import {
  type ClusterLogComponent,
  type ClusterLogLevel,
  type ClusterLogLineDefinition,
  type ClusterLogMessageKey,
  clusterLogCatalog,
} from './cluster-log-catalog.ts';
import { ClusterServiceHistoryTracker } from './cluster-service-history-tracker.ts';
import { LogContext, type LogParams, resolveStatus } from './log-context.ts';
import { clusterServicePid, sharedMonitorPid } from './process-ids.ts';
import { listOccurrences, type Occurrence } from './repeated-events.ts';
import { hasHistoryForRoutineEvents } from './routine-events.ts';
import { networkRoleCodes, nodeStateCode, resourceStateCode, restartActionCodes } from './state-codes.ts';

export type { ClusterLogComponent, ClusterLogLevel, ClusterLogMessageKey };

/** The capacity of the circular log. The real file is limited by size, not by line count [SIM]. */
export const MAX_CLUSTER_LOG_LINES = 5000;

/** The interval between cluster database checkpoints. The value is general knowledge [GK]. */
const CHECKPOINT_INTERVAL_MS = hours(4);

/** A line of cluster.log. */
export interface ClusterLogLine {
  /** A unique, stable ID built from the domain event ID and the line's index within that event. */
  readonly id: string;
  readonly at: SimTime;
  readonly level: ClusterLogLevel;
  readonly component: ClusterLogComponent;
  /** The tag that is printed, if this generation has renamed the component. */
  readonly tag?: string;
  /** For resource DLL lines, the resource type and name, such as `Physical Disk <Disk Q:>`. */
  readonly resource?: string;
  /** The message key. */
  readonly type: ClusterLogMessageKey;
  readonly params: LogParams;
  /** The Win32 status code of a failure, which `net helpmsg` explains. */
  readonly status?: number;
  /**
   * The ID of the writing process, as shown in Task Manager. It changes each time the service starts, and the
   * Resource Monitor has a separate ID.
   */
  readonly process: number;
  readonly thread: number;
}

/** The contents of one node's cluster.log. */
export interface ClusterLog {
  /** The lines, oldest first. */
  readonly lines: readonly ClusterLogLine[];
  /** How many older lines were overwritten. */
  readonly overwritten: number;
}

type AnyEntry = ClusterLogLineDefinition<DomainEventType>;

/** Builds a computer's cluster.log. Events are logged only while its Cluster service is running. */
export function buildClusterLog(world: World, nodeName: string): ClusterLog {
  const node = findNodeByName(world, nodeName);
  if (node === undefined) return { lines: [], overwritten: 0 };
  const tracker = new ClusterServiceHistoryTracker(world, node);
  const builder = new LogLineBuilder(world, node);
  const connections = new Map<string, string>(nicsOf(world, node).map((nic) => [nic.port, nic.name]));
  const found: ClusterLogLine[] = [];
  let checkpointAt = hasHistoryForRoutineEvents(world)
    ? (world.events[0]?.at ?? 0)
    : Number.POSITIVE_INFINITY;
  const writeCheckpointsUntil = (at: SimTime): void => {
    for (; checkpointAt < at; checkpointAt += CHECKPOINT_INTERVAL_MS)
      if (tracker.writes && tracker.isMember)
        found.push(builder.checkpoint(ms(checkpointAt), tracker.starts));
  };
  const context = new LogContext(world);
  for (const occurrence of listOccurrences(world, node.name)) {
    const { event } = occurrence;
    const data = context.read(event, occurrence.index);
    writeCheckpointsUntil(occurrence.at);
    tracker.before(event);
    builder.learn(event);
    if (tracker.writes) {
      const entries = (clusterLogCatalog[event.type] ?? []) as readonly AnyEntry[];
      entries.forEach((entry, index) => {
        if (!(entry.when?.(event.data as never) ?? true)) return;
        if (isLoggedOnNode(data, entry, tracker, connections))
          found.push(builder.line(occurrence, data, entry, index, tracker.starts, connections));
      });
    }
    tracker.after(event);
  }
  writeCheckpointsUntil(world.now);
  const overwritten = Math.max(0, found.length - MAX_CLUSTER_LOG_LINES);
  return { lines: found.slice(overwritten), overwritten };
}

function isLoggedOnNode(
  data: LogParams,
  { loggedOn }: AnyEntry,
  tracker: ClusterServiceHistoryTracker,
  connections: ReadonlyMap<string, string>,
): boolean {
  if (loggedOn === 'port') return connections.has(String(data.port));
  if (loggedOn === 'members') return tracker.isMember;
  if (loggedOn === 'others') return tracker.isMember && data.node !== tracker.node;
  if (loggedOn === 'survivors') return tracker.isMember && tracker.removed.has(String(data.node));
  return data[loggedOn] === tracker.node;
}

const isQuorumCapable = (type: string): boolean =>
  isBuiltInResourceType(type) && resourceTypeSpecs[type].quorum !== undefined;

/** Builds log lines, adding resource types, the quorum name, state codes, and process and thread IDs. */
class LogLineBuilder {
  private readonly node: ComputerNode;
  private readonly tags: GenerationRules['clusterLog']['tags'];
  private readonly types = new Map<string, string>();
  private quorum: string | null;
  /**
   * The first quorum-capable resource created at time `at`. It becomes the quorum resource if a cluster is
   * created at the same time.
   */
  private candidate: { readonly at: SimTime; readonly name: string } | null = null;
  /** The number of Resource Monitor crashes so far. */
  private monitorCrashes = 0;
  private readonly threadIds = new Map<string, number>();

  constructor(world: World, node: ComputerNode) {
    this.node = node;
    this.tags = getGenerationRules(world).clusterLog.tags;
    for (const { name, resourceType } of rows(world, 'resource')) this.types.set(name, resourceType);
    // Take the quorum name from the event history so that past lines never change. If the world started with
    // an existing cluster and has no such event, use the current quorum resource.
    const hasQuorumEvent = world.events.some(
      ({ type }) => type === 'cluster.created' || type === 'quorum.changed',
    );
    this.quorum = hasQuorumEvent ? null : (quorumResource(world)?.name ?? null);
  }

  learn(event: DomainEvent): void {
    if (event.type === 'resource.created') {
      const { resource, resourceType } = event.data;
      this.types.set(resource, resourceType);
      if (isQuorumCapable(resourceType) && this.candidate?.at !== event.at)
        this.candidate = { at: event.at, name: resource };
    } else if (event.type === 'cluster.created') this.quorum = this.candidate?.name ?? null;
    else if (event.type === 'quorum.changed') this.quorum = event.data.resource;
    else if (event.type === 'monitor.died' && event.data.node === this.node.name) this.monitorCrashes += 1;
  }

  line(
    { event, id, at }: Occurrence,
    data: LogParams,
    entry: AnyEntry,
    index: number,
    start: number,
    connections: ReadonlyMap<string, string>,
  ): ClusterLogLine {
    const resource = entry.component === 'resource' ? this.resourceOf(data) : null;
    const component = entry.component === 'resource' && resource === null ? 'FM' : entry.component;
    const tag = this.tags[component];
    const connection = connections.get(String(data.port));
    const { node, monitorCrashes: deaths } = this;
    const process =
      component === 'resource' ? sharedMonitorPid(node, start, deaths) : clusterServicePid(node, start);
    return {
      id: `${id}.${index}`,
      at,
      level: entry.level,
      component,
      ...(tag === undefined ? {} : { tag }),
      ...(resource === null ? {} : { resource }),
      type: entry.text as ClusterLogMessageKey,
      params: { ...data, ...stateCodesOf(event), ...(connection === undefined ? {} : { connection }) },
      ...resolveStatus(entry.status, data),
      process,
      thread: this.threadIdFor(`${start} ${process} ${component} ${resource ?? ''}`),
    };
  }

  /** Builds the periodic checkpoint line, which is logged even when the cluster is idle. */
  checkpoint(at: SimTime, start: number): ClusterLogLine {
    const process = clusterServicePid(this.node, start);
    const thread = this.threadIdFor(`${start} ${process} DM`);
    return {
      id: `timer.${at}`,
      at,
      level: 'INFO',
      component: 'DM',
      type: 'checkpoint.timer',
      params: {},
      process,
      thread,
    };
  }

  private resourceOf(data: LogParams): string | null {
    const name = data.resource === undefined ? this.quorum : String(data.resource);
    return name === null ? null : `${this.types.get(name) ?? 'Resource'} <${name}>`;
  }

  /** Returns a stable thread ID for `key`. Windows thread IDs are small multiples of four. */
  private threadIdFor(key: string): number {
    const cached = this.threadIds.get(key);
    if (cached !== undefined) return cached;
    const number = 0x300 + (Number.parseInt(hashOf([this.node.name, key]).slice(0, 8), 16) % 0xc00) * 4;
    this.threadIds.set(key, number);
    return number;
  }
}

/** Returns the numeric codes that cluster.log uses for a state or property change (KB286052). */
function stateCodesOf(event: DomainEvent): LogParams {
  if (event.type === 'resource.stateChanged')
    return { fromCode: resourceStateCode(event.data.from), toCode: resourceStateCode(event.data.to) };
  if (event.type === 'node.stateChanged')
    return { fromCode: nodeStateCode(event.data.from), toCode: nodeStateCode(event.data.to) };
  if (event.type === 'network.roleChanged') return { code: networkRoleCodes[event.data.networkRole] ?? 0 };
  if (event.type === 'resource.restartActionChanged')
    return { code: restartActionCodes[event.data.restartAction] ?? 0 };
  return {};
}
