import { findAffectedObjectName, listDowntimeRows } from '#domain';
import { eventsSinceRunStart, listFaultsBehindReport } from '#domain/selectors';
import { listOwnActions } from '../counterfactual/suspect-actions.ts';
import { getReferenceRun } from '../scoring/reference-run.ts';
import type { Session } from '../session-types.ts';
import { createFinding } from './create-finding.ts';
import type { Finding } from './finding-types.ts';
import { getWorldAt } from './list-fixes.ts';

/**
 * Finds the call that kept the technician from the repair with which the reference solution begins. It counts
 * only if that repair was already needed, and users were down between the end of the visit and the repair.
 */
export function findWrongRepairOrder(session: Session): Finding | null {
  const [step] = getReferenceRun(session)?.commands ?? [];
  const call = listOwnActions(session).find(({ command }) => command.type === 'callTechnician');
  if (step?.type !== 'callTechnician' || call === undefined) return null;
  const { world } = session.frame();
  const hit = findAffectedObjectName(world, step.fault, step.target) ?? '';
  const isNeededAt = (at: number) =>
    listFaultsBehindReport(getWorldAt(session, at), step.fault, hit).length > 0;
  const [visitEnd, ...later] = eventsSinceRunStart(world.events).flatMap(({ type, at }) =>
    type === 'technician.mended' || type === 'technician.foundNothing' ? at : [],
  );
  if (visitEnd === undefined || !isNeededAt(call.at) || !isNeededAt(visitEnd)) return null;
  const repairedAt = later.find((at) => !isNeededAt(at)) ?? world.now;
  const wereUsersWaiting = listDowntimeRows(world).some(
    ({ kind, fromMs, toMs }) => kind !== 'ownAction' && fromMs < repairedAt && toMs > visitEnd,
  );
  return wereUsersWaiting ? createFinding({ kind: 'repairOrder', step }, call) : null;
}
