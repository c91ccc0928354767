import type { QueuedEvent } from '#kernel';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { faultSpecs, hitOf } from '../faults/fault-specs.ts';
import { isBroken, mend } from '../faults/flapping.ts';
import type { FaultKind, FaultTarget } from '../goal.ts';
import { faultFields } from './inject-fault.ts';

/** The suspected fault and its location, as reported to the technician. */
export interface CallTechnician {
  readonly type: 'callTechnician';
  readonly fault: FaultKind;
  readonly target: FaultTarget;
}

/** A queued event that marks the end of a technician's visit. */
interface Visit extends QueuedEvent {
  readonly type: 'VISIT';
  readonly faultKind: FaultKind;
  readonly hit: string;
}

/** Whether a technician's visit is in progress. */
export const technicianIsBusy = (world: World): boolean =>
  world.queue.some(({ to, event }) => to === 'faults' && event.type === 'VISIT');

/**
 * Calls a technician for a fault that the trainee cannot repair, such as failed hardware, an external
 * computer or Active Directory. The technician handles one call at a time and checks only the reported fault,
 * so the trainee must still diagnose the problem.
 */
export const callTechnician: CommandSpec<CallTechnician> = {
  type: 'callTechnician',
  schema: () => faultFields,
  place: 'Pager ▸ Call a technician',
  query: (world, { fault, target }) =>
    judge([
      () => refuseIf(faultSpecs[fault].visitMs === undefined, 'fault.mendedByHand', { fault }),
      () => refuseIf(hitOf(world, fault, target) === null, 'fault.noTarget', { fault }),
      () => refuseIf(technicianIsBusy(world), 'technician.busy'),
    ]),
  execute(tx, { fault, target }) {
    const hit = must(hitOf(tx.world, fault, target) ?? undefined);
    const visit: Visit = { type: 'VISIT', faultKind: fault, hit };
    const visitMs = faultSpecs[fault].visitMs ?? 0;
    tx.emit('technician.called', hit, { faultKind: fault, hit, minutes: visitMs / 60_000 });
    tx.schedule('faults', visit, visitMs);
    // The repair phase starts with the call, so the ledger must be updated now.
    tx.touched = true;
  },
};

/** Ends a technician's visit and repairs the reported fault if it exists. */
export function endVisit(tx: Tx, event: QueuedEvent): void {
  const { faultKind, hit } = event as Visit;
  const isFound = isBroken(tx.world, faultKind, hit);
  tx.emit(isFound ? 'technician.mended' : 'technician.foundNothing', hit, { faultKind, hit });
  if (isFound) mend(tx, faultKind, hit);
}
