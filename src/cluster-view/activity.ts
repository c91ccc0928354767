import type { Group, NodeId, Resource, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  countRecentFailovers,
  countRecentFailures,
  decideFailureResponse,
  findLastFailureReason,
  getFailoverLimit,
  getServingNode,
  groupChartId,
  groupState,
  isDiskVisible,
  isInformationStore,
  listGroupResources,
  listServices,
  networkState,
  resourceChartId,
  resourceState,
  rows,
} from '#domain/selectors';
import { type DatabaseActivityCode, getDatabaseActivity } from './database-activity.ts';
import { findTimerEnd } from './timers.ts';
import type { ClusterViewModel } from './view-model.ts';
import { explainStoppedCluster, findVoteWarning, type VoteActivityCode } from './vote-activity.ts';

/** The reasons that the cluster cannot continue without an administrator. */
const stuckCodes = [
  'clusterDown',
  'noMajority',
  'votes.waiting',
  'votes.outdated',
  'votes.prevented',
  'votes.lost',
  'noRestart',
  'restartThreshold',
  'failoverThreshold',
  'noTarget',
  'ownerDown',
  'groupOffline',
  'undetectable',
  'clientNetworkDown',
  'nlbMismatch',
  'nlbNoHosts',
] as const;

export type ActivityCode =
  | (typeof stuckCodes)[number]
  | DatabaseActivityCode
  | VoteActivityCode
  | 'noCluster'
  | 'heartbeatsMissed'
  | 'partitioned'
  | 'challenged'
  | 'defending'
  | 'mounting'
  | 'regrouping'
  | 'forming'
  | 'joining'
  | 'stopping'
  | 'starting'
  | 'replayingLogs'
  | 'restarting'
  | 'failingOver'
  | 'awaitingHealthCheck'
  | 'nlbMissing'
  | 'nlbConverging'
  | 'nlbDraining'
  | 'nlbIdle'
  | 'alone'
  | 'idle';

/** The step that the cluster is waiting for, or the reason that it is stuck. */
export interface ClusterActivity {
  readonly code: ActivityCode;
  readonly isStuck: boolean;
  readonly params: Readonly<Record<string, string | number>>;
  /** The reason code of the resource failure that this activity responds to. */
  readonly failure: string | null;
}

const activity = (
  code: ActivityCode,
  params: ClusterActivity['params'] = {},
  failure: string | null = null,
) => ({
  code,
  isStuck: (stuckCodes as readonly string[]).includes(code),
  params,
  failure,
});
const listNames = (named: readonly { readonly name: string }[]): string =>
  named.map(({ name }) => name).join(', ');
const nodeName = (world: World, id: NodeId | null): string =>
  id === null ? '' : (world.entities.node[id]?.name ?? '');

/** Describes what the cluster is doing. `model` must have been built with full disclosure. */
export function getActivity(world: World, model: ClusterViewModel): ClusterActivity {
  const urgent =
    model.status === 'shown' ? (getMembershipActivity(world, model) ?? getGroupActivity(world)) : null;
  const joining = model.nodes.filter(
    ({ state, condition }) => state === 'Joining' || condition === 'serviceStarting',
  );
  const members = model.nodes.filter(({ state }) => state === 'Up' || state === 'Paused');
  // A problem that the server cluster cannot detect may be caused by the NLB cluster in front of it.
  if (urgent !== null && urgent.code !== 'undetectable') return urgent;
  const database = getDatabaseActivity(world, model);
  const stores =
    database === null ? null : { ...activity(database.code, database.params), isStuck: database.isStuck };
  const waiting = getNlbActivity(model) ?? (database?.explainsOutage === true ? stores : urgent);
  if (waiting !== null) return waiting;
  if (model.status === 'noCluster') return activity(model.nlb === null ? 'noCluster' : 'nlbIdle');
  const warning = findVoteWarning(model);
  if (warning !== null) return activity(warning.code, warning.params);
  if (joining.length > 0) return activity('joining', { nodes: listNames(joining) });
  if (stores !== null) return stores;
  return members.length > 1 ? activity('idle') : activity('alone', { node: listNames(members) });
}

/** Returns the challenge for the quorum disk, unless the challenger cannot reach the disk or last owned it. */
function findDiskChallenge(world: World, quorum: ClusterViewModel['quorum']) {
  if (quorum?.challenge == null || quorum.disk === null) return null;
  const { challenger, stage } = quorum.challenge;
  const isOwnReservation = stage === 'contested' && challenger === quorum.owner;
  return isOwnReservation || !isDiskVisible(world, challenger, quorum.disk) ? null : quorum.challenge;
}

function getMembershipActivity(world: World, model: ClusterViewModel): ClusterActivity | null {
  const { nodes, quorum, votes } = model;
  if (votes?.witness?.claimedAt != null) return activity('votes.claiming');
  const membership = chartStatePath(world, 'membership');
  const members = nodes.filter(({ state }) => state === 'Up' || state === 'Paused');
  const silent = nodes.filter(({ isSilent }) => isSilent);
  const challenge = findDiskChallenge(world, quorum);
  if (challenge !== null) {
    const params = {
      challenger: nodeName(world, challenge.challenger),
      owner: nodeName(world, quorum?.owner ?? null),
    };
    if (challenge.stage === 'mounting') return activity('mounting', params);
    return activity(challenge.isDefended ? 'defending' : 'challenged', params);
  }
  if (members.length === 0) {
    const stopped = explainStoppedCluster(model);
    if (stopped !== null) return activity(stopped.code, stopped.params);
    const [best] = (quorum?.sides ?? []).toSorted((a, b) => b.votes - a.votes);
    if (best !== undefined && best.votes < best.needed)
      return activity('noMajority', { votes: best.votes, needed: best.needed, total: best.total });
    const starting = nodes.filter(({ condition }) => condition === 'serviceStarting');
    return starting.length > 0
      ? activity('forming', { nodes: listNames(starting) })
      : activity('clusterDown');
  }
  if (membership === 'suspecting')
    return silent.length > 0
      ? activity('heartbeatsMissed', { nodes: listNames(silent) })
      : activity('partitioned');
  return membership === 'stable' ? null : activity('regrouping');
}

