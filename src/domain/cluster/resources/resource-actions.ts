import { invariant, type SimTime } from '#kernel';
import { spawnStatechart } from '../../core/chart-runner.ts';
import {
  chartStatePath,
  clusterServiceChartId,
  getTopLevelState,
  groupChartId,
  resourceChartId,
} from '../../core/charts.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { ResourceId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { breakVolumeLock } from '../../windows/volume-locks.ts';
import { mountPath } from '../../windows/volumes.ts';
import { shouldBeOnline } from '../groups/persistent-state.ts';
import { stopWaiting } from '../groups/waiting-groups.ts';
import type { ResourceNames } from '../resource-types/resource-type-spec.ts';
import { resourceTypeSpecs } from '../resource-types/resource-type-specs.ts';
import {
  isGroupBusy,
  isGroupStopping,
  isRunningAsClusterMember,
  resourceIdFromChartId,
  resourceState,
} from '../states.ts';
import type { Group, Resource } from '../world.ts';
import { isCoreResource, isFixQuorumMode } from './core-resources.ts';
import { logResourceFailure } from './failure-events.ts';
import { findOnlineBlocker, predictHealthFailure } from './health.ts';
import { findMountPointProblem } from './mount-points.ts';
import { applyPendingParameters } from './pending-parameters.ts';
import { restoreCheckpoints } from './registry-checkpoints.ts';
import type { ResourceDll } from './resource-dll.ts';
import { type ResourceFacts, resourceMachine } from './resource-machine.ts';
import {
  getStartTimeoutMs,
  getStopTimeoutMs,
  sampleStartDurationMs,
  sampleStopDurationMs,
} from './resource-times.ts';
import { listDirectDependents, listGroupPossibleOwners } from './resources.ts';
import { decideFailureResponse } from './restart-policy.ts';
import { abortVolumeCheck, startVolumeCheck } from './volume-checks.ts';

function rowOf(world: World, chartId: string): { resource: Resource; group: Group } {
  const resource = world.entities.resource[resourceIdFromChartId(chartId)];
  const group = resource === undefined ? undefined : world.entities.group[resource.group];
  invariant(resource !== undefined && group !== undefined, `chart ${chartId} has no resource`);
  return { resource, group };
}

/** Whether the resource is offline, or has failed and finished stopping its dependents. */
const stopped = (world: World, id: ResourceId): boolean =>
  ['offline', 'failed.given'].includes(chartStatePath(world, resourceChartId(id)));

/**
 * Summarizes the dependency states. A stopping dependency counts as failed, because it waits for its
 * dependents to go offline.
 */
function dependenciesOf(world: World, resource: Resource): ResourceFacts['dependencies'] {
  const states = resource.dependsOn.map((id) => resourceState(world, id));
  if (states.every((state) => state === 'Online')) return 'online';
  return states.every((state) => state === 'Online' || state === 'Online Pending') ? 'pending' : 'failed';
}

/** Computes each guard input only when a guard reads it, because a transition needs few and some are costly. */
class LazyResourceFacts implements ResourceFacts {
  readonly now: SimTime;
  private readonly world: World;
  private readonly dll: ResourceDll;
  private readonly resource: Resource;
  private readonly group: Group;

  constructor(world: World, chartId: string, dll: ResourceDll) {
    const { resource, group } = rowOf(world, chartId);
    this.now = world.now;
    this.world = world;
    this.dll = dll;
    this.resource = resource;
    this.group = group;
  }

  get ownerAble() {
    return chartStatePath(this.world, clusterServiceChartId(this.group.owner)) === 'up';
  }

  get mayStart() {
    const { world, resource, group } = this;
    return (
      this.ownerAble && resource.possibleOwners.includes(group.owner) && !isGroupStopping(world, group.id)
    );
  }

  get dependencies() {
    return dependenciesOf(this.world, this.resource);
  }

  get dependentsOffline() {
    return listDirectDependents(this.world, this.resource.id).every(({ id }) => stopped(this.world, id));
  }

  get onlineProblem() {
    const { world, resource, group } = this;
    if (!isRunningAsClusterMember(world, group.owner)) return 'ownerDown';
    return findOnlineBlocker(world, resource, group.owner, this.dll);
  }

  get healthProblem() {
    const { world, resource, group } = this;
    if (!isRunningAsClusterMember(world, group.owner)) return null;
    const found = predictHealthFailure(world, resource, group.owner);
    return found !== null && found.noticedAt <= world.now ? found.problem : null;
  }

