import { groupChartId, resourceChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { clockOffset, clockSkewErrorParams } from '../../windows/clock.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import { canReachDomainController, isWindowsResponsive } from '../../windows/network.ts';
import type { ComputerNode, StartMode } from '../../windows/world.ts';
import {
  canExchangeHeartbeats,
  findNicOnNetwork,
  listAgreedMemberIds,
  listNodeIdsInSamePartition,
  listOperationalMemberIds,
  quorumOwner,
} from '../connectivity.ts';
import { scheduleFailbackChecks } from '../groups/failback.ts';
import {
  failOverOrphanedGroup,
  hasActiveResources,
  orphanedGroups,
  pickFailoverTarget,
} from '../groups/failover.ts';
import { shouldBeOnline, staysOfflineOnClusterStart } from '../groups/persistent-state.ts';
import { quorumResource } from '../members.ts';
import { isFixQuorumMode, listClusterIpAndNameResources } from '../resources/core-resources.ts';
import { logQuorumDiskProblem, logResourceFailure } from '../resources/failure-events.ts';
import { findOnlineBlocker } from '../resources/health.ts';
import { listGroupResources } from '../resources/resources.ts';
import { groupState, isGroupBusy, isRunningAsClusterMember, resourceState } from '../states.ts';
import { getWatchdogDelayMs } from '../stored-properties.ts';
import type { Group, Resource } from '../world.ts';
import { clockSkewPreventsJoin } from './clock-skew.ts';
import { type ClusterServiceFacts, clusterServiceMachine } from './cluster-service-machine.ts';
import { isJoinBarred } from './join-barriers.ts';
import { isWaitingForQuorumCheck } from './quorum-actions.ts';
import { quorumKind } from './quorum-kind.ts';
import {
  findServiceAccountBlock,
  isClusterAuthenticationBroken,
  isServicePasswordRejected,
  missingStartupRights,
  recordActAsSystemRight,
  reportLogonFailure,
} from './service-logon.ts';

const nodeOf = (chartId: string): NodeId => chartId.slice('clussvc:'.length) as NodeId;
const nameOf = (world: World, node: NodeId): string => world.entities.node[node]?.name ?? node;

/** The costly facts are getters, because most events evaluate none of the guards that read them. */
function facts(world: World, chartId: string): ClusterServiceFacts {
  const id = nodeOf(chartId);
  const node = world.entities.node[id];
  return {
    computerRunning: isWindowsRunning(world, id),
    hasConfiguration: hasConfiguration(world, node),
    automatic: node?.serviceAutomatic ?? false,
    get sponsorFound() {
      return (
        !isWaitingForQuorumCheck(world) &&
        listAgreedMemberIds(world).some(
          (other) =>
            other !== id && isRunningAsClusterMember(world, other) && canExchangeHeartbeats(world, id, other),
        )
      );
    },
    pausedBefore: node?.paused ?? false,
    staleConfiguration: node?.staleConfiguration ?? false,
    get logsOn() {
      return (
        node !== undefined &&
        !isServicePasswordRejected(world, node) &&
        findServiceAccountBlock(world) === null &&
        missingStartupRights(world, node).length === 0 &&
        canReachDomainController(world, id)
      );
    },
    joinBarred: isJoinBarred(world, id),
    leavesQuorum: node?.startMode === 'fixQuorum' && !hasOtherActiveNode(world, id),
    secondCluster:
      hasOtherActiveNode(world, id) && (node?.startMode === 'fixQuorum' || isFixQuorumMode(world)),
    quorumUnusable: node !== undefined && findQuorumProblem(world, node.startMode) !== null,
    get coreUnusable() {
      return listCoreProblems(world, id).length > 0;
    },
    get groupsGone() {
      return !rows(world, 'group').some((group) => group.owner === id && hasActiveResources(world, group));
    },
  };
}

/**
 * Whether the node has a cluster configuration to start with. An evicted node's stale configuration counts
 * only while the cluster exists.
 */
function hasConfiguration({ cluster }: World, node: ComputerNode | undefined): boolean {
  if (node === undefined) return false;
  const { clusterMember, lacksConfiguration = false, staleConfiguration } = node;
  return clusterMember ? !lacksConfiguration : staleConfiguration && cluster !== null;
}

/**
 * Whether another node is active. Only one cluster is modeled [SIM], so a node started with `/fixquorum` must
 * still arbitrate if unreachable nodes are running (Q-41, W-26).
 */
function hasOtherActiveNode(world: World, id: NodeId): boolean {
  return rows(world, 'node').some((other) => other.id !== id && isRunningAsClusterMember(world, other.id));
}

/**
 * Returns the quorum problem that prevents forming the cluster, unless a startup switch
 * bypasses it.
 */
function findQuorumProblem(world: World, mode: StartMode): 'full' | 'corrupt' | 'missing' | null {
  const log = world.cluster?.quorumLog;
  if (log === undefined || mode === 'fixQuorum' || quorumKind(world) !== 'disk') return null;
  if (log.diskFull) return 'full';
  return log.state === 'good' || mode === 'noQuorumLogging' || mode === 'resetQuorumLog' ? null : log.state;
}

/** Logs the quorum problem and releases the quorum. */
function reportQuorumProblem(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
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
function listCoreProblems(world: World, node: NodeId): readonly { resource: Resource; problem: string }[] {
  return listClusterIpAndNameResources(world).flatMap((resource) => {
    const problem = findOnlineBlocker(world, resource, node, null);
    return problem === null || hasLostSubnet(world, resource, node) ? [] : [{ resource, problem }];
  });
}

/** Aborts forming the cluster because a core resource failed. No group comes online (N-25). */
function coreUnusable(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  for (const { resource, problem } of listCoreProblems(tx.world, node)) {
    const group = tx.get('group', resource.group).name;
    const names = { resource: resource.name, group, node: nameOf(tx.world, node) };
    logResourceFailure(tx, resource, problem, names, null);
  }
  tx.ask('quorum', { type: 'RELEASE' });
  couldNotStart(tx, chartId);
}

/** Clears the node's stale configuration after a sponsor reports that it was evicted (N-28, N-32a). */
function cleanUp(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  tx.patch('node', node, { staleConfiguration: false });
  tx.emit('node.cleanedUp', node, { node: nameOf(tx.world, node) }, 'warning');
}

/** Aborts because another node formed the cluster first. Only one cluster is modeled [SIM] (Q-41, W-26). */
function tooLate(tx: Tx, chartId: string): void {
  if (quorumOwner(tx.world) === nodeOf(chartId)) tx.ask('quorum', { type: 'RELEASE' });
  couldNotStart(tx, chartId);
}

/** Resets the node's start mode to normal, because startup switches apply to a single start. */
function clearStartSwitches(tx: Tx, node: NodeId): void {
  if (tx.get('node', node).startMode !== 'normal') tx.patch('node', node, { startMode: 'normal' });
}

function logonFailed(tx: Tx, chartId: string): void {
  reportLogonFailure(tx, tx.get('node', nodeOf(chartId)));
  clearStartSwitches(tx, nodeOf(chartId));
}

function couldNotStart(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  const others = listOperationalMemberIds(tx.world).length > 0;
  const data = { node: nameOf(tx.world, node) };
  const row = tx.get('node', node);
  // If the sponsor's clock is the wrong one, this node has no skew to report.
  if (clockSkewPreventsJoin(tx.world, node) && clockOffset(row) !== 0)
    tx.emit('clock.skewed', node, { ...clockSkewErrorParams(row) }, 'warning'); // F-31
  const hasSponsor = others && facts(tx.world, chartId).sponsorFound;
  if (hasSponsor && isClusterAuthenticationBroken(tx.world)) tx.emit('node.joinDenied', node, data, 'error');
  else if (hasSponsor) tx.emit('node.joinFailed', node, data, 'error');
  else if (others) tx.emit('node.cannotReachMembers', node, data, 'error');
  else logQuorumDiskProblem(tx, node);
  tx.emit('node.couldNotJoinOrForm', node, { node: nameOf(tx.world, node) }, 'error');
  clearStartSwitches(tx, node);
}

function setMembers(tx: Tx, members: readonly NodeId[]): void {
  tx.ask('membership', { type: 'SET_MEMBERS', members });
}

/**
 * Marks a stopped node's pending resources as lost, or all resources if no member is left. Any remaining
 * members detect the loss later, through a regroup.
 */
function loseNode(tx: Tx, node: NodeId): void {
  const noMembersLeft = listOperationalMemberIds(tx.world).length === 0;
  for (const group of rows(tx.world, 'group').filter((row) => noMembersLeft || row.owner === node)) {
    for (const resource of listGroupResources(tx.world, group)) {
      const pending = resourceState(tx.world, resource.id).endsWith('Pending');
      if (noMembersLeft || pending) tx.ask(resourceChartId(resource.id), { type: 'LOST' });
    }
    if (noMembersLeft) tx.ask(groupChartId(group.id), { type: 'LOST' });
  }
  if (noMembersLeft) setMembers(tx, []);
}

function join(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  const name = nameOf(tx.world, node);
  tx.ask('membership', { type: 'ADD_MEMBER', node });
  tx.emit('node.joined', node, { cluster: tx.world.cluster?.name ?? '', node: name });
  tx.ask('cluster', { type: 'NODE_UP', node });
}

/** Brings the quorum resource online before any other, if this node owns it (Q-22, N-24 step 4). */
function mountQuorum(tx: Tx, node: NodeId): void {
  const resource = quorumResource(tx.world);
  if (resource === undefined || tx.get('group', resource.group).owner !== node) return;
  tx.ask(resourceChartId(resource.id), { type: 'MOUNTED' });
}

function form(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  const { startMode } = tx.get('node', node);
  const log = tx.world.cluster?.quorumLog;
  setMembers(tx, [node]);
  tx.patchCluster({
    startMode,
    ...(startMode === 'resetQuorumLog' && log !== undefined
      ? { quorumLog: { ...log, state: 'good' as const } }
      : {}),
    ...(startMode === 'forceQuorum' ? {} : { forcedNodes: [] }),
  });
  for (const group of rows(tx.world, 'group'))
    if (staysOfflineOnClusterStart(tx.world, group)) tx.patch('group', group.id, { keptOffline: true });
  if (startMode === 'fixQuorum') tx.ask('quorum', { type: 'RELEASE' });
  else mountQuorum(tx, node);
  tx.emit('cluster.formed', node, { cluster: tx.world.cluster?.name ?? '', node: nameOf(tx.world, node) });
  tx.ask('cluster', { type: 'NODE_UP', node });
}

/**
 * Reassigns orphaned groups, starts the node's groups and schedules failback after a node comes up or resumes
 * (N-24 step 7, N-26 step 7, P-31).
 */
export function startGroupsOnNodeUp(tx: Tx, node: NodeId): void {
  if (isFixQuorumMode(tx.world)) {
    bringUpCoreOnly(tx, node);
    return;
  }
  for (const group of orphanedGroups(tx.world)) failOverOrphanedGroup(tx, group);
  for (const group of ownedBy(tx.world, node)) {
    if (groupState(tx.world, group) !== 'Failed') tx.ask(groupChartId(group.id), { type: 'ONLINE' });
    else startUnblockedResources(tx, group);
  }
  scheduleFailbackChecks(tx, node);
}

/** Starts a group's resources except failed ones and their dependents, which need an administrator. */
function startUnblockedResources(tx: Tx, group: Group): void {
  const blocked = ({ id, dependsOn }: Resource): boolean =>
    resourceState(tx.world, id) === 'Failed' || dependsOn.some((other) => blocked(tx.get('resource', other)));
  if (group.keptOffline === true) return; // G-11
  for (const resource of listGroupResources(tx.world, group))
    if (
      shouldBeOnline(tx.world, resource) &&
      resourceState(tx.world, resource.id) === 'Offline' &&
      !blocked(resource)
    )
      tx.ask(resourceChartId(resource.id), { type: 'ONLINE' });
}

/** Gives the node all groups and starts only the cluster IP address and name, as `/fixquorum` does. */
function bringUpCoreOnly(tx: Tx, node: NodeId): void {
  for (const group of rows(tx.world, 'group'))
    if (group.owner !== node) tx.patch('group', group.id, { owner: node });
  for (const { id } of listClusterIpAndNameResources(tx.world))
    tx.ask(resourceChartId(id), { type: 'ONLINE' });
}

const ownedBy = (world: World, node: NodeId): readonly Group[] =>
  rows(world, 'group').filter((group) => group.owner === node);

/** Moves each group to the best possible node (N-20), or takes it offline if there is none. */
function moveAway(tx: Tx, groups: readonly Group[]): void {
  for (const group of groups) {
    const target = pickFailoverTarget(tx, group, 'bestPossible');
    if (target !== null) tx.ask(groupChartId(group.id), { type: 'MOVE', target, reason: 'planned' });
    else if (hasActiveResources(tx.world, group)) tx.ask(groupChartId(group.id), { type: 'OFFLINE' });
  }
}

function moveReturnedGroupsAway(tx: Tx, chartId: string): void {
  const returned = ownedBy(tx.world, nodeOf(chartId)).filter(
    (group) => hasActiveResources(tx.world, group) && !isGroupBusy(tx.world, group.id),
  );
  moveAway(tx, returned);
}

/** Returns the members notified that the node is leaving. If it has just shut down, all are notified. */
function notifiedMembers(world: World, node: NodeId): readonly NodeId[] {
  const reachable = isWindowsResponsive(world, node)
    ? listNodeIdsInSamePartition(world, node)
    : listOperationalMemberIds(world);
  return reachable.filter((other) => other !== node);
}

/**
 * Leaves the cluster cleanly (N-20). Reachable members are notified immediately. If none is reachable, the
 * others detect the departure through a regroup.
 */
function leave(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  const [successor] = notifiedMembers(tx.world, node);
  tx.emit('service.stopped', node, { node: nameOf(tx.world, node), orderly: true });
  clearStartSwitches(tx, node);
  loseNode(tx, node);
  if (successor === undefined && listOperationalMemberIds(tx.world).some((other) => other !== node)) return;
  tx.ask('membership', { type: 'REMOVE_MEMBER', node });
  if (quorumOwner(tx.world) === node)
    tx.ask('quorum', successor === undefined ? { type: 'RELEASE' } : { type: 'HANDOVER', owner: successor });
  tx.ask('cluster', { type: 'NODE_LEFT', node });
}

function die(tx: Tx, chartId: string): void {
  const node = nodeOf(chartId);
  tx.emit('service.stopped', node, { node: nameOf(tx.world, node), orderly: false }, 'error');
  clearStartSwitches(tx, node);
  loseNode(tx, node);
}

function terminate(tx: Tx, chartId: string): void {
  tx.emit('node.quorumLost', nodeOf(chartId), { node: nameOf(tx.world, nodeOf(chartId)) }, 'error');
  die(tx, chartId);
}

/** The Cluster service state machine, with its guard inputs and side effects. */
export const clusterServiceMachineSpec: MachineSpec = {
  machine: clusterServiceMachine,
  facts,
  delays: { serviceHangMs: (tx) => getWatchdogDelayMs(tx.world) },
  effects: {
    arbitrate: (tx, chartId) => tx.ask('quorum', { type: 'CHALLENGE', challenger: nodeOf(chartId) }),
    join,
    form,
    couldNotStart,
    logonFailed,
    quorumUnusable: reportQuorumProblem,
    tooLate,
    coreUnusable,
    watchdogExpired: (tx, chartId) =>
      tx.emit('service.hung', nodeOf(chartId), { node: nameOf(tx.world, nodeOf(chartId)) }, 'error'),
    resume: (tx, chartId) => tx.ask('cluster', { type: 'NODE_UP', node: nodeOf(chartId) }),
    moveGroupsAway: (tx, chartId) => moveAway(tx, ownedBy(tx.world, nodeOf(chartId))),
    moveReturnedGroupsAway,
    leave,
    die,
    terminate,
    cleanUp,
  },
  onChange: (tx, chartId, from, to) => {
    if (to === 'starting') recordActAsSystemRight(tx, nodeOf(chartId));
    if (from !== '')
      tx.emit(
        'node.stateChanged',
        nodeOf(chartId),
        { node: nameOf(tx.world, nodeOf(chartId)), from, to },
        'debug',
      );
  },
};
