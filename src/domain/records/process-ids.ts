import { hashOf } from '#kernel';
import { memoizeByIdentity } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { ClusterServiceHistoryTracker } from './cluster-service-history-tracker.ts';

/** Windows process IDs are multiples of four. Each slot has a separate ID range to prevent collisions. */
const PID_STEP = 4;
const PIDS_PER_SLOT = 25;
const PID_OFFSET = 60;

/** The process ID slot of the Cluster service. Lower slots are reserved for Windows programs. */
const CLUSTER_SERVICE_SLOT = 29;
const MONITOR_SLOT = 30;
const APPLICATION_SLOT = 300;

/** Returns a deterministic process ID that varies by computer and by start count [SIM]. */
export function processIdForSlot({ id }: ComputerNode, slot: number, start = 0): number {
  const hash = Number.parseInt(hashOf([id, slot]).slice(0, 8), 16) + start;
  return PID_STEP * (PID_OFFSET + slot * PIDS_PER_SLOT + (hash % PIDS_PER_SLOT));
}

/** Returns the process ID of clussvc.exe, given how many times the service has started. */
export function clusterServicePid(node: ComputerNode, starts: number): number {
  return processIdForSlot(node, CLUSTER_SERVICE_SLOT, starts);
}

/** Returns the shared Resource Monitor's process ID, which changes with each start or crash. */
export function sharedMonitorPid(node: ComputerNode, starts: number, deaths: number): number {
  return processIdForSlot(node, MONITOR_SLOT, starts + deaths);
}

/** Returns the process ID of the separate Resource Monitor for the resource at this index. */
export function separateMonitorPid(node: ComputerNode, resourceIndex: number): number {
  return processIdForSlot(node, MONITOR_SLOT + 1 + resourceIndex);
}

/** Returns the process ID of the program that the generic resource at this index starts. */
export function applicationPid(node: ComputerNode, resourceIndex: number): number {
  return processIdForSlot(node, APPLICATION_SLOT + resourceIndex);
}

/** A computer's count of Cluster service starts (`starts`) and Resource Monitor crashes (`deaths`). */
export interface ServiceStartAndMonitorCrashCounts {
  readonly starts: number;
  readonly deaths: number;
}

const cacheFor = memoizeByIdentity(
  (_: World['events']) => new Map<string, ServiceStartAndMonitorCrashCounts>(),
);

/** Counts Cluster service starts and Resource Monitor crashes in the event history. */
export function countServiceStartsAndMonitorCrashes(
  world: World,
  node: ComputerNode,
): ServiceStartAndMonitorCrashCounts {
  const cache = cacheFor(world.events);
  const cached = cache.get(node.name);
  if (cached !== undefined) return cached;
  const tracker = new ClusterServiceHistoryTracker(world, node);
  let deaths = 0;
  for (const event of world.events) {
    tracker.before(event);
    if (event.type === 'monitor.died' && event.data.node === node.name) deaths += 1;
    tracker.after(event);
  }
  const counts = { starts: tracker.starts, deaths };
  cache.set(node.name, counts);
  return counts;
}