/** Prefers groups whose users are affected, and then groups that are making progress. */
function getGroupActivity(world: World): ClusterActivity | null {
  const found = rows(world, 'group').flatMap((group) => {
    const service = listServices(world).find((row) => row.group === group.id);
    const outage = service && world.ledger.open[service.id];
    // A mailbox is unavailable while it is being moved, which is not a failure.
    const hasOutage = outage !== undefined && outage.users > 0 && outage.moving !== true;
    const current = describeGroup(world, group, hasOutage);
    return current === null ? [] : [{ current, rank: (hasOutage ? 0 : 2) + Number(current.isStuck) }];
  });
  return found.toSorted((a, b) => a.rank - b.rank)[0]?.current ?? null;
}

function describeGroup(world: World, group: Group, hasOutage: boolean): ClusterActivity | null {
  const resources = listGroupResources(world, group);
  const inState = (path: string) =>
    resources.filter(({ id }) => chartStatePath(world, resourceChartId(id)) === path);
  const names = { group: group.name, node: nodeName(world, group.owner) };
  const failing =
    resources.find(
      (resource) =>
        resourceState(world, resource.id) !== 'Online' && countRecentFailures(world, resource) > 0,
    ) ?? inState('failed.given')[0];
  const failure = failing === undefined ? null : describeFailure(world, group, failing);
  if (failure !== null) return failure;
  const stopping = inState('offlinePending.stopping');
  if (stopping.length > 0) return activity('stopping', { ...names, resources: listNames(stopping) });
  const starting = inState('onlinePending.starting');
  const isReplaying = (resource: Resource) =>
    isInformationStore(resource) && world.charts[resourceChartId(resource.id)]?.context.unclean === true;
  if (starting.some(isReplaying)) return activity('replayingLogs', names);
  if (starting.length > 0) return activity('starting', { ...names, resources: listNames(starting) });
  if (!hasOutage) return null;
  if (
    chartStatePath(world, clusterServiceChartId(getServingNode(group))) !== 'up' &&
    groupState(world, group) === 'Offline'
  )
    return activity('ownerDown', { ...names, node: nodeName(world, getServingNode(group)) });
  if (groupState(world, group) !== 'Online') return activity('groupOffline', names);
  const isCheckDue = resources.some(({ id }) => findTimerEnd(world, resourceChartId(id), 'health') !== null);
  if (isCheckDue) return activity('awaitingHealthCheck', names);
  const network = rows(world, 'network').find(
    ({ id }) =>
      networkState(world, id) === 'Down' && resources.some(({ parameters }) => parameters.network === id),
  );
  return network === undefined
    ? activity('undetectable', names)
    : activity('clientNetworkDown', { ...names, network: network.name });
}

/** Describes the cluster's response to a resource failure (R-30, R-39, P-7, P-22), if it is still relevant. */
function describeFailure(world: World, group: Group, resource: Resource): ClusterActivity | null {
  const reason = findLastFailureReason(world, resource);
  const params = {
    resource: resource.name,
    group: group.name,
    node: nodeName(world, group.owner),
    failures: countRecentFailures(world, resource),
    threshold: resource.restartThreshold,
  };
  const path = chartStatePath(world, resourceChartId(resource.id));
  const response = decideFailureResponse(world, resource, true);
  const operation = chartStatePath(world, groupChartId(group.id));
  if (operation === 'movingOff')
    return response === 'moveGroup' ? activity('failingOver', params, reason) : null;
  if (path === 'failed.stoppingDependents' && response === 'moveGroup')
    return activity('failingOver', params, reason);
  if (path.startsWith('offline')) return null;
  if (path !== 'failed.given' && response === 'restart') return activity('restarting', params, reason);
  if (!path.startsWith('failed')) return null;
  if (resource.restartAction === 'doNotRestart') return activity('noRestart', params, reason);
  if (resource.restartAction === 'restart') return activity('restartThreshold', params, reason);
  const failovers = countRecentFailovers(world, group);
  return activity(
    failovers >= getFailoverLimit(world, group) ? 'failoverThreshold' : 'noTarget',
    { ...params, failovers },
    reason,
  );
}

function getNlbActivity({ nlb }: ClusterViewModel): ClusterActivity | null {
  if (nlb === null) return null;
  const withStatus = (wanted: string) => listNames(nlb.hosts.filter(({ status }) => status === wanted));
  if (
    nlb.hosts.every(
      ({ status }) => status === 'unreachable' || status === 'stopped' || status === 'suspended',
    )
  )
    return activity('nlbNoHosts');
  if (nlb.phase === 'missing') return activity('nlbMissing', { hosts: withStatus('unreachable') });
  if (withStatus('misconfigured') !== '')
    return activity('nlbMismatch', { hosts: withStatus('misconfigured') });
  if (nlb.phase === 'converging') return activity('nlbConverging');
  return withStatus('draining') === '' ? null : activity('nlbDraining', { hosts: withStatus('draining') });
}
