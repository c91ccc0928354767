import type { FaultId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { faultSpecs, findAffectedObjectName } from './fault-specs.ts';

/** Schedules the early symptom of each planned fault whose time is known. */
export function scheduleFaultWarnings(tx: Tx): void {
  for (const { id, faultKind, state, strikesAt } of rows(tx.world, 'fault')) {
    const { warning } = faultSpecs[faultKind];
    if (warning === undefined || state !== 'scheduled' || strikesAt === null) continue;
    const delayMs = Math.max(0, strikesAt - warning.leadMs - tx.world.now);
    tx.scheduleInjection('faults', { type: 'WARN', fault: id }, delayMs, { kind: 'fault', fault: id });
  }
}

export function announceFault(tx: Tx, id: FaultId): void {
  const { faultKind, target, state } = tx.get('fault', id);
  const hit = findAffectedObjectName(tx.world, faultKind, target);
  if (hit === null || state !== 'scheduled') return;
  tx.patch('fault', id, { isAnnounced: true });
  faultSpecs[faultKind].warning?.begin(tx, hit, target);
}
