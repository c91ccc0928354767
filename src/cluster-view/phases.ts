import type { DomainEvent, GroupId, ResourceId, World } from '#domain';
import {
  chartStatePath,
  getClusterTiming,
  groupChartId,
  listServices,
  NLB_CHART_ID,
  NLB_HEARTBEAT_TIMEOUT_MS,
  quorumKind,
  rows,
  WITNESS_CHART_ID,
} from '#domain/selectors';
import { findDelayEnd } from './timers.ts';

export type PhaseId =
  | 'heartbeats'
  | 'regroup'
  | 'arbitration'
  | 'vote'
  | 'witnessClaim'
  | 'failure'
  | 'restart'
  | 'stop'
  | 'move'
  | 'start'
  | 'reconnect'
  | 'nlbHeartbeats'
  | 'convergence'
  | 'redistribution';

/** One step of a recovery. A phase that has not been reached has no times. */
export interface Phase {
  readonly id: PhaseId;
  readonly startedAt: number | null;
  readonly endedAt: number | null;
  /** Set if the phase ended in failure. */
  readonly hasFailed?: true;
}

/** The latest recovery or move, which may have finished. */
export interface Recovery {
  readonly kind: 'nodeFailure' | 'resourceFailure' | 'move' | 'convergence';
  /** The group that the phases follow. Null if no group is involved. */
  readonly group: GroupId | null;
  readonly phases: readonly Phase[];
  /** The group's resources, in the order in which they came online. */
  readonly startOrder: readonly ResourceId[];
}

type Events = readonly DomainEvent[];
type Time = number | null;

const timeOf = (events: Events, matches: (event: DomainEvent) => boolean): Time =>
  events.find(matches)?.at ?? null;
const phase = (id: PhaseId, startedAt: Time, endedAt: Time): Phase => ({
  id,
  startedAt,
  endedAt: startedAt === null ? null : endedAt,
});
const isStage = (stage: string) => (event: DomainEvent) =>
  event.type === 'regroup.stage' && event.data.stage === stage;

/** Whether an event starts a recovery. Nodes and hosts that are missing heartbeats have no event yet. */
function startsRecovery(event: DomainEvent): boolean {
  const { type } = event;
  if (type === 'regroup.stage') return event.data.stage === 'activate';
  return (
    type === 'resource.failed' ||
    type === 'group.moving' ||
    type === 'group.failingBack' ||
    type === 'nlb.converging'
  );
}

/** Reconstructs the latest recovery from the event history. Returns null if the run has had none. */
export function findLatestRecovery(world: World): Recovery | null {
  const recovery = traceLatest(world);
  const endedAt = recovery?.phases.at(-1)?.endedAt ?? null;
  // A finished recovery would be mistaken for that of a later outage.
  const isOutdated =
    endedAt !== null && Object.values(world.ledger.open).some(({ began }) => began > endedAt);
  const followsGroup = recovery?.kind === 'resourceFailure' || recovery?.kind === 'move';
  const isDeleted = followsGroup && !((recovery.group ?? '') in world.entities.group);
  return isOutdated || isDeleted ? null : recovery;
}

function traceLatest(world: World): Recovery | null {
  const regroupAt = findDelayEnd(world, 'membership', 'nodeLostMs');
  if (regroupAt !== null) return traceNodeFailure(world, regroupAt, []);
  const convergenceAt = findDelayEnd(world, NLB_CHART_ID, 'nlbHeartbeatMs');
  if (convergenceAt !== null) return traceConvergence(convergenceAt - NLB_HEARTBEAT_TIMEOUT_MS, []);
  const index = findRecoveryStart(world);
  const first = world.events[index];
  if (first === undefined || first.at < 0) return null;
  const events = world.events.slice(index);
  if (first.type === 'regroup.stage') return traceNodeFailure(world, first.at, events);
  if (first.type === 'resource.failed') return traceResourceFailure(world, first, events);
  if (first.type !== 'nlb.converging') return traceMove(world, first, events);
  const followsFailure = world.events
    .slice(0, index)
    .findLast(({ at, type }) => at === first.at - NLB_HEARTBEAT_TIMEOUT_MS && isHostFailure(type));
  return traceConvergence(followsFailure?.at ?? null, events);
}

