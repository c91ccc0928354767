import type { World } from '../core/world.ts';
import { withLocalTimestamps } from '../windows/clock.ts';
import { buildClusterLog, type ClusterLogLine } from './cluster-log.ts';
import { listWindowsEvents, type WindowsEvent } from './windows-events.ts';

interface EntryReference {
  readonly node: string;
  readonly id: string;
  /** The timestamp that the log displays, which follows the computer's own clock. */
  readonly at: number;
}

function findEntry<Entry extends WindowsEvent | ClusterLogLine>(
  world: World,
  { node, id, at }: EntryReference,
  entries: readonly Entry[],
): Entry | undefined {
  return withLocalTimestamps(world, node, entries).find((entry) => entry.id === id && entry.at === at);
}

/** Returns the pinned event, or undefined if the log no longer contains it. */
export const findPinnedEvent = (world: World, evidence: EntryReference): WindowsEvent | undefined =>
  findEntry(world, evidence, listWindowsEvents(world, evidence.node));

/** Returns the pinned line of cluster.log, or undefined if the log no longer contains it. */
export const findPinnedLogLine = (world: World, evidence: EntryReference): ClusterLogLine | undefined =>
  findEntry(world, evidence, buildClusterLog(world, evidence.node).lines);
