import type { Resource, World } from '#domain';
import { chartStatePath, groupState, listGroupResources, resourceState, rows } from '#domain/selectors';
import {
  listNodeIdsInSamePartition,
  listOperationalMemberIds,
} from '../../src/domain/cluster/connectivity.ts';
import { listGroupPossibleOwners } from '../../src/domain/cluster/resources/resources.ts';

type Group = ReturnType<typeof rows<'group'>>[number];

/** The reason that a resource is not online, usually the ID of the fact that documents it. */
export type OfflineReason = 'G-12' | 'P-7' | 'P-22' | 'R-48' | 'R-39' | 'R-52' | 'dependency';

/**
 * Records the reason for each permanent resource failure when it happens, because policies and cluster state
 * can change later.
 */
export class FailureTracker {
  readonly #seen = new Map<Resource['id'], OfflineReason>();

  /** Updates the recorded reasons. Call this after every event. */
  observe(world: World): void {
    for (const group of rows(world, 'group'))
      for (const resource of listGroupResources(world, group)) {
        if (resourceState(world, resource.id) !== 'Failed') this.#seen.delete(resource.id);
        else if (
          chartStatePath(world, `resource:${resource.id}`) === 'failed.given' &&
          !this.#seen.has(resource.id)
        ) {
          const reason = findFailureReason(world, group, resource);
          if (reason !== null) this.#seen.set(resource.id, reason);
        }
      }
  }

  /** Returns the reason that the resource failed permanently, or null if none was found. */
  reasonFor(resource: Resource): OfflineReason | null {
    return this.#seen.get(resource.id) ?? null;
  }
}

/**
 * Returns the reason that a newly failed resource cannot recover, given the current policy and node states.
 */
function findFailureReason(world: World, group: Group, resource: Resource): OfflineReason | null {
  if (resource.restartAction === 'doNotRestart') return 'R-39';
  const recent = resource.failures.filter((at) => at > world.now - resource.restartPeriodMs);
  const isOwnerAble =
    chartStatePath(world, `clussvc:${group.owner}`) === 'up' &&
    listGroupPossibleOwners(world, group).includes(group.owner);
  if (isOwnerAble && recent.length <= resource.restartThreshold) return null;
  if (resource.restartAction === 'restart') return 'R-48';
  const moves = group.failovers.filter((at) => at > world.now - group.failoverPeriodHours * 3_600_000);
  if (moves.length >= group.failoverThreshold) return 'P-7';
  return targetsOf(world, group).length === 0 ? 'P-22' : null;
}

/** Lists the possible owners that are Up and can communicate with the group's current owner. */
function targetsOf(world: World, group: Group): readonly string[] {
  const reachable = listOperationalMemberIds(world).includes(group.owner)
    ? listNodeIdsInSamePartition(world, group.owner)
    : listOperationalMemberIds(world);
  return listGroupPossibleOwners(world, group).filter(
    (node) =>
      node !== group.owner && reachable.includes(node) && chartStatePath(world, `clussvc:${node}`) === 'up',
  );
}

/** The unexplained problems in a cluster, and the reasons for resources that are legitimately not online. */
export interface RecoveryReport {
  readonly unexplained: readonly string[];
  readonly reasons: readonly OfflineReason[];
}

/**
 * Checks the nodes, quorum, networks and resources of a cluster that has been repaired and allowed to settle.
 */
export function checkRecovery(world: World, tracker: FailureTracker): RecoveryReport {
  const unexplained: string[] = [];
  const reasons: OfflineReason[] = [];
  for (const { id, name, clusterMember } of rows(world, 'node'))
    if (clusterMember && chartStatePath(world, `clussvc:${id}`) !== 'up')
      unexplained.push(`${name} is ${chartStatePath(world, `clussvc:${id}`)}`);
  for (const id of Object.keys(world.charts).filter((chart) => chart.startsWith('interface:')))
    if (chartStatePath(world, id) !== 'up') unexplained.push(`${id} is ${chartStatePath(world, id)}`);
  if (chartStatePath(world, 'quorum') !== 'held')
    unexplained.push(`the quorum is ${chartStatePath(world, 'quorum')}`);
  for (const group of rows(world, 'group')) {
    if (chartStatePath(world, `group:${group.id}`) !== 'idle')
      unexplained.push(`${group.name} is ${chartStatePath(world, `group:${group.id}`)}`);
    for (const resource of listGroupResources(world, group)) {
      if (resourceState(world, resource.id) === 'Online') continue;
      const reason = whyNotOnline(world, group, resource, tracker);
      if (reason === null)
        unexplained.push(
          `${resource.name} of ${group.name} (${groupState(world, group)}) is ${resourceState(world, resource.id)}`,
        );
      else reasons.push(reason);
    }
  }
  return { unexplained, reasons };
}

function whyNotOnline(
  world: World,
  group: Group,
  resource: Resource,
  tracker: FailureTracker,
): OfflineReason | null {
  const state = resourceState(world, resource.id);
  if (state === 'Offline' && !resource.wantOnline) return 'G-12';
  if (state === 'Failed') return tracker.reasonFor(resource);
  if (state !== 'Offline') return null;
  if (!resource.possibleOwners.includes(group.owner)) return 'R-52';
  // When a group exceeds its failover threshold, its other resources are taken offline.
  const siblings = listGroupResources(world, group);
  if (
    siblings.some(
      (other) => resourceState(world, other.id) === 'Failed' && tracker.reasonFor(other) === 'P-7',
    )
  )
    return 'P-7';
  const isBlocked = resource.dependsOn
    .map((id) => siblings.find((other) => other.id === id))
    .some(
      (other) =>
        other !== undefined &&
        resourceState(world, other.id) !== 'Online' &&
        whyNotOnline(world, group, other, tracker) !== null,
    );
  return isBlocked ? 'dependency' : null;
}
