import { serializeCanonical } from '#kernel';
import { isNodeOperational } from '../cluster/connectivity.ts';
import { getServingNode } from '../cluster/groups/waiting-groups.ts';
import { quorumResource } from '../cluster/members.ts';
import type { Group } from '../cluster/world.ts';
import type { Cause, DomainEvent } from '../core/domain-event.ts';
import type { FaultKind } from '../core/faults.ts';
import type { ServiceId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import { getLossWeightedUserCount } from './downtime.ts';
import { faultSpecs } from './faults/fault-specs.ts';
import type { DowntimeEntry, IncidentImpact, OngoingOutage } from './ledger.ts';
import type { ScoredService } from './services/scored-service.ts';
import { findServiceGroup, listServices } from './services/services.ts';

const nodeFailures: readonly DomainEvent['type'][] = ['computer.died', 'computer.hung', 'service.stopped'];

const isSameCause = (a: Cause, b: Cause): boolean =>
  a === b || serializeCanonical(a) === serializeCanonical(b);

/** Lists the events that this transaction's cause has produced at this instant. */
const listLatestEvents = ({ world, cause }: Tx): readonly DomainEvent[] =>
  world.events.slice(
    world.events.findLastIndex((event) => event.at < world.now || event.cause !== cause) + 1,
  );

/** Whether this transaction failed one of the group's resources, or a node while the group has no host. */
const hasJustFailed = (tx: Tx, group: Group): boolean =>
  listLatestEvents(tx).some(({ type, data }) =>
    type === 'resource.failed'
      ? data.group === group.name
      : nodeFailures.includes(type) && !isNodeOperational(tx.world, getServingNode(group)),
  );

const latentFailures = new Set(Object.values(faultSpecs).flatMap(({ latentFailure }) => latentFailure ?? []));

const failureOf = ({ type, data }: DomainEvent): string => (type === 'resource.failed' ? data.reason : type);

/** Lists the faults that were injected during the run, have a latent effect, and have not been repaired. */
const listLatentFaults = (world: World): readonly { readonly cause: Cause; readonly failure: string }[] =>
  world.events.flatMap(({ type, data, at, cause }) => {
    if (type !== 'fault.struck' || at < 0) return [];
    const { latentFailure: failure, healed } = faultSpecs[data.faultKind as FaultKind];
    return failure === undefined || healed(world, data.hit) ? [] : [{ cause, failure }];
  });

/** Returns the latent fault that has just failed or delayed one of the server's resources, if there is one. */
export function findExposedFault(tx: Tx, service: ServiceId): Cause | undefined {
  const { world } = tx;
  // Every group waits while the quorum disk is being mounted (H-6).
  const awaited = world.charts.quorum?.value === 'mounting' ? quorumResource(world)?.group : undefined;
  const groups = [findServiceGroup(world, service)?.name, awaited && world.entities.group[awaited]?.name];
  const reasons = listLatestEvents(tx)
    .filter((event) => latentFailures.has(failureOf(event)))
    .filter(({ data }) => 'group' in data && groups.includes(String(data.group)))
    .map(failureOf);
  if (reasons.length === 0) return undefined;
  return listLatentFaults(tx.world).findLast(({ failure }) => reasons.includes(failure))?.cause;
}

/** Whether the cause is a latent fault that has not been repaired. */
export const isLatentFault = (world: World, cause: Cause): boolean =>
  cause.kind === 'fault' && listLatentFaults(world).some((fault) => isSameCause(fault.cause, cause));

/**
 * Whether the transaction is a further failure during an outage. It is if it affects more users, or if it is a
 * fault that would have caused an outage of its own.
 */
export function isFurtherFailure(tx: Tx, service: ServiceId, open: OngoingOutage, affected: number): boolean {
  const { cause } = tx;
  if (cause.kind === 'start' || open.moving === true) return false;
  if (affected > getLossWeightedUserCount(open)) return !isSameCause(cause, open.cause);
  const group = cause.kind === 'fault' ? findServiceGroup(tx.world, service) : undefined;
  return group !== undefined && hasJustFailed(tx, group) && !isSameCause(cause, open.cause);
}

/** Returns the last interval of this outage before its current cause took over, if there is one. */
export function findInterruptedInterval(
  world: World,
  service: ServiceId,
  open: OngoingOutage,
): DowntimeEntry | null {
  const intervals = world.ledger.entries.filter((entry) => entry.evs === service && entry.from >= open.began);
  const first = intervals.findIndex(({ cause }) => isSameCause(cause, open.cause));
  return (first < 0 ? intervals.at(-1) : intervals[first - 1]) ?? null;
}

/** Whether the cause is a fault that has been repaired. */
export function isRepairedFault({ events }: World, cause: Cause): boolean {
  return (
    cause.kind === 'fault' &&
    events.some(({ type, data }) => type === 'fault.healed' && data.fault === cause.fault)
  );
}

/** Returns the incident that affected a service when the trainee issued a command, if there was one. */
export const findIncidentAtCommand = (
  { ledger }: World,
  service: ServiceId,
  seq: number,
): IncidentImpact | undefined => ledger.incidentsAtCommands[`${service} ${seq}`];

const hasOpenCause = ({ goal }: World): boolean =>
  goal.incident?.causes.some(
    ({ isRequired, occurredAt, fixedAt }) => isRequired && occurredAt !== null && fixedAt === null,
  ) === true;

/** Returns the impact of an incident on a service. Complaints about an open cause are an incident without downtime. */
function findIncident(world: World, { id, complaints }: ScoredService): IncidentImpact | null {
  const open = world.ledger.open[id];
  if (open === undefined)
    return complaints !== undefined && hasOpenCause(world) ? { users: 0, cause: { kind: 'start' } } : null;
  const isOwn = open.kind === 'ownAction' && open.repeating === undefined;
  const users = isOwn ? (open.incidentUsers ?? 0) : getLossWeightedUserCount(open);
  return users === 0 ? null : { users, cause: open.repeating?.cause ?? open.cause };
}

/** Records whom incidents already affect, so that the command's effects are not blamed for those users. */
export function noteIncidentsAtCommand(tx: Tx): void {
  const { cause, world } = tx;
  if (!isTraineeCause(cause)) return;
  const found = listServices(world).flatMap((service) => {
    const incident = findIncident(world, service);
    return incident === null ? [] : [[`${service.id} ${cause.seq}`, incident] as const];
  });
  if (found.length === 0) return;
  const incidentsAtCommands = { ...world.ledger.incidentsAtCommands, ...Object.fromEntries(found) };
  tx.setLedger({ ...world.ledger, incidentsAtCommands });
}