  get afterFailure() {
    const { world, resource, group } = this;
    // no restart after the final retry, or while the group is stopping
    if (
      world.charts[resourceChartId(resource.id)]?.context.retried === true ||
      isGroupStopping(world, group.id)
    )
      return 'stayFailed';
    const canRestart = this.ownerAble && listGroupPossibleOwners(world, group).includes(group.owner);
    return decideFailureResponse(world, resource, canRestart);
  }
}

function onlineDependencies(tx: Tx, chartId: string): void {
  for (const id of rowOf(tx.world, chartId).resource.dependsOn) {
    if (resourceState(tx.world, id) !== 'Online') tx.ask(resourceChartId(id), { type: 'ONLINE' });
  }
  tx.ask(chartId, { type: 'DEPENDENCIES' });
}

function offlineDependents(tx: Tx, chartId: string): void {
  for (const other of listDirectDependents(tx.world, resourceIdFromChartId(chartId))) {
    if (!stopped(tx.world, other.id)) tx.ask(resourceChartId(other.id), { type: 'OFFLINE' });
  }
  tx.ask(chartId, { type: 'DEPENDENTS' });
}

function names(tx: Tx, chartId: string): ResourceNames {
  const { resource, group } = rowOf(tx.world, chartId);
  return {
    resource: resource.name,
    group: group.name,
    node: tx.world.entities.node[group.owner]?.name ?? '',
  };
}

/** Records and logs a failure (R-30, V-25, V-16, V-73). */
function fail(tx: Tx, chartId: string, reason: string, dll: ResourceDll): void {
  const { resource } = rowOf(tx.world, chartId);
  const from = tx.world.now - resource.restartPeriodMs;
  tx.patch('resource', resource.id, {
    failures: [...resource.failures.filter((at) => at > from), tx.world.now],
  });
  logResourceFailure(tx, resource, reason, names(tx, chartId), dll);
}

/**
 * Logs an invalid mount point when its disk comes online (L-15). A missing dependency causes an error only if
 * the host disk is not online yet.
 */
function reportMountPoint(tx: Tx, chartId: string, { id, parameters }: Resource): void {
  const disk = parameters.disk === undefined ? undefined : tx.world.entities.disk[parameters.disk];
  const problem = disk === undefined ? null : findMountPointProblem(tx.world, disk);
  if (disk === undefined || problem === null || problem === 'noDependency') return;
  const path = mountPath(tx.world, disk);
  tx.emit('resource.mountPointInvalid', id, { ...names(tx, chartId), path }, 'error');
}

/** Logs the progress of an Information Store that has a backlog of logs to replay (E-49, D-75). */
function reportLogReplay(tx: Tx, chartId: string, type: `resource.replay${'Started' | 'Finished'}`): void {
  const { id, name, replayMs } = rowOf(tx.world, chartId).resource;
  if (replayMs > 0) tx.emit(type, id, { store: name, node: names(tx, chartId).node }, 'debug');
}

/** Applies the effects of coming online, and starts any dependents that should be online. */
function cameOnline(tx: Tx, chartId: string, dll: ResourceDll): void {
  const { resource, group } = rowOf(tx.world, chartId);
  reportLogReplay(tx, chartId, 'resource.replayFinished');
  dll.onOnline(tx, resource, group);
  const hangLimitMs = resource.parameters.isAliveTimeoutMs ?? null;
  if (resource.replayMs > 0 || resource.hangLimitMs !== hangLimitMs)
    tx.patch('resource', resource.id, { replayMs: 0, hangLimitMs });
  reportMountPoint(tx, chartId, resource);
  resourceTypeSpecs[resource.resourceType].onOnline?.(tx, resource, group.owner, names(tx, chartId));
  const core = isFixQuorumMode(tx.world); // only core resources start automatically
  for (const other of listDirectDependents(tx.world, resourceIdFromChartId(chartId))) {
    if (core && !isCoreResource(tx.world, other)) continue;
    if (shouldBeOnline(tx.world, other) && resourceState(tx.world, other.id) === 'Offline')
      tx.ask(resourceChartId(other.id), { type: 'ONLINE' });
  }
}

