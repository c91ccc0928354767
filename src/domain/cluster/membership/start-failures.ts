import { nodeIdFromChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { clockOffset, clockSkewErrorParams } from '../../windows/clock.ts';
import type { StartMode } from '../../windows/world.ts';
import {
  canExchangeHeartbeats,
  findNicOnNetwork,
  listAgreedMemberIds,
  listOperationalMemberIds,
  quorumOwner,
} from '../connectivity.ts';
import { listClusterIpAndNameResources } from '../resources/core-resources.ts';
import { logQuorumDiskProblem, logResourceFailure } from '../resources/failure-events.ts';
import { findOnlineBlocker } from '../resources/health.ts';
import { isRunningAsClusterMember } from '../states.ts';
import type { Resource } from '../world.ts';
import { clockSkewPreventsJoin } from './clock-skew.ts';
import { isWaitingForQuorumCheck } from './quorum-actions.ts';
import { quorumKind } from './quorum-kind.ts';
import { isClusterAuthenticationBroken, reportLogonFailure } from './service-logon.ts';

export const nameOf = (world: World, node: NodeId): string => world.entities.node[node]?.name ?? node;

/** Whether an active member responds to the node on a network for internal communication (N-14). */
export const canFindSponsor = (world: World, node: NodeId): boolean =>
  !isWaitingForQuorumCheck(world) &&
  listAgreedMemberIds(world).some(
    (other) =>
      other !== node && isRunningAsClusterMember(world, other) && canExchangeHeartbeats(world, node, other),
  );

/** Logs that the service terminated because it could not open CLUSDB (V-22). */
export function databaseUnusable(tx: Tx, chartId: string): void {
  const { id, name, clusterDatabase } = tx.get('node', nodeIdFromChartId(chartId));
  tx.emit('service.databaseUnusable', id, { node: name, missing: clusterDatabase === 'missing' }, 'error');
  clearStartSwitches(tx, id);
}

/**
 * Returns the quorum problem that prevents forming the cluster, unless a startup switch
 * bypasses it.
 */
export function findQuorumProblem(world: World, mode: StartMode): 'full' | 'corrupt' | 'missing' | null {
  const log = world.cluster?.quorumLog;
  if (log === undefined || mode === 'fixQuorum' || quorumKind(world) !== 'disk') return null;
  if (log.diskFull) return 'full';
  return log.state === 'good' || mode === 'noQuorumLogging' || mode === 'resetQuorumLog' ? null : log.state;
}

/** Logs the quorum problem and releases the quorum. */
export function reportQuorumProblem(tx: Tx, chartId: string): void {
  const node = nodeIdFromChartId(chartId);
  const trouble = findQuorumProblem(tx.world, tx.get('node', node).startMode);
  const data = { node: nameOf(tx.world, node) };
  if (trouble === 'full') tx.emit('quorum.fullAtStart', node, data, 'error');
  else tx.emit('quorum.logUnusable', node, { ...data, missing: trouble === 'missing' }, 'error');
  tx.ask('quorum', { type: 'RELEASE' });
  clearStartSwitches(tx, node);
}

/**
 * Whether the node has left an IP Address resource's subnet. The cluster still forms, but the resource fails
 * until it is reconfigured (I-3, I-4).
 */
function hasLostSubnet(world: World, { resourceType, parameters }: Resource, node: NodeId): boolean {
  const network = world.entities.network[parameters.network ?? 'net:'];
  return (
    resourceType === 'IP Address' &&
    (network === undefined || findNicOnNetwork(world, node, network) === undefined)
  );
}

/** Lists the problems that prevent the cluster IP address and name from coming online on a node (N-25). */
export function listCoreProblems(
  world: World,
  node: NodeId,
): readonly { resource: Resource; problem: string }[] {
  return listClusterIpAndNameResources(world).flatMap((resource) => {
    const problem = findOnlineBlocker(world, resource, node, null);
    return problem === null || hasLostSubnet(world, resource, node) ? [] : [{ resource, problem }];
  });
}

/** Aborts forming the cluster because a core resource failed. No group comes online (N-25). */
export function coreUnusable(tx: Tx, chartId: string): void {
  const node = nodeIdFromChartId(chartId);
  for (const { resource, problem } of listCoreProblems(tx.world, node)) {
    const group = tx.get('group', resource.group).name;
    const names = { resource: resource.name, group, node: nameOf(tx.world, node) };
    logResourceFailure(tx, resource, problem, names, null);
  }
  tx.ask('quorum', { type: 'RELEASE' });
  couldNotStart(tx, chartId);
}

/** Clears the node's stale configuration after a sponsor reports that it was evicted (N-28, N-32a). */
export function cleanUp(tx: Tx, chartId: string): void {
  const node = nodeIdFromChartId(chartId);
  tx.patch('node', node, { staleConfiguration: false });
  tx.emit('node.cleanedUp', node, { node: nameOf(tx.world, node) }, 'warning');
}

/** Aborts because another node formed the cluster first. Only one cluster is modeled [SIM] (Q-41, W-26). */
export function tooLate(tx: Tx, chartId: string): void {
  if (quorumOwner(tx.world) === nodeIdFromChartId(chartId)) tx.ask('quorum', { type: 'RELEASE' });
  couldNotStart(tx, chartId);
}

/** Resets the node's start mode to normal, because startup switches apply to a single start. */
export function clearStartSwitches(tx: Tx, node: NodeId): void {
  if (tx.get('node', node).startMode !== 'normal')
    tx.patch('node', node, { startMode: 'normal', forcedNodes: undefined });
}

export function logonFailed(tx: Tx, chartId: string): void {
  reportLogonFailure(tx, tx.get('node', nodeIdFromChartId(chartId)));
  clearStartSwitches(tx, nodeIdFromChartId(chartId));
}

/** Logs a clock skew that prevents a join (F-31), unless the sponsor's clock is the wrong one. */
export function reportClockSkew(tx: Tx, node: NodeId): void {
  const row = tx.get('node', node);
  if (clockSkewPreventsJoin(tx.world, node) && clockOffset(row) !== 0)
    tx.emit('clock.skewed', node, { ...clockSkewErrorParams(row) }, 'warning');
}

export function couldNotStart(tx: Tx, chartId: string): void {
  const node = nodeIdFromChartId(chartId);
  const others = listOperationalMemberIds(tx.world).length > 0;
  const data = { node: nameOf(tx.world, node) };
  reportClockSkew(tx, node);
  const hasSponsor = others && canFindSponsor(tx.world, node);
  if (hasSponsor && isClusterAuthenticationBroken(tx.world)) tx.emit('node.joinDenied', node, data, 'error');
  else if (hasSponsor) tx.emit('node.joinFailed', node, data, 'error');
  else if (others) tx.emit('node.cannotReachMembers', node, data, 'error');
  else logQuorumDiskProblem(tx, node);
  tx.emit('node.couldNotJoinOrForm', node, { node: nameOf(tx.world, node) }, 'error');
  clearStartSwitches(tx, node);
}
