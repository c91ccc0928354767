import { ms } from '#kernel';
import type { FaultId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isFixConditionMet } from './fix-conditions.ts';
import type { CauseSetup, Incident, IncidentCause } from './incident.ts';

/** How long a case stays open after its objectives are met, unless the trainee closes it. */
export const WRAP_UP_MS = 3_600_000;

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
    })),
    wrapUpFrom: null,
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

/** Whether the objectives of a case are met and the trainee has not yet closed the incident. */
export const isWrappingUp = ({ goal }: World): boolean =>
  goal.outcome === 'running' && goal.incident?.wrapUpFrom != null;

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

const needsFix = ({ occurredAt, fixed, fixedAt }: IncidentCause): boolean =>
  occurredAt !== null && fixed.length > 0 && fixedAt === null;

/** Lists the causes that have occurred and have not been fixed. */
export const listUnfixedCauses = ({ goal }: World): readonly IncidentCause[] =>
  goal.incident?.causes.filter(needsFix) ?? [];

/** Lists the IDs of the unfixed causes that rule out gold. */
export const listUnfixedRequiredCauseIds = (world: World): readonly string[] =>
  listUnfixedCauses(world).flatMap(({ id, isRequired }) => (isRequired ? id : []));

/** Records each cause whose fix conditions have become true. */
export function settleCauses(tx: Tx): void {
  const { world } = tx;
  const fixed = listUnfixedCauses(world).filter(
    (cause) =>
      (cause.fault === undefined || world.now >= (cause.occurredAt ?? 0) + FAULT_EFFECT_MS) &&
      cause.fixed.every((condition) => isFixConditionMet(world, condition, cause.hit)),
  );
  if (fixed.length === 0) return;
  updateIncident(tx, ({ causes }) => ({
    causes: causes.map((cause) => (fixed.includes(cause) ? { ...cause, fixedAt: world.now } : cause)),
  }));
}
