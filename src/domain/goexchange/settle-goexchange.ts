import type { QueuedEvent } from '#kernel';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { maintenanceJobNamed } from './agents.ts';
import { giveNotice, resumePlans, startPlanned } from './plans.ts';
import { endMaintenance, finishPhase, settleRun } from './runs.ts';

/**
 * Updates every agent's run and schedules after a change. Returns early if GOexchange was never installed.
 */
export function settleGoExchange(tx: Tx): void {
  if (tx.world.issuedLicences === undefined) return;
  for (const node of rows(tx.world, 'node')) {
    settleRun(tx, node);
    resumePlans(tx, node);
  }
}

/**
 * Handles a timer event for a run or schedule. Ignores a schedule that no longer exists, for example after a
 * system disk failure.
 */
export function onGoExchange(tx: Tx, event: QueuedEvent): void {
  const node = tx.find('node', event.node as NodeId);
  if (node === undefined) return;
  if (event.type === 'PHASE') finishPhase(tx, node);
  else if (event.type === 'LIMIT') endMaintenance(tx, node.id, 'timeLimit');
  else {
    const job = maintenanceJobNamed(node, String(event.job));
    if (job === undefined || job.plan?.nextAt !== event.startsAt) return;
    (event.type === 'NOTICE' ? giveNotice : startPlanned)(tx, node, job);
  }
}
