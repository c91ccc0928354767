import { isNodeOperational } from '../cluster/connectivity.ts';
import type { Cause } from '../core/domain-event.ts';
import type { EvsId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { getLossWeightedUserCount } from '../exchange/availability.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import { findFaultSpec } from './faults/fault-specs.ts';
import type { DowntimeKind, OngoingOutage } from './ledger.ts';
import {
  findEvsGroup,
  findExposedFault,
  findIncidentAtCommand,
  findInterruptedInterval,
  isFurtherFailure,
  isLatentFault,
  isRepairedFault,
} from './outage-cause.ts';
import { isClusterRecovering, isRepairRunning, isUndetected, isWaitingForCaches } from './recovery-phase.ts';

/** The cause and category of an interval of downtime. */
export type Attribution = Pick<OngoingOutage, 'cause' | 'kind' | 'incidentUsers' | 'repeating'>;

/** A fault's kind never changes, and searching the events after each step of a long outage is slow. */
const survivalByCause = new WeakMap<Cause, boolean>();

/** Whether the cause of the outage moves with the EVS, as an HTTP setting does, so that no failover helps (J-36). */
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
function getIncidentKind(world: World, evs: EvsId, cause: Cause): DowntimeKind {
  const recovery = isClusterRecovering(world, evs) ? 'failover' : isUndetected(world) ? 'detection' : null;
  if (recovery !== null && !survivesFailover(world, cause)) return recovery;
  if (isWaitingForCaches(world, evs)) return 'failover';
  return isRepairRunning(world, evs) ? 'repair' : 'diagnosis';
}

function attributeTo(world: World, evs: EvsId, cause: Cause, incidentUsers?: number): Attribution {
  if (!isTraineeCause(cause)) return { cause, kind: getIncidentKind(world, evs, cause) };
  return { cause, kind: 'ownAction', ...(incidentUsers === undefined ? {} : { incidentUsers }) };
}

/** Attributes an outage that this transaction has begun or widened to `affected` weighted users. */
export function attributeFailure(tx: Tx, evs: EvsId, affected: number): Attribution {
  const { world, cause } = tx;
  const exposed = findExposedFault(tx, evs);
  if (exposed !== undefined) return attributeTo(world, evs, exposed);
  const incident = isTraineeCause(cause) ? findIncidentAtCommand(world, evs, cause.seq) : undefined;
  // A failed attempt to restore service interrupts no one whom the incident had spared.
  const isFailedAttempt = incident !== undefined && affected <= incident.users;
  return attributeTo(world, evs, isFailedAttempt ? incident.cause : cause, incident?.users);
}

/** Returns the earlier interval whose cause applies again now that a further failure has passed, if any. */
function findResumedInterval(
  world: World,
  evs: EvsId,
  open: OngoingOutage,
  affected: number,
  kind: DowntimeKind,
) {
  const hasShrunk = affected < getLossWeightedUserCount(open);
  const hasRecovered = open.kind === 'failover' && kind !== 'failover';
  const earlier = hasShrunk || hasRecovered ? findInterruptedInterval(world, evs, open) : null;
  if (earlier === null || affected > getLossWeightedUserCount(earlier) || isLatentFault(world, open.cause))
    return null;
  const owner = findEvsGroup(world, evs)?.owner;
  const isHosted = owner !== undefined && isNodeOperational(world, owner);
  const neededRepair = earlier.kind !== 'detection' && earlier.kind !== 'failover';
  return (hasShrunk || (isHosted && neededRepair)) && !isRepairedFault(world, earlier.cause) ? earlier : null;
}

/**
 * Attributes an ongoing outage from now on. A further failure takes it over. When that failure's effect has
 * passed, the remaining downtime is attributed to the cause that it interrupted.
 */
export function attributeOngoingOutage(
  tx: Tx,
  evs: EvsId,
  open: OngoingOutage,
  affected: number,
): Attribution {
  const { world } = tx;
  const { cause, kind, repeating } = open;
  if (repeating !== undefined)
    return world.now < repeating.until
      ? { cause, kind, repeating }
      : attributeTo(world, evs, repeating.cause);
  if (findExposedFault(tx, evs) !== undefined || isFurtherFailure(tx, evs, open, affected))
    return attributeFailure(tx, evs, affected);
  const current = attributeTo(world, evs, cause, open.incidentUsers);
  const resumed = findResumedInterval(world, evs, open, affected, current.kind);
  return resumed === null ? current : attributeTo(world, evs, resumed.cause, resumed.incidentUsers);
}
