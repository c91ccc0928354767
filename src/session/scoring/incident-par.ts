import {
  type DomainEvent,
  hasWeakness,
  isTraineeCause,
  listDowntimeRows,
  PROPOSAL_FAULT,
  type WeaknessId,
  type World,
} from '#domain';
import { eventsSinceRunStart, faultIdStartedBy } from '#domain/selectors';
import type { ExistingWeakness } from '../counterfactual/counterfactual-types.ts';
import { findWeaknessesBeforeOutages } from '../counterfactual/existing-weaknesses.ts';
import { replayWithFixes } from '../counterfactual/replay-with-fixes.ts';
import { getWorldAtLogStart } from '../initial-world.ts';
import type { Session } from '../session-types.ts';
import { DIAGNOSIS_MS, sumOf } from './allowances.ts';
import { findRepeatedFailovers, getFaultCircumstances, sumAutomaticLossByFault } from './fault-losses.ts';
import { hasInstructorIncident, sumInstructorPar, sumRepairOutages } from './injected-par.ts';
import { listOpenRootCauseIds, type ReferenceRun } from './reference-run.ts';

/** Fixing one of these would put the groups on different nodes and change what a fault affects. */
const placementWeaknesses: readonly WeaknessId[] = ['failbackAtOnce', 'noAntiAffinity'];

/** Whether a colleague acted while a root cause was still open, which the reference solution fixes in time. */
function isResultOfDelay(world: World, { type, data, at }: DomainEvent, reference: ReferenceRun): boolean {
  const isAvoidable = type === 'colleague.acted' && !reference.circumstances.has(data.fault);
  return isAvoidable && listOpenRootCauseIds(world, at).length > 0;
}

/** Lists the level's faults and colleague actions that occurred in other circumstances than in the reference. */
function listChangedFaults(world: World, reference: ReferenceRun, until: number): readonly string[] {
  const circumstances = getFaultCircumstances(world);
  const repeated = findRepeatedFailovers(world);
  const faults = eventsSinceRunStart(world.events).flatMap((event) =>
    event.at < until && !isResultOfDelay(world, event, reference) ? (faultIdStartedBy(event) ?? []) : [],
  );
  return [...new Set(faults)].filter(
    (fault) =>
      fault.startsWith('fault:') &&
      fault !== PROPOSAL_FAULT &&
      !repeated.has(fault) &&
      circumstances.get(fault) !== reference.circumstances.get(fault),
  );
}

/** Whether the trainee introduced a weakness, as opposed to finding it or receiving it from a fault. */
function isOwnWeakness(session: Session, weakness: ExistingWeakness): boolean {
  const start = getWorldAtLogStart(session);
  if (weakness.since === start.now && hasWeakness(start, weakness)) return false;
  return session.frame().world.events.some(({ at, cause }) => at === weakness.since && isTraineeCause(cause));
}

/**
 * Returns the amount by which par grows because of an instructor's faults, or because a fault found the groups
 * elsewhere than in the reference solution. The level's faults are measured with any weaknesses fixed, and only
 * before `damagedAt`, so that neither an omission nor damage raises par. An instructor can strike before anyone
 * could have fixed a weakness, so only the weaknesses that the trainee introduced count against them then.
 */
export function getParAdjustment(session: Session, reference: ReferenceRun, damagedAt: number): number {
  const { world } = session.frame();
  const changed = listChangedFaults(world, reference, damagedAt);
  const hasInstructor = hasInstructorIncident(world);
  if (changed.length === 0 && !hasInstructor) return 0;
  const weaknesses = findWeaknessesBeforeOutages(session, { causeKind: 'fault' }).filter(
    ({ weakness }) => !placementWeaknesses.includes(weakness),
  );
  const replay = (toFix: readonly ExistingWeakness[]) =>
    toFix.length === 0 ? world : replayWithFixes(session, toFix);
  const fixed = replay(weaknesses);
  const automatic = sumAutomaticLossByFault(listDowntimeRows(fixed));
  const changes = changed.map(
    (fault) => (automatic.get(fault) ?? 0) - (reference.automaticLoss.get(fault) ?? 0),
  );
  const levelPar = Math.max(0, sumOf(changes));
  if (!hasInstructor) return levelPar;
  const allowanceMs = Math.max(DIAGNOSIS_MS, session.level.setup.diagnosisMs ?? 0);
  const blameless = replay(weaknesses.filter((one) => isOwnWeakness(session, one)));
  const instructorPar = Math.max(
    sumInstructorPar(fixed, allowanceMs),
    sumInstructorPar(blameless, allowanceMs),
  );
  return levelPar + instructorPar + sumRepairOutages(world);
}
