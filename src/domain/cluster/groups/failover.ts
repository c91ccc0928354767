import { invariant, ms } from '#kernel';
import { chartStatePath, clusterServiceChartId, groupChartId, resourceChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  listAgreedMemberIds,
  listNodeIdsInSamePartition,
  listOperationalMemberIds,
  quorumOwner,
} from '../connectivity.ts';
import { listClusterNodes, quorumResource } from '../members.ts';
import { listGroupPossibleOwners, listGroupResources } from '../resources/resources.ts';
import { isResourceStopped, resourceState } from '../states.ts';
import type { Group } from '../world.ts';
import { type FailoverTrigger, selectFailoverCandidates } from './target-choice.ts';
import { stopWaiting } from './waiting-groups.ts';

/** Whether the group contains the quorum resource. That group always moves to the quorum owner (P-19). */
export function isQuorumGroup(world: World, group: Group): boolean {
  return quorumResource(world)?.group === group.id;
}

/**
 * Returns the members from which a new owner is chosen: the current owner's partition, or the quorum owner's
 * if the current owner has failed (W-26).
 */
function voters(world: World, group: Group): readonly NodeId[] {
  const serving = listOperationalMemberIds(world);
  const coordinator = serving.includes(group.owner) ? group.owner : quorumOwner(world);
  return coordinator === null || !serving.includes(coordinator)
    ? serving
    : listNodeIdsInSamePartition(world, coordinator);
}

/** Returns the possible owners that are up and reachable, excluding the current owner (P-20). */
export function listFailoverTargets(world: World, group: Group): readonly NodeId[] {
  const reachable = voters(world, group);
  return listGroupPossibleOwners(world, group).filter(
    (node) =>
      node !== group.owner &&
      reachable.includes(node) &&
      chartStatePath(world, clusterServiceChartId(node)) === 'up',
  );
}

function antiAffinityNodes(world: World, group: Group): readonly NodeId[] {
  return rows(world, 'group')
    .filter(
      (other) =>
        other.id !== group.id &&
        other.antiAffinityClasses.some((name) => group.antiAffinityClasses.includes(name)),
    )
    .map((other) => other.owner);
}

/**
 * Selects a new owner, using the seeded generator for random choices. Returns null if no node is eligible
 * (P-22).
 */
export function pickFailoverTarget(tx: Tx, group: Group, situation: FailoverTrigger): NodeId | null {
  const { world } = tx;
  const available = listFailoverTargets(world, group);
  const owner = quorumOwner(world);
  if (situation === 'nodeFailure' && isQuorumGroup(world, group))
    return owner !== null && listOperationalMemberIds(world).includes(owner) ? owner : null; // P-19, N-12: even to a paused node
  const choice = selectFailoverCandidates({
    situation,
    current: group.owner,
    preferred: group.preferredOwners,
    nodes: listClusterNodes(world).map((node) => node.id),
    available,
    repelling: antiAffinityNodes(world, group),
  });
  if (choice.kind === 'none') return null;
  if (choice.kind === 'node') return choice.node;
  const chosen = choice.nodes[tx.draw(`target:group#${group.serial}`, [0, choice.nodes.length - 1])];
  invariant(chosen !== undefined, 'the random target index is out of range');
  return chosen;
}

/** Counts the group's failovers within its failover period (P-7, P-8). */
export function countRecentFailovers(world: World, group: Group): number {
  const from = world.now - group.failoverPeriodHours * 3_600_000;
  return group.failovers.filter((at) => at > from).length;
}

/** Clears the failure history of the group's resources, because restart thresholds apply per node (P-12). */
function resetFailureCounts(tx: Tx, group: Group): void {
  for (const { id, failures } of listGroupResources(tx.world, group))
    if (failures.length > 0) tx.patch('resource', id, { failures: [] });
}

/**
 * Changes a group's owner. If it contains the quorum, the old owner releases the device and the new owner
 * reserves it.
 */
export function changeGroupOwner(tx: Tx, group: Group, target: NodeId): void {
  const from = group.owner;
  stopWaiting(tx, group.id);
  tx.patch('group', group.id, { owner: target });
  resetFailureCounts(tx, group);
  if (isQuorumGroup(tx.world, group)) tx.ask('quorum', { type: 'HANDOVER', owner: target });
  tx.ask(clusterServiceChartId(from), { type: 'GROUPS_CHANGED' });
}

