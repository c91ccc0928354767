import { hashOf } from '#kernel';
import { keptWith } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { ServiceWatch } from './service-watch.ts';

/** Windows process IDs are multiples of four. Each slot has a separate ID range to prevent collisions. */
const STEP = 4;
const SPREAD = 25;
const FIRST = 60;

/** Lower slots are reserved for Windows programs. */
const CLUSTER_SERVICE_SLOT = 29;
const MONITOR_SLOT = 30;

/** Returns a deterministic process ID that varies by computer and by start count [SIM]. */
export function processNumber({ id }: ComputerNode, slot: number, start = 0): number {
  const chance = Number.parseInt(hashOf([id, slot]).slice(0, 8), 16) + start;
  return STEP * (FIRST + slot * SPREAD + (chance % SPREAD));
}

/** Returns the process ID of clussvc.exe, given how many times the service has started. */
export function clusterServiceNumber(node: ComputerNode, starts: number): number {
  return processNumber(node, CLUSTER_SERVICE_SLOT, starts);
}

/** Returns the shared Resource Monitor's process ID, which changes with each start or crash. */
export function monitorNumber(node: ComputerNode, starts: number, deaths: number): number {
  return processNumber(node, MONITOR_SLOT, starts + deaths);
}

/** Returns the process ID of the separate Resource Monitor for the resource at this index. */
export function ownMonitorNumber(node: ComputerNode, place: number): number {
  return processNumber(node, MONITOR_SLOT + 1 + place);
}

/** A computer's count of Cluster service starts (`starts`) and Resource Monitor crashes (`deaths`). */
export interface ServiceRuns {
  readonly starts: number;
  readonly deaths: number;
}

const known = keptWith((_: World['events']) => new Map<string, ServiceRuns>());

/** Counts Cluster service starts and Resource Monitor crashes in the event history. */
export function serviceRuns(world: World, node: ComputerNode): ServiceRuns {
  const kept = known(world.events);
  const before = kept.get(node.name);
  if (before !== undefined) return before;
  const watch = new ServiceWatch(world, node);
  let deaths = 0;
  for (const event of world.events) {
    watch.before(event);
    if (event.type === 'monitor.died' && event.data.node === node.name) deaths += 1;
    watch.after(event);
  }
  const runs = { starts: watch.starts, deaths };
  kept.set(node.name, runs);
  return runs;
}