function onChange(tx: Tx, chartId: string, from: string, to: string): void {
  const { resource, group } = rowOf(tx.world, chartId);
  const stateFrom = getTopLevelState(from);
  const stateTo = getTopLevelState(to);
  if (from === 'onlinePending.starting') abortVolumeCheck(tx, resource.parameters.disk);
  if (to === 'onlinePending.starting') {
    if (group.formerOwner !== undefined && listGroupPossibleOwners(tx.world, group).includes(group.owner))
      stopWaiting(tx, group.id);
    restoreCheckpoints(tx, resource);
    reportLogReplay(tx, chartId, 'resource.replayStarted');
    tx.emit('resource.starting', resource.id, names(tx, chartId), 'debug');
    startVolumeCheck(tx, resource, group.owner);
    const { separateMonitor } = resource;
    if (resource.ownMonitor !== separateMonitor)
      tx.patch('resource', resource.id, { ownMonitor: separateMonitor });
    if (typeof resource.nameOnNetwork === 'string')
      tx.patch('resource', resource.id, { nameOnNetwork: null }); // the new name is registered
  }
  if (stateFrom === stateTo && to !== 'failed.given') return;
  if (resource.ailment !== null && (stateTo === 'offline' || stateTo === 'failed'))
    tx.patch('resource', resource.id, { ailment: null }); // the faulty process has exited
  if (stateTo === 'offline' || stateTo === 'failed') applyPendingParameters(tx, resource.id);
  if (
    resource.maintenance === true &&
    stateTo !== 'online' &&
    !getGenerationRules(tx.world).protocol.persistsMaintenanceMode
  )
    tx.patch('resource', resource.id, { maintenance: false }); // C-4
  if (from !== '' && stateTo === 'offline') breakVolumeLock(tx, resource.parameters.disk);
  if (from !== '' && stateFrom !== stateTo) {
    tx.emit(
      'resource.stateChanged',
      resource.id,
      { ...names(tx, chartId), from: stateFrom, to: stateTo },
      'debug',
    );
  }
  for (const other of listDirectDependents(tx.world, resource.id)) {
    if (chartStatePath(tx.world, resourceChartId(other.id)) === 'onlinePending.waiting')
      tx.ask(resourceChartId(other.id), { type: 'DEPENDENCIES' });
  }
  for (const id of resource.dependsOn) {
    const path = chartStatePath(tx.world, resourceChartId(id));
    if (path === 'offlinePending.waiting' || path === 'failed.stoppingDependents')
      tx.ask(resourceChartId(id), { type: 'DEPENDENTS' });
  }
  if (isGroupBusy(tx.world, group.id)) tx.ask(groupChartId(group.id), { type: 'RESOURCES' });
}

/** Starts a new resource's statechart. It begins offline, which has no effects. */
export function spawnResourceStatechart(tx: Tx, id: ResourceId): void {
  spawnStatechart(tx, resourceChartId(id), { machine: resourceMachine, effects: {}, onChange });
}

/** Returns the resource state machine, with its guard inputs and side effects. */
export const defineResourceMachine = (dll: ResourceDll): MachineSpec => ({
  machine: resourceMachine,
  facts: (world, chartId) => new LazyResourceFacts(world, chartId, dll),
  effects: {
    onlineDependencies,
    offlineDependents,
    fail: (tx, chartId, { reason }) => fail(tx, chartId, String(reason), dll),
    timeOut: (tx, chartId) =>
      tx.emit('resource.timedOut', resourceIdFromChartId(chartId), names(tx, chartId), 'error'),
    cameOnline: (tx, chartId) => cameOnline(tx, chartId, dll),
    moveGroup: (tx, chartId) => tx.ask(groupChartId(rowOf(tx.world, chartId).group.id), { type: 'FAILOVER' }),
  },
  delays: {
    onlineMs: (tx, chartId) =>
      sampleStartDurationMs(
        tx,
        rowOf(tx.world, chartId).resource,
        tx.world.charts[chartId]?.context.unclean === true,
      ),
    offlineMs: (tx, chartId) => sampleStopDurationMs(tx, rowOf(tx.world, chartId).resource),
    pendingTimeoutMs: (tx, chartId) => getStartTimeoutMs(tx.world, rowOf(tx.world, chartId).resource),
    stopTimeoutMs: (tx, chartId) => getStopTimeoutMs(rowOf(tx.world, chartId).resource),
    retryMs: (tx, chartId) =>
      tx.world.charts[chartId]?.context.retried === true && !getGenerationRules(tx.world).repeatsRetries
        ? null
        : rowOf(tx.world, chartId).resource.retryPeriodMs,
  },
  onChange,
});
