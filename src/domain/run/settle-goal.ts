import { addDelay } from '#kernel';
import type { FaultId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { failAtDeadline, isEnding, settleEnding } from './closing.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import { isHeldUpByColleague, settleDelegations } from './delegation/delegation-state.ts';
import { faultSpecs, findAffectedObjectName } from './faults/fault-specs.ts';
import { scheduleFlapRecovery } from './faults/flapping.ts';
import type { DelayedTrigger, PlannedFault } from './goal.ts';
import { FAULT_EFFECT_MS, isShift, markCausesOccurred, settleCauses } from './incident/incident-state.ts';
import { isObjectiveFulfilled, isObjectiveUnlocked } from './objectives/objective-status.ts';
import { evaluatePredicate } from './predicates.ts';
import { settleStandingObjectives } from './standing-objectives.ts';

const isDue = ({ world }: Tx, { when }: DelayedTrigger): boolean =>
  when === null || evaluatePredicate(world, when);

/** Schedules each planned fault whose trigger condition has become true, after a random delay. */
function scheduleTriggeredFaults(tx: Tx): void {
  for (const fault of rows(tx.world, 'fault')) {
    if (fault.state !== 'waiting' || !isDue(tx, fault)) continue;
    const delay = tx.draw(`fault:${fault.id}`, fault.delayMs);
    tx.patch('fault', fault.id, { state: 'scheduled', strikesAt: addDelay(tx.world.now, delay) });
    tx.scheduleInjection('faults', { type: 'STRIKE', fault: fault.id }, delay, {
      kind: 'fault',
      fault: fault.id,
    });
  }
}

/**
 * Schedules each colleague action whose trigger condition has become true. The trainee did not issue it, so
 * its effects are attributed to it as if it were a fault.
 */
function settleColleagues(tx: Tx): void {
  const { goal } = tx.world;
  if (goal.colleagues === undefined) return;
  const due = goal.colleagues.filter((action) => isDue(tx, action));
  if (due.length > 0)
    tx.setGoal({ ...goal, colleagues: goal.colleagues.filter((action) => !due.includes(action)) });
  for (const { id, command, delayMs } of due)
    tx.scheduleInjection('colleagues', { type: 'ACT', id, command }, tx.draw(id, delayMs), {
      kind: 'fault',
      fault: id,
    });
}

function settleHealed(tx: Tx): void {
  for (const fault of rows(tx.world, 'fault')) {
    if (
      fault.state !== 'active' ||
      fault.hit === null ||
      !faultSpecs[fault.faultKind].healed(tx.world, fault.hit)
    )
      continue;
    tx.patch('fault', fault.id, { state: 'healed' });
    // A fault that clears as it occurs was not repaired, unless a command did that while the clock was paused.
    if (fault.strikesAt !== tx.world.now || isTraineeCause(tx.cause))
      tx.emit('fault.healed', fault.id, { fault: fault.id, hit: fault.hit });
  }
}

/** Resolves a planned fault's target in the current world and injects the fault. */
export function triggerPlannedFault(tx: Tx, faultId: FaultId): void {
  if (isEnding(tx.world)) return;
  const fault: PlannedFault = tx.get('fault', faultId);
  const spec = faultSpecs[fault.faultKind];
  const found = findAffectedObjectName(tx.world, fault.faultKind, fault.target);
  const isPrevented = found !== null && fault.isAnnounced && spec.warning?.isHeeded(tx.world, found);
  const hit = isPrevented ? null : found;
  tx.patch('fault', faultId, { state: hit === null ? 'healed' : 'active', hit });
  if (hit === null) return;
  tx.emit('fault.struck', faultId, { fault: faultId, faultKind: fault.faultKind, hit }, 'debug');
  spec.inject(tx, hit, fault.target);
  tx.schedule('faults', { type: 'FELT', fault: faultId }, FAULT_EFFECT_MS);
  markCausesOccurred(tx, faultId, hit);
  scheduleFlapRecovery(tx, fault);
}

/** Records that enough time has passed for all effects of the fault to appear. */
export function markFaultTakenEffect(tx: Tx, fault: FaultId): void {
  tx.patch('fault', fault, { felt: true });
}

/**
 * Fails a run that is still incomplete at its deadline. A `shiftOver` objective can be met only now, so it is
 * evaluated first.
 */
export function handleDeadline(tx: Tx): void {
  endShift(tx);
  failAtDeadline(tx);
}

/** A replay that must outlast the deadline schedules this in its place. */
export function endShift(tx: Tx): void {
  if (isShift(tx.world.goal)) settleObjectives(tx);
}

function settleObjectives(tx: Tx): void {
  const { goal } = tx.world;
  for (const objective of goal.objectives) {
    const isOpen = objective.metAt === null && isObjectiveUnlocked(tx.world, objective);
    if (!isOpen || isHeldUpByColleague(tx.world, objective.id) || !isObjectiveFulfilled(tx.world, objective))
      continue;
    const objectives = tx.world.goal.objectives.map((row) =>
      row.id === objective.id ? { ...row, metAt: tx.world.now } : row,
    );
    tx.setGoal({ ...tx.world.goal, objectives });
    tx.emit('objective.met', objective.id, { objective: objective.id });
  }
  settleEnding(tx);
}

/** Updates planned faults, colleague actions, causes and objectives after a change. */
export function settleGoal(tx: Tx): void {
  if (tx.world.goal.outcome !== 'running') return;
  settleHealed(tx);
  settleCauses(tx);
  scheduleTriggeredFaults(tx);
  settleColleagues(tx);
  settleDelegations(tx);
  settleStandingObjectives(tx);
  settleObjectives(tx);
}