/** Marks the group's resources as lost, without stopping them cleanly. */
export function markResourcesLost(tx: Tx, group: Group): void {
  for (const { id } of listGroupResources(tx.world, group))
    if (resourceState(tx.world, id) !== 'Offline') tx.ask(resourceChartId(id), { type: 'LOST' });
}

function takeOver(tx: Tx, group: Group, owner: NodeId): void {
  stopWaiting(tx, group.id);
  tx.patch('group', group.id, { owner });
  resetFailureCounts(tx, group);
  const quorum = quorumResource(tx.world);
  if (quorum?.group === group.id) tx.ask(resourceChartId(quorum.id), { type: 'MOUNTED' });
  tx.ask(groupChartId(group.id), { type: 'TAKEN_OVER' });
}

function failOverTo(tx: Tx, group: Group, target: NodeId): void {
  const from = group.formerOwner ?? group.owner;
  const data = {
    group: group.name,
    from: tx.find('node', from)?.name ?? '',
    to: tx.get('node', target).name,
  };
  if (from !== target && listGroupResources(tx.world, group).length > 0)
    tx.emit('group.failingOver', group.id, data, 'warning');
  takeOver(tx, group, target);
}

/**
 * Fails over a group whose owner has left the membership (P-34). If no node is eligible, another member holds
 * the group offline until one is (P-22, CM-29, CM-57). The group of an evicted owner stays there (G-7).
 */
export function failOverOrphanedGroup(tx: Tx, group: Group): void {
  markResourcesLost(tx, group);
  const target = pickFailoverTarget(tx, group, 'nodeFailure');
  if (target === null) assignWithoutTarget(tx, group);
  else failOverTo(tx, group, target);
}

function assignWithoutTarget(tx: Tx, group: Group): void {
  const members = listOperationalMemberIds(tx.world).filter((node) => node !== group.owner);
  if (!tx.get('node', group.owner).clusterMember) {
    if (members[0] !== undefined) takeOver(tx, group, members[0]);
    return;
  }
  const reachable = voters(tx.world, group).filter((node) => members.includes(node));
  const host = reachable.find((node) => !tx.get('node', node).paused) ?? reachable[0];
  if (host !== undefined && !isQuorumGroup(tx.world, group) && !tx.world.goal.isInSetup)
    tx.patch('group', group.id, { owner: host, formerOwner: group.formerOwner ?? group.owner });
  tx.ask(groupChartId(group.id), { type: 'LOST' });
}

/** Starts the groups that were waiting for an eligible node, preferably on their former owners (CM-29). */
export function placeWaitingGroups(tx: Tx): void {
  for (const group of rows(tx.world, 'group')) {
    if (group.formerOwner === undefined) continue;
    const asLost = { ...group, owner: group.formerOwner };
    const canReturn = listFailoverTargets(tx.world, group).includes(group.formerOwner);
    const target = canReturn ? group.formerOwner : pickFailoverTarget(tx, asLost, 'nodeFailure');
    if (target === null) continue;
    if (target === group.owner || !hasActiveResources(tx.world, group)) failOverTo(tx, group, target);
    else tx.ask(groupChartId(group.id), { type: 'MOVE', target, reason: 'failover' });
  }
}

/** Returns the groups whose owner is no longer in the agreed membership. */
export function orphanedGroups(world: World): readonly Group[] {
  const agreed = listAgreedMemberIds(world);
  return rows(world, 'group').filter((group) => !agreed.includes(group.owner));
}

/** Whether any resource in the group is online or pending. */
export function hasActiveResources(world: World, group: Group): boolean {
  return listGroupResources(world, group).some(({ id }) => !isResourceStopped(world, id));
}

/** Records a failover, which counts toward the failover threshold (P-10). */
export function recordFailover(tx: Tx, group: Group): void {
  const from = tx.world.now - group.failoverPeriodHours * 3_600_000;
  tx.patch('group', group.id, {
    failovers: [...group.failovers.filter((at) => at > from), ms(tx.world.now)],
  });
}
