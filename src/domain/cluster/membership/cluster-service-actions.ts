import { groupChartId, nodeIdFromChartId, resourceChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import { canReachDomainController, isWindowsResponsive } from '../../windows/network.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listNodeIdsInSamePartition, listOperationalMemberIds, quorumOwner } from '../connectivity.ts';
import { scheduleFailbackChecks } from '../groups/failback.ts';
import {
  failOverOrphanedGroup,
  hasActiveResources,
  orphanedGroups,
  pickFailoverTarget,
  placeWaitingGroups,
} from '../groups/failover.ts';
import { shouldBeOnline, staysOfflineOnClusterStart } from '../groups/persistent-state.ts';
import { quorumResource } from '../members.ts';
import { isFixQuorumMode, listClusterIpAndNameResources } from '../resources/core-resources.ts';
import type { ResourceDll } from '../resources/resource-dll.ts';
import { listGroupResources } from '../resources/resources.ts';
import { groupState, isGroupBusy, isRunningAsClusterMember, resourceState } from '../states.ts';
import { getWatchdogDelayMs } from '../stored-properties.ts';
import type { Group, Resource } from '../world.ts';
import { type ClusterServiceFacts, clusterServiceMachine } from './cluster-service-machine.ts';
import { applyForceQuorumValue } from './forced-quorum.ts';
import { isJoinBarred } from './join-barriers.ts';
import { beginArbitration } from './quorum-actions.ts';
import { revertToOwnCopy } from './revert-configuration.ts';
import {
  findServiceAccountBlock,
  isServicePasswordRejected,
  missingStartupRights,
  recordActAsSystemRight,
} from './service-logon.ts';
import {
  canFindSponsor,
  cleanUp,
  clearStartSwitches,
  coreUnusable,
  couldNotStart,
  databaseUnusable,
  findQuorumProblem,
  listCoreProblems,
  logonFailed,
  nameOf,
  reportQuorumProblem,
  tooLate,
} from './start-failures.ts';

/** The costly facts are getters, because most events evaluate none of the guards that read them. */
function facts(world: World, chartId: string): ClusterServiceFacts {
  const id = nodeIdFromChartId(chartId);
  const node = world.entities.node[id];
  return {
    computerRunning: isWindowsRunning(world, id),
    hasConfiguration: hasConfiguration(world, node),
    automatic: node?.serviceAutomatic ?? false,
    get sponsorFound() {
      return canFindSponsor(world, id);
    },
    databaseUnusable: node?.clusterDatabase !== undefined,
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
  const node = nodeIdFromChartId(chartId);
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
  const node = nodeIdFromChartId(chartId);
  const { startMode, forcedNodes = [] } = tx.get('node', node);
  const log = tx.world.cluster?.quorumLog;
  setMembers(tx, [node]);
  tx.patchCluster({
    startMode,
    ...(startMode === 'resetQuorumLog' && log !== undefined
      ? { quorumLog: { ...log, state: 'good' as const } }
      : {}),
    forcedNodes: startMode === 'forceQuorum' ? forcedNodes : [],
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
  startHostedGroups(tx, node);
  scheduleFailbackChecks(tx, node);
}

/** Reassigns orphaned groups and starts the groups that the node owns. */
export function startHostedGroups(tx: Tx, node: NodeId): void {
  for (const group of orphanedGroups(tx.world)) failOverOrphanedGroup(tx, group);
  placeWaitingGroups(tx);
  for (const group of listOwnedGroups(tx.world, node)) {
    if (group.formerOwner !== undefined) continue;
    if (groupState(tx.world, group) !== 'Failed') tx.ask(groupChartId(group.id), { type: 'ONLINE' });
    else startUnblockedResources(tx, group);
  }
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

export const listOwnedGroups = (world: World, node: NodeId): readonly Group[] =>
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
  const returned = listOwnedGroups(tx.world, nodeIdFromChartId(chartId)).filter(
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
  const node = nodeIdFromChartId(chartId);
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
  const node = nodeIdFromChartId(chartId);
  tx.emit('service.stopped', node, { node: nameOf(tx.world, node), orderly: false }, 'error');
  clearStartSwitches(tx, node);
  loseNode(tx, node);
}

function terminate(tx: Tx, chartId: string): void {
  tx.emit(
    'node.quorumLost',
    nodeIdFromChartId(chartId),
    { node: nameOf(tx.world, nodeIdFromChartId(chartId)) },
    'error',
  );
  die(tx, chartId);
}

/** The effects with which a member joins, hands over its groups and leaves, in every generation. */
export const memberEffects: MachineSpec['effects'] = {
  join,
  watchdogExpired: (tx, chartId) =>
    tx.emit(
      'service.hung',
      nodeIdFromChartId(chartId),
      { node: nameOf(tx.world, nodeIdFromChartId(chartId)) },
      'error',
    ),
  moveGroupsAway: (tx, chartId) => moveAway(tx, listOwnedGroups(tx.world, nodeIdFromChartId(chartId))),
  moveReturnedGroupsAway,
  leave,
  die,
  terminate,
};

/** The Cluster service state machine, with its guard inputs and side effects. */
export const clusterServiceMachineSpec: MachineSpec = {
  machine: clusterServiceMachine,
  facts,
  delays: { serviceHangMs: (tx) => getWatchdogDelayMs(tx.world) },
  effects: {
    arbitrate: (tx, chartId) => beginArbitration(tx, nodeIdFromChartId(chartId)),
    ...memberEffects,
    form,
    couldNotStart,
    logonFailed,
    databaseUnusable,
    quorumUnusable: reportQuorumProblem,
    tooLate,
    coreUnusable,
    resume: (tx, chartId) => tx.ask('cluster', { type: 'NODE_UP', node: nodeIdFromChartId(chartId) }),
    cleanUp,
  },
  onChange: (tx, chartId, from, to) => {
    if (to === 'starting') {
      recordActAsSystemRight(tx, nodeIdFromChartId(chartId));
      applyForceQuorumValue(tx, nodeIdFromChartId(chartId));
    }
    if (from !== '')
      tx.emit(
        'node.stateChanged',
        nodeIdFromChartId(chartId),
        { node: nameOf(tx.world, nodeIdFromChartId(chartId)), from, to },
        'debug',
      );
  },
};

/**
 * Returns the same machine for a node that can be forced to form the cluster from an outdated
 * configuration.
 */
export const defineClusterServiceMachine = (dll: ResourceDll): MachineSpec => ({
  ...clusterServiceMachineSpec,
  effects: {
    ...clusterServiceMachineSpec.effects,
    form(tx, chartId) {
      revertToOwnCopy(tx, nodeIdFromChartId(chartId), dll);
      form(tx, chartId);
    },
  },
});