const isHostFailure = (type: DomainEvent['type']): boolean =>
  type === 'link.down' || type === 'computer.died' || type === 'computer.hung';

/**
 * Returns the index of the event that started the latest recovery. If several groups are affected at once,
 * as when a node is stopped or regroups, the recovery follows the regroup or the group that has users.
 */
function findRecoveryStart(world: World): number {
  const { events } = world;
  const last = events.findLastIndex(startsRecovery);
  const regroup = events.findLastIndex(isStage('activate'));
  const isDuringRegroup = regroup >= 0 && !events.slice(regroup, last).some(isStage('stabilized'));
  if (isDuringRegroup) return regroup;
  const at = events[last]?.at;
  for (let index = last; index >= 0 && events[index]?.at === at; index -= 1) {
    const event = events[index];
    if (event !== undefined && startsRecovery(event) && isServiceGroup(world, event.subject)) return index;
  }
  return last;
}

const isServiceGroup = (world: World, group: string): boolean =>
  listServices(world).some((service) => service.group === group);

function getDecisionPhase(world: World, events: Events): PhaseId {
  const kind = quorumKind(world);
  if (kind === 'disk' || kind === 'local') return 'arbitration';
  const isClaiming = chartStatePath(world, WITNESS_CHART_ID) === 'arbitrating';
  return isClaiming || events.some(({ type }) => type === 'witness.claimed') ? 'witnessClaim' : 'vote';
}

/** Whether a node removed the others and kept running. In a current cluster, a losing side also logs removals. */
function hasSurvivors(events: Events, decidedAt: number): boolean {
  const decision = events.filter(({ at }) => at === decidedAt);
  const stopped = decision.flatMap((event) => (event.type === 'node.quorumLost' ? event.data.node : []));
  return decision.some((event) => event.type === 'node.removed' && !stopped.includes(event.data.on));
}

function traceNodeFailure(world: World, regroupAt: number, events: Events): Recovery {
  const hasRegrouped = events.length > 0 ? regroupAt : null;
  const decidedAt = timeOf(events, isStage('cleanup1'));
  const stableAt = timeOf(events, isStage('stabilized'));
  const moved = events.filter(({ type, at }) => type === 'group.failingOver' && at === stableAt);
  const followed = moved.find(({ subject }) => isServiceGroup(world, subject)) ?? moved[0];
  const group = (followed?.subject ?? null) as GroupId | null;
  const isContested = events.some(({ type, at }) => type === 'quorum.challenged' && at === regroupAt);
  const hasLostQuorum =
    decidedAt !== null &&
    !hasSurvivors(events, decidedAt) &&
    events.some(({ type }) => type === 'node.quorumLost');
  const decision = phase(getDecisionPhase(world, events), hasRegrouped, decidedAt);
  // There is no arbitration if the quorum owner is the only partition.
  const needsDecision = isContested || decision.id !== 'arbitration' || events.length === 0;
  const detection = [
    phase('heartbeats', regroupAt - getClusterTiming(world).nodeLostMs, hasRegrouped),
    phase('regroup', hasRegrouped, needsDecision ? regroupAt : decidedAt),
    ...(needsDecision ? [hasLostQuorum ? { ...decision, hasFailed: true as const } : decision] : []),
  ];
  const kind = 'nodeFailure';
  if (stableAt !== null && group === null) return { kind, group, phases: detection, startOrder: [] };
  const startup = traceStartup(world, group, stableAt, events);
  const phases = [...detection, phase('move', decidedAt, stableAt), ...startup.phases];
  return { kind, group, phases, startOrder: startup.startOrder };
}

