import { invariant } from '#kernel';
import { chartStatePath, clusterServiceChartId, resourceChartId } from '../../core/charts.ts';
import type { GroupId, NodeId, ResourceId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { listAgreedMemberIds } from '../connectivity.ts';
import { isBuiltInGroup } from '../dynamic-quorum/state.ts';
import { quorumResource } from '../members.ts';
import { quorumKind } from '../membership/quorum-kind.ts';
import { listGroupResources } from '../resources/resources.ts';
import { groupState, isRunningAsClusterMember, resourceState } from '../states.ts';
import type { Group, Resource } from '../world.ts';
import {
  changeGroupOwner,
  countRecentFailovers,
  hasActiveResources,
  isQuorumGroup,
  listFailoverTargets,
  pickFailoverTarget,
  recordFailover,
} from './failover.ts';
import { type GroupFacts, groupMachine } from './group-machine.ts';
import { getFailoverLimit } from './group-policy.ts';
import { shouldBeOnline } from './persistent-state.ts';

function rowOf(world: World, chartId: string): Group {
  const group = world.entities.group[chartId.slice('group:'.length) as GroupId];
  invariant(group !== undefined, `chart ${chartId} has no group`);
  return group;
}

/**
 * Whether any resource has an ONLINE event that is due but still queued. If so, the group has not settled
 * (V-46).
 */
function hasQueuedOnlineEvent({ queue, now }: World, resources: readonly Resource[]): boolean {
  const charts = new Set(resources.map(({ id }) => resourceChartId(id)));
  for (const { at, to, event } of queue) {
    if (at > now) return false;
    if (event.type === 'ONLINE' && charts.has(to)) return true;
  }
  return false;
}

function facts(world: World, chartId: string): GroupFacts {
  const group = rowOf(world, chartId);
  const resources = listGroupResources(world, group);
  const states = resources.map((resource) => resourceState(world, resource.id));
  // If the owner's failure has not been detected yet, the move waits for the regroup to reassign the group.
  const ownerFailureUndetected =
    listAgreedMemberIds(world).includes(group.owner) && !isRunningAsClusterMember(world, group.owner);
  return {
    settled: !states.some((state) => state.endsWith('Pending')) && !hasQueuedOnlineEvent(world, resources),
    allStopped: !ownerFailureUndetected && states.every((state) => state === 'Offline' || state === 'Failed'),
    withinThreshold: countRecentFailovers(world, group) < getFailoverLimit(world, group),
  };
}

const nameOf = (world: World, node: NodeId): string => world.entities.node[node]?.name ?? node;

function onlineResources(tx: Tx, chartId: string): void {
  const group = rowOf(tx.world, chartId);
  const resources = group.keptOffline === true ? [] : listGroupResources(tx.world, group); // G-11
  const wanted = resources.filter((resource) => shouldBeOnline(tx.world, resource));
  if (wanted.length > 0)
    tx.emit('group.bringingOnline', group.id, { group: group.name, node: nameOf(tx.world, group.owner) });
  for (const { id } of wanted)
    if (resourceState(tx.world, id) !== 'Online') tx.ask(resourceChartId(id), { type: 'ONLINE' });
  tx.ask(chartId, { type: 'RESOURCES' });
}

function offlineResources(tx: Tx, chartId: string, except: readonly ResourceId[] = []): void {
  for (const { id } of listGroupResources(tx.world, rowOf(tx.world, chartId)))
    if (!except.includes(id)) tx.ask(resourceChartId(id), { type: 'OFFLINE' });
  tx.ask(chartId, { type: 'RESOURCES' });
}

/**
 * Takes the group offline after it exceeds its failover threshold. Skips failed resources, so that the
 * failure stays visible (P-7), and the quorum resource, which the cluster needs. The resources of a
 * built-in group are independent of each other, so they keep running (WS-34).
 */
function stopOthers(tx: Tx, chartId: string): void {
  const group = rowOf(tx.world, chartId);
  const excluded = listGroupResources(tx.world, group)
    .map(({ id }) => id)
    .filter(
      (id) =>
        isBuiltInGroup(tx.world, group) ||
        resourceState(tx.world, id) === 'Failed' ||
        id === tx.world.cluster?.quorumResource,
    );
  offlineResources(tx, chartId, excluded);
}

function announceMove(tx: Tx, chartId: string, params: Readonly<Record<string, unknown>>): void {
  const group = rowOf(tx.world, chartId);
  const target = tx.world.charts[chartId]?.context.target as NodeId;
  const data = { group: group.name, from: nameOf(tx.world, group.owner), to: nameOf(tx.world, target) };
  if (params.reason === 'failover') tx.emit('group.failingOver', group.id, data, 'warning');
  else if (params.reason === 'failback') tx.emit('group.failingBack', group.id, data);
  else tx.emit('group.moving', group.id, data);
}

/**
 * Fails the group over after a resource exceeds its restart threshold. Does nothing if no node is eligible
 * (P-10, P-22).
 */
function failOver(tx: Tx, chartId: string): void {
  const group = rowOf(tx.world, chartId);
  const target = pickFailoverTarget(tx, group, 'resourceFailure');
  if (target === null) return;
  recordFailover(tx, group);
  tx.ask(chartId, { type: 'MOVE', target, reason: 'failover' });
}

/**
 * Transfers the group. If the target became unavailable while the group was stopping, selects another node or
 * keeps the current owner (P-20, P-22).
 */
function transfer(tx: Tx, group: Group, wanted: NodeId): void {
  const isAvailable = listFailoverTargets(tx.world, group).includes(wanted);
  const target = isAvailable ? wanted : pickFailoverTarget(tx, group, 'bestPossible');
  if (target === null) return;
  const heldDisk = isQuorumDiskHeld(tx.world, group) ? quorumResource(tx.world) : undefined;
  changeGroupOwner(tx, group, target);
  if (heldDisk !== undefined)
    tx.schedule(resourceChartId(heldDisk.id), { type: 'FAIL', reason: 'volumeHeld' }, HELD_DISK_FAILURE_MS); // K-53
}

/** How soon a held disk fails on its new owner, which is before it could come online [SIM]. */
const HELD_DISK_FAILURE_MS = 1_000;

/** Whether a filter driver keeps the quorum disk open. It lets go when the Cluster service stops [SIM] (K-1). */
const isQuorumDiskHeld = (world: World, group: Group): boolean =>
  world.entities.node[group.owner]?.virusScanner !== undefined &&
  isQuorumGroup(world, group) &&
  quorumKind(world) === 'disk' &&
  chartStatePath(world, clusterServiceChartId(group.owner)) !== 'stopping';

/** Logs a group failure once. It is logged again only after another operation or a later resource failure. */
function reportFailure(tx: Tx, group: Group): void {
  const { events } = tx.world;
  const node = nameOf(tx.world, group.owner);
  const last = events.findLast(({ type, subject }) => subject === group.id && type.startsWith('group.'));
  const cause = events.findLast(({ type, data }) => type === 'resource.failed' && data.group === group.name);
  const isLogged = last?.type === 'group.failed' && last.data.node === node && last.at >= (cause?.at ?? 0);
  if (!isLogged) tx.emit('group.failed', group.id, { group: group.name, node }, 'error');
}

function report(tx: Tx, chartId: string): void {
  const group = rowOf(tx.world, chartId);
  const data = { group: group.name, node: nameOf(tx.world, group.owner) };
  const state = groupState(tx.world, group);
  if (listGroupResources(tx.world, group).length === 0) return; // G-9: an empty group has no state change to log
  if (state === 'Online') tx.emit('group.online', group.id, data);
  else if (state === 'Failed') reportFailure(tx, group);
  else if (state === 'Offline') tx.emit('group.offline', group.id, data);
  tx.ask(clusterServiceChartId(group.owner), { type: 'GROUPS_CHANGED' });
}

/** The group state machine, with its guard inputs and side effects. */
export const groupMachineSpec: MachineSpec = {
  machine: groupMachine,
  facts,
  effects: {
    onlineResources,
    offlineResources: (tx, chartId) => {
      const group = rowOf(tx.world, chartId);
      const data = { group: group.name, node: nameOf(tx.world, group.owner) };
      if (hasActiveResources(tx.world, group)) tx.emit('group.takingOffline', group.id, data); // V-46
      offlineResources(tx, chartId);
    },
    stopOthers,
    announceMove,
    transfer: (tx, chartId, params) => transfer(tx, rowOf(tx.world, chartId), params.target as NodeId),
    failOver,
    giveUp: (tx, chartId) => reportFailure(tx, rowOf(tx.world, chartId)),
    report,
  },
};
