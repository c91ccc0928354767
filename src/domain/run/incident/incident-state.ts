import { ms } from '#kernel';
import { rejectIf } from '../../core/checks.ts';
import type { FaultId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Objective } from '../goal.ts';
import { listIntroducedWeaknesses } from '../handover/track-weaknesses.ts';
import { getLapse, isUndone } from '../standing-objectives.ts';
import { isFixConditionMet } from './fix-conditions.ts';
import type { CauseSetup, FixCondition, Incident, IncidentCause, RealTimeShift } from './incident.ts';

/** The delay before a fault's effects are certain to have appeared (W-6). */
export const FAULT_EFFECT_MS = 60_000;

/** Returns the initial state of a case. */
export function openIncident(causes: readonly CauseSetup[]): Incident {
  return {
    causes: causes.map((cause) => ({
      ...cause,
      occurredAt: cause.fault === undefined ? ms(0) : null,
      hit: null,
      fixedAt: null,
      lapse: null,
    })),
    evidence: [],
    updates: [],
    diagnosis: null,
    isRealTime: false,
  };
}

/** Updates the incident. Has no effect in a level that is not a case. */
export function updateIncident(tx: Tx, change: (incident: Incident) => Partial<Incident>): void {
  const { goal } = tx.world;
  if (goal.incident !== undefined)
    tx.setGoal({ ...goal, incident: { ...goal.incident, ...change(goal.incident) } });
}

/** Updates a real-time shift. Has no effect in any other run. */
export const checkIsCase = ({ goal }: World) => rejectIf(goal.incident === undefined, 'incident.notACase');

export const updateShift = (tx: Tx, fields: Partial<RealTimeShift>): void =>
  updateIncident(tx, ({ shift }) => (shift === undefined ? {} : { shift: { ...shift, ...fields } }));

/** Whether these are the objectives of an on-call shift. */
export const isShift = ({
  objectives,
}: {
  readonly objectives: readonly Pick<Objective, 'predicate'>[];
}): boolean => objectives.some(({ predicate }) => predicate.kind === 'shiftOver');

/** Records that a fault or colleague action has created its causes. */
export function markCausesOccurred(tx: Tx, fault: FaultId, hit: string | null): void {
  if (tx.world.goal.incident?.causes.some((cause) => cause.fault === fault) !== true) return;
  updateIncident(tx, ({ causes }) => ({
    causes: causes.map((cause) =>
      cause.fault === fault ? { ...cause, occurredAt: tx.world.now, hit } : cause,
    ),
  }));
  tx.schedule('goal', { type: 'CHECK_CAUSES' }, FAULT_EFFECT_MS);
}

const needsFix = ({ occurredAt, fixed, fixedAt, lapse }: IncidentCause): boolean =>
  occurredAt !== null && fixed.length > 0 && (fixedAt === null || isUndone({ lapse }));

/** Lists the causes that have occurred and have not been fixed, or whose fix the trainee has undone. */
export const listUnfixedCauses = ({ goal }: World): readonly IncidentCause[] =>
  goal.incident?.causes.filter(needsFix) ?? [];

/** Lists the IDs of the unfixed causes that need a repair. */
export const listUnfixedRequiredCauseIds = (world: World): readonly string[] =>
  listUnfixedCauses(world).flatMap(({ id, isRequired }) => (isRequired ? id : []));

/**
 * Whether the trainee's own damage hides the result of a fix. A fix that counts only when users have service again
 * cannot be confirmed while they may be down for another reason.
 */
export function isFixUnconfirmed(world: World, { fixed, fixedAt, hit }: IncidentCause): boolean {
  const isAboutService = ({ kind }: FixCondition) => kind === 'everyoneServed' || kind === 'noComplaints';
  const outages = Object.values(world.ledger.open);
  return (
    fixedAt === null &&
    fixed.every((condition) => isAboutService(condition) || isFixConditionMet(world, condition, hit)) &&
    (outages.some(({ kind }) => kind === 'ownAction') ||
      (outages.length > 0 && listIntroducedWeaknesses(world).length > 0))
  );
}

function settleCause(tx: Tx, cause: IncidentCause): IncidentCause {
  const { world } = tx;
  const { occurredAt, fixedAt, fixed, fault, hit, isRequired } = cause;
  if (occurredAt === null || fixed.length === 0) return cause;
  const holds = () => fixed.every((condition) => isFixConditionMet(world, condition, hit));
  if (fixedAt === null) {
    const hasTakenEffect = fault === undefined || world.now >= occurredAt + FAULT_EFFECT_MS;
    return hasTakenEffect && holds() ? { ...cause, fixedAt: world.now } : cause;
  }
  if (!isRequired) return cause;
  const lapse = getLapse(tx, holds(), cause.lapse);
  // Many fix conditions require a running server, so an outage does not show that a fix was undone.
  if (isUndone({ lapse }) && Object.keys(world.ledger.open).length > 0) return cause;
  return lapse === cause.lapse ? cause : { ...cause, lapse };
}

/** Records each cause whose fix conditions have become true, and each required fix that no longer holds. */
export function settleCauses(tx: Tx): void {
  const before = tx.world.goal.incident?.causes ?? [];
  const causes = before.map((cause) => settleCause(tx, cause));
  if (causes.some((cause, index) => cause !== before[index])) updateIncident(tx, () => ({ causes }));
}
