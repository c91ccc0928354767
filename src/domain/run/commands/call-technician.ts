import type { QueuedEvent } from '#kernel';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { FaultKind, FaultTarget } from '../../core/faults.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findDelivery, type TimeSpan } from '../../repair/pending-repairs.ts';
import { faultKinds, faultSpecs, findAffectedObjectName } from '../faults/fault-specs.ts';
import { faultTargetNeedsRepair, repairFault } from '../faults/flapping.ts';
import { isSelfServiceRepair } from '../faults/technician-calls.ts';
import { faultOnTargetSchema } from './inject-fault.ts';

/** The command to call a technician for a suspected fault at `target`. */
export interface CallTechnician {
  readonly type: 'callTechnician';
  readonly fault: FaultKind;
  readonly target: FaultTarget;
}

/** A queued event that marks the end of a technician's visit. */
interface VisitEvent extends QueuedEvent {
  readonly type: 'VISIT';
  readonly faultKind: FaultKind;
  readonly hit: string;
}

/** Returns how long the technician needs for a report of this fault. */
export const getVisitMs = (world: World, fault: FaultKind): number =>
  world.timing.technicianMs ?? faultSpecs[fault].visitMs ?? 0;

const findVisitEntry = ({ queue }: World) =>
  queue.find(({ to, event }) => to === 'faults' && event.type === 'VISIT');

/** Returns the technician's visit that is in progress. */
export function findTechnicianVisit(world: World): TimeSpan | undefined {
  const entry = findVisitEntry(world);
  if (entry === undefined) return undefined;
  const visitMs = getVisitMs(world, (entry.event as VisitEvent).faultKind);
  return { startedAt: entry.at - visitMs, endsAt: entry.at };
}

/** Whether a technician's visit or delivery is in progress. */
export const isTechnicianBusy = (world: World): boolean =>
  (findTechnicianVisit(world) ?? findDelivery(world)) !== undefined;

/**
 * Calls a technician for a fault that the trainee cannot repair, such as failed hardware, an external
 * computer or Active Directory. The technician handles one call at a time and checks only the reported fault,
 * so the trainee must still diagnose the problem.
 */
export const callTechnician: CommandSpec<CallTechnician> = {
  type: 'callTechnician',
  schema: () => faultOnTargetSchema,
  query: (world, { fault, target }) =>
    runChecks([
      () => rejectIf(faultSpecs[fault].visitMs === undefined, 'fault.mendedByHand', { fault }),
      () => rejectIf(findAffectedObjectName(world, fault, target) === null, 'fault.noTarget', { fault }),
      () =>
        rejectIf(
          isSelfServiceRepair(world, fault, findAffectedObjectName(world, fault, target) ?? ''),
          'technician.ownPart',
        ),
      () => rejectIf(isTechnicianBusy(world), 'technician.busy'),
    ]),
  execute(tx, { fault, target }) {
    const hit = assertDefined(findAffectedObjectName(tx.world, fault, target) ?? undefined);
    const visit: VisitEvent = { type: 'VISIT', faultKind: fault, hit };
    const visitMs = getVisitMs(tx.world, fault);
    tx.emit('technician.called', hit, { faultKind: fault, hit, minutes: visitMs / 60_000 });
    tx.schedule('faults', visit, visitMs);
    // The repair phase starts with the call, so the ledger must be updated now.
    tx.touched = true;
  },
};

/** Lists the faults that a technician would find when called for `faultKind` on the object `hit`. */
export const listFaultsBehindReport = (world: World, faultKind: FaultKind, hit: string) =>
  faultKinds.flatMap((kind) => {
    const target = kind === faultKind ? hit : faultSpecs[kind].findByReport?.(world, faultKind, hit);
    return target !== undefined && faultTargetNeedsRepair(world, kind, target) ? [{ kind, target }] : [];
  });

/** Lists the faults that the visit in progress will repair. */
export function listFaultsBeingVisited(world: World) {
  const visit = findVisitEntry(world)?.event as VisitEvent | undefined;
  return visit === undefined ? [] : listFaultsBehindReport(world, visit.faultKind, visit.hit);
}

/** Ends a technician's visit and repairs the reported fault, and any fault with the same symptom. */
export function finishTechnicianVisit(tx: Tx, event: QueuedEvent): void {
  const { faultKind, hit } = event as VisitEvent;
  const found = listFaultsBehindReport(tx.world, faultKind, hit);
  endTechnicianVisit(tx, event, found.length > 0);
  for (const { kind, target } of found) repairFault(tx, kind, target);
}

export function endTechnicianVisit(tx: Tx, event: QueuedEvent, isFound = false): void {
  const { faultKind, hit } = event as VisitEvent;
  tx.emit(isFound ? 'technician.mended' : 'technician.foundNothing', hit, { faultKind, hit });
  // The repair phase ends with the visit, even if it found nothing.
  tx.touched = true;
}
