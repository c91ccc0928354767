import type { SimTime } from '#kernel';
import { interfaceChartId, resourceChartId } from '../core/charts.ts';
import { getGenerationRules } from '../core/generation.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import {
  diagnoseInterface,
  hasUnreachableMembers,
  isDiagnosisDeferred,
  listAgreedMemberIds,
  quorumOwner,
} from './connectivity.ts';
import { listClusterNodes } from './members.ts';
import { settleMissedHeartbeats } from './membership/missed-heartbeats.ts';
import { settleOutdatedCopies } from './membership/outdated-copies.ts';
import { noticesQuorumLoss } from './membership/quorum-actions.ts';
import { quorumKind } from './membership/quorum-kind.ts';
import { tallyVotes } from './membership/quorum-votes.ts';
import { isFixQuorumMode } from './resources/core-resources.ts';
import { canCurrentlyFailHealthCheck, predictHealthFailure } from './resources/health.ts';
import { settleVolumeChecks } from './resources/volume-checks.ts';
import { syncNetworksWithAdapters } from './settle-networks.ts';
import { isRunningAsClusterMember, listSteppedResources, resourceState } from './states.ts';
import type { Resource } from './world.ts';

/** Whether a CONNECTIVITY event is already queued for the statechart. */
function hasQueuedConnectivityEvent(tx: Tx, chart: string): boolean {
  return tx.world.queue.some((item) => item.to === chart && item.event.type === 'CONNECTIVITY');
}

/** Notifies each interface whose diagnosis has changed since its last event. */
function settleInterfaces(tx: Tx): void {
  // No diagnosis depends on the state of an interface, so a step of one interface cannot affect the others.
  const stepped = tx.changedOnlyCharts('interface') ? new Set(tx.chartsThatRan('interface')) : null;
  for (const node of listClusterNodes(tx.world)) {
    if (isDiagnosisDeferred(tx.world, node.id)) continue;
    for (const network of rows(tx.world, 'network')) {
      const chart = interfaceChartId(node.id, network.id);
      if (stepped?.has(chart) === false) continue;
      const { verdict, mediaLost } = diagnoseInterface(tx.world, node.id, network);
      const seen = `${verdict}${mediaLost ? '!' : ''}`;
      if (tx.world.charts[chart]?.context.seen !== seen && !hasQueuedConnectivityEvent(tx, chart))
        tx.ask(chart, { type: 'CONNECTIVITY' });
    }
  }
}

function settleMembership(tx: Tx): void {
  const chart = tx.world.charts.membership;
  if (chart !== undefined && chart.context.split !== hasUnreachableMembers(tx.world))
    if (!hasQueuedConnectivityEvent(tx, 'membership')) tx.ask('membership', { type: 'CONNECTIVITY' });
}

/** Logs once that a majority node set has lost the vote of its file share witness. */
function settleWitness(tx: Tx): void {
  const { world } = tx;
  const owner = quorumOwner(world);
  if (owner === null || quorumKind(world) !== 'mns' || !isRunningAsClusterMember(world, owner)) return;
  const isWitnessLost = tallyVotes(world, [owner]).reachesWitness === false;
  if (isWitnessLost === (world.cluster?.isWitnessLost === true)) return;
  tx.patchCluster({ isWitnessLost });
  if (isWitnessLost) tx.emit('quorum.witnessLost', owner, { node: tx.get('node', owner).name }, 'warning');
}

/**
 * Schedules the check that stops an owner that cannot renew its quorum reservation. If a
 * majority node set has lost a member, the regroup checks the majority instead.
 */
function settleQuorum(tx: Tx): void {
  const owner = quorumOwner(tx.world);
  if (owner === null || !noticesQuorumLoss(tx.world, owner)) return;
  if (isFixQuorumMode(tx.world) || (quorumKind(tx.world) === 'mns' && hasUnreachableMembers(tx.world)))
    return;
  const waiting = tx.world.queue.some(
    (item) => item.to === 'cluster' && item.timerId === 'reservation' && item.event.node === owner,
  );
  if (!waiting)
    tx.schedule(
      'cluster',
      { type: 'RESERVATION', node: owner },
      tx.world.timing.reservationMs,
      'reservation',
    );
}

/**
 * Returns the resources whose health may have changed. Avoids a full scan if the transaction changed only
 * groups and resource states.
 */
function resourcesToRecheck(tx: Tx): readonly Resource[] {
  const isSmall = tx.ranOnly('resource', 'group') && !tx.changedAround() && !tx.changedBeside('group');
  return isSmall ? listSteppedResources(tx) : rows(tx.world, 'resource');
}

/**
 * Schedules or reschedules one health check for each unhealthy resource, at the time a poll would detect the
 * problem.
 */
function settleHealth(tx: Tx): void {
  const { world } = tx;
  for (const resource of resourcesToRecheck(tx)) {
    const group = world.entities.group[resource.group];
    if (
      group === undefined ||
      !canCurrentlyFailHealthCheck(resource) ||
      resourceState(world, resource.id) !== 'Online' ||
      !isRunningAsClusterMember(world, group.owner)
    )
      continue;
    const failure = predictHealthFailure(world, resource, group.owner);
    if (failure !== null) scheduleHealthCheck(tx, resourceChartId(resource.id), failure.noticedAt);
  }
}

function scheduleHealthCheck(tx: Tx, chart: string, at: SimTime): void {
  const { queue, now } = tx.world;
  const planned = queue.find((item) => item.to === chart && item.timerId === 'health');
  if (planned?.at === at) return;
  if (planned !== undefined) tx.cancel(chart, 'health');
  tx.schedule(chart, { type: 'HEALTH_CHECK' }, at - now, 'health');
}

/**
 * Whether the transaction could affect connectivity. Most do not, and checking every node pair is expensive.
 */
function affectsConnectivity(tx: Tx): boolean {
  return (
    tx.ran('computer', getGenerationRules(tx.world).serviceMachine, 'interface', 'membership') ||
    tx.changed('device', 'port', 'cable', 'node', 'nic', 'network') ||
    tx.changedAround()
  );
}

/**
 * Updates networks, membership, quorum and resource health after a change. Detection times are calculated, so
 * no periodic polling timer is needed.
 */
export function settleCluster(tx: Tx): void {
  if (tx.world.cluster === null) return;
  if (tx.changed('nic') || tx.ran(getGenerationRules(tx.world).serviceMachine, 'membership'))
    syncNetworksWithAdapters(tx);
  settleVolumeChecks(tx);
  settleOutdatedCopies(tx);
  if (affectsConnectivity(tx)) {
    settleMissedHeartbeats(tx);
    settleInterfaces(tx);
    settleMembership(tx);
    settleWitness(tx);
  }
  if (listAgreedMemberIds(tx.world).length > 0) {
    // The quorum depends on paths and votes, not on the state of a resource or group.
    if (!tx.changedOnlyCharts('resource', 'group')) settleQuorum(tx);
    settleHealth(tx);
  }
}
