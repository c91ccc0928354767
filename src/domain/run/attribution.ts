import { isNodeOperational } from '../cluster/connectivity.ts';
import { getServingNode } from '../cluster/groups/waiting-groups.ts';
import type { Cause } from '../core/domain-event.ts';
import type { ServiceId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import { getLossWeightedUserCount } from './downtime.ts';
import { findFaultSpec } from './faults/fault-specs.ts';
import type { DowntimeKind, OngoingOutage } from './ledger.ts';
import {
  findExposedFault,
  findIncidentAtCommand,
  findInterruptedInterval,
  isFurtherFailure,
  isLatentFault,
  isRepairedFault,
} from './outage-cause.ts';
import { isClusterRecovering, isRepairRunning, isUndetected, isWaitingForCaches } from './recovery-phase.ts';
import { findServiceGroup } from './services/services.ts';

/** The cause and category of an interval of downtime. */
export type Attribution = Pick<OngoingOutage, 'cause' | 'kind' | 'incidentUsers' | 'repeating'>;

/** A fault's kind never changes, and searching the events after each step of a long outage is slow. */
const survivalByCause = new WeakMap<Cause, boolean>();

/** Whether the cause of the outage moves with the service, as an HTTP setting does, so that no failover helps (J-36). */
function survivesFailover({ events }: World, cause: Cause): boolean {
  if (cause.kind !== 'fault') return false;
  const known = survivalByCause.get(cause);
  if (known !== undefined) return known;
  // The event is recent, and a long run has tens of thousands of earlier ones.
  const struck = events.findLast(({ type, data }) => type === 'fault.struck' && data.fault === cause.fault);
  if (struck?.type !== 'fault.struck') return false;
  const survives = findFaultSpec(struck.data.faultKind)?.survivesFailover === true;
  survivalByCause.set(cause, survives);
  return survives;
}

/** Returns the category of an incident's downtime. It follows from the state of the system alone. */
function getIncidentKind(world: World, service: ServiceId, cause: Cause): DowntimeKind {
  const recovery = isClusterRecovering(world, service)
    ? 'failover'
    : isUndetected(world)
      ? 'detection'
      : null;
  if (recovery !== null && !survivesFailover(world, cause)) return recovery;
  if (isWaitingForCaches(world, service)) return 'failover';
  return isRepairRunning(world, service) ? 'repair' : 'diagnosis';
}

function attributeTo(world: World, service: ServiceId, cause: Cause, incidentUsers?: number): Attribution {
  if (!isTraineeCause(cause)) return { cause, kind: getIncidentKind(world, service, cause) };
  return { cause, kind: 'ownAction', ...(incidentUsers === undefined ? {} : { incidentUsers }) };
}

/** Attributes an outage that this transaction has begun or widened to `affected` weighted users. */
export function attributeFailure(tx: Tx, service: ServiceId, affected: number): Attribution {
  const { world, cause } = tx;
  const exposed = findExposedFault(tx, service);
  if (exposed !== undefined) return attributeTo(world, service, exposed);
  const incident = isTraineeCause(cause) ? findIncidentAtCommand(world, service, cause.seq) : undefined;
  // A failed attempt to restore service interrupts no one whom the incident had spared.
  const isFailedAttempt = incident !== undefined && affected <= incident.users;
  return attributeTo(world, service, isFailedAttempt ? incident.cause : cause, incident?.users);
}

/** Returns the earlier interval whose cause applies again now that a further failure has passed, if any. */
function findResumedInterval(
  world: World,
  service: ServiceId,
  open: OngoingOutage,
  affected: number,
  kind: DowntimeKind,
) {
  const hasShrunk = affected < getLossWeightedUserCount(open);
  const hasRecovered = open.kind === 'failover' && kind !== 'failover';
  const earlier = hasShrunk || hasRecovered ? findInterruptedInterval(world, service, open) : null;
  if (earlier === null || affected > getLossWeightedUserCount(earlier) || isLatentFault(world, open.cause))
    return null;
  const group = findServiceGroup(world, service);
  const isHosted = group !== undefined && isNodeOperational(world, getServingNode(group));
  const neededRepair = earlier.kind !== 'detection' && earlier.kind !== 'failover';
  return (hasShrunk || (isHosted && neededRepair)) && !isRepairedFault(world, earlier.cause) ? earlier : null;
}

/**
 * Attributes an ongoing outage from now on. A further failure takes it over. When that failure's effect has
 * passed, the remaining downtime is attributed to the cause that it interrupted.
 */
export function attributeOngoingOutage(
  tx: Tx,
  service: ServiceId,
  open: OngoingOutage,
  affected: number,
): Attribution {
  const { world } = tx;
  const { cause, kind, repeating } = open;
  if (repeating !== undefined)
    return world.now < repeating.until
      ? { cause, kind, repeating }
      : attributeTo(world, service, repeating.cause);
  if (findExposedFault(tx, service) !== undefined || isFurtherFailure(tx, service, open, affected))
    return attributeFailure(tx, service, affected);
  const current = attributeTo(world, service, cause, open.incidentUsers);
  const resumed = findResumedInterval(world, service, open, affected, current.kind);
  return resumed === null ? current : attributeTo(world, service, resumed.cause, resumed.incidentUsers);
}
