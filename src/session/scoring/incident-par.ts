import {
  type DomainEvent,
  type EvsDowntimeRow,
  isTraineeCause,
  listDowntimeRows,
  type WeaknessId,
  type World,
} from '#domain';
import { eventsSinceRunStart, faultIdStartedBy } from '#domain/selectors';
import { findWeaknessesBeforeOutages } from '../counterfactual/existing-weaknesses.ts';
import { replayWithFixes } from '../counterfactual/replay-with-fixes.ts';
import type { Session } from '../session-types.ts';
import { DIAGNOSIS_MS, sumOf } from './allowances.ts';
import { findRepeatedFailovers, getFaultCircumstances, sumAutomaticLossByFault } from './fault-losses.ts';
import { listOpenRootCauseIds, type ReferenceRun } from './reference-run.ts';

/** Fixing one of these would put the groups on different nodes and change what a fault affects. */
const placementWeaknesses: readonly WeaknessId[] = ['failbackAtOnce', 'noAntiAffinity'];

/** Lists the downtime that an instructor caused, by a command or by a fault that they injected during the run. */
function listInstructorRows({ events }: World, rows: readonly EvsDowntimeRow[]): readonly EvsDowntimeRow[] {
  const injected = eventsSinceRunStart(events).flatMap(({ type, data }) =>
    type === 'fault.struck' && !data.fault.startsWith('fault:') ? data.fault : [],
  );
  return rows.filter(({ cause }) =>
    cause.kind === 'fault'
      ? injected.includes(cause.fault)
      : cause.kind === 'command' && !isTraineeCause(cause),
  );
}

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
      !repeated.has(fault) &&
      circumstances.get(fault) !== reference.circumstances.get(fault),
  );
}

/** Covers what an instructor caused: recovery and repairs in full, and waiting up to the diagnosis allowance. */
function sumInstructorPar(rows: readonly EvsDowntimeRow[], diagnosisMs: number): number {
  const waited = new Map<string, number>();
  const covered = rows.map(({ evs, cause, kind, userMs, fromMs, toMs }) => {
    if (kind !== 'diagnosis') return userMs;
    const key = `${evs} ${JSON.stringify(cause)}`;
    const leftMs = Math.max(0, diagnosisMs - (waited.get(key) ?? 0));
    waited.set(key, (waited.get(key) ?? 0) + toMs - fromMs);
    return (userMs / (toMs - fromMs)) * Math.min(leftMs, toMs - fromMs);
  });
  return sumOf(covered);
}

/**
 * Returns the amount by which par grows because of an instructor's faults, or because a fault found the groups
 * elsewhere than in the reference solution. It is measured with any weaknesses fixed, and only for the faults
 * before `damagedAt`, so that neither an omission nor damage raises par.
 */
export function getParAdjustment(session: Session, reference: ReferenceRun, damagedAt: number): number {
  const { world } = session.frame();
  const changed = listChangedFaults(world, reference, damagedAt);
  if (changed.length === 0 && listInstructorRows(world, listDowntimeRows(world)).length === 0) return 0;
  const weaknesses = findWeaknessesBeforeOutages(session, 'fault').filter(
    ({ weakness }) => !placementWeaknesses.includes(weakness),
  );
  const fixed = weaknesses.length === 0 ? world : replayWithFixes(session, weaknesses);
  const rows = listDowntimeRows(fixed);
  const automatic = sumAutomaticLossByFault(rows);
  const changes = changed.map(
    (fault) => (automatic.get(fault) ?? 0) - (reference.automaticLoss.get(fault) ?? 0),
  );
  const diagnosisMs = session.level.setup.diagnosisMs ?? DIAGNOSIS_MS;
  return Math.max(0, sumOf(changes)) + sumInstructorPar(listInstructorRows(fixed, rows), diagnosisMs);
}