function traceResourceFailure(world: World, failure: DomainEvent, events: Events): Recovery {
  const group = rows(world, 'resource').find(({ id }) => id === failure.subject)?.group ?? null;
  const kind = 'resourceFailure';
  const failed: Phase = { ...phase('failure', failure.at, failure.at), hasFailed: true };
  const failover = events.find(({ type, subject }) => type === 'group.failingOver' && subject === group);
  if (failover !== undefined) {
    const move = traceMove(world, failover, events.slice(events.indexOf(failover)));
    return { ...move, kind, phases: [failed, ...move.phases] };
  }
  const restartedAt = timeOf(events, (event) => event.subject === failure.subject && cameOnline(event));
  const phases = [
    failed,
    phase('restart', failure.at, restartedAt),
    ...traceUsers(world, group, restartedAt, events),
  ];
  return { kind, group, phases, startOrder: [] };
}

function traceMove(world: World, first: DomainEvent, events: Events): Recovery {
  const group = first.subject as GroupId;
  const isStopping = chartStatePath(world, groupChartId(group)) === 'movingOff';
  const arrival = events.find(({ type, subject }) => subject === group && type === 'group.bringingOnline');
  const movedAt = isStopping ? null : (arrival?.at ?? first.at);
  const leaving = [phase('stop', first.at, movedAt), phase('move', movedAt, movedAt)];
  // A group that is empty or offline starts nothing on its new owner.
  if (first.type === 'group.moving' && !isStopping && arrival === undefined)
    return { kind: 'move', group, phases: leaving, startOrder: [] };
  const { phases, startOrder } = traceStartup(world, group, movedAt, events);
  return { kind: 'move', group, phases: [...leaving, ...phases], startOrder };
}

const cameOnline = (event: DomainEvent): boolean =>
  event.type === 'resource.stateChanged' && event.data.to === 'online';

function traceStartup(world: World, group: GroupId | null, startedAt: Time, all: Events) {
  const events = startedAt === null ? [] : all.filter(({ at }) => at >= startedAt);
  const end = events.find(
    ({ type, subject }) => subject === group && (type === 'group.online' || type === 'group.offline'),
  );
  const members = rows(world, 'resource').filter((resource) => resource.group === group);
  const startOrder = events
    .filter((event) => cameOnline(event) && event.at <= (end?.at ?? world.now))
    .flatMap(({ subject }) => members.find(({ id }) => id === subject)?.id ?? []);
  const users = traceUsers(world, group, startedAt, events);
  // Users can connect as soon as the Information Store is online, which can be before the last resource.
  const endedAt = users[0]?.endedAt ?? end?.at ?? null;
  const reconnect = users.map(({ id, endedAt: at }) => phase(id, endedAt, at));
  return { phases: [phase('start', startedAt, endedAt), ...reconnect], startOrder };
}

/** Returns the reconnection phase, or nothing if the group has no users. */
function traceUsers(world: World, group: GroupId | null, since: Time, events: Events): readonly Phase[] {
  const service = listServices(world).find((row) => row.group === group);
  if (service === undefined) return group === null ? [phase('reconnect', null, null)] : [];
  const restoredAt = timeOf(
    events,
    ({ type, subject, at }) => type === 'users.restored' && subject === service.id && at >= (since ?? at),
  );
  const isAffected = (world.ledger.open[service.id]?.users ?? 0) > 0;
  return restoredAt === null && !isAffected ? [] : [phase('reconnect', since, restoredAt)];
}

function traceConvergence(missedAt: Time, events: Events): Recovery {
  const startedAt = events[0]?.at ?? null;
  const converged = events.find(({ type }) => type === 'nlb.converged');
  const convergedAt = converged?.at ?? null;
  const convergence = phase('convergence', startedAt, convergedAt);
  const hasNoHosts = converged?.type === 'nlb.converged' && converged.data.hosts === 0;
  const phases = [
    ...(missedAt === null ? [] : [phase('nlbHeartbeats', missedAt, startedAt)]),
    ...(hasNoHosts
      ? [{ ...convergence, hasFailed: true as const }]
      : [convergence, phase('redistribution', convergedAt, convergedAt)]),
  ];
  return { kind: 'convergence', group: null, phases, startOrder: [] };
}

/** Returns the phase that is in progress, or undefined if the recovery has finished. */
export function findCurrentPhase({ phases }: Recovery): Phase | undefined {
  return phases.find(({ startedAt, endedAt }) => startedAt !== null && endedAt === null);
}
