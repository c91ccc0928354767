import type { World } from '../../core/world.ts';
import { listDeliveries } from '../../repair/pending-repairs.ts';
import { findPart } from '../../repair/slots.ts';
import { listFaultsBeingVisited } from '../commands/call-technician.ts';
import type { MissingPart } from '../objectives/missing-part.ts';
import { listFaultCauseKinds } from './fault-causes.ts';
import { listFixGaps } from './fix-conditions.ts';
import type { IncidentCause } from './incident.ts';
import { listUnfixedCauses } from './incident-state.ts';

/** Whether a part's replacement is on order, or has been inserted and needs only time. */
function isPartComing(world: World, { code, params }: MissingPart): boolean {
  const kind = findPart(world, String(params.part))?.kind;
  return code === 'partStarting' || listDeliveries(world).some(({ spare }) => spare.kind === kind);
}

/** Whether the technician is repairing the cause's fault. A cause from before the run is recognized by its kind. */
function isBeingVisited(world: World, cause: IncidentCause): boolean {
  const fault = cause.fault && world.entities.fault[cause.fault];
  return listFaultsBeingVisited(world).some(({ kind, target }) =>
    fault === undefined
      ? listFaultCauseKinds(kind, target).includes(cause.kind)
      : kind === fault.faultKind && target === fault.hit,
  );
}

/** Whether an unfixed cause needs only time, because the technician or its parts are on the way. */
export function isRepairOrdered(world: World, cause: IncidentCause): boolean {
  const gaps = listFixGaps(world, cause);
  return isBeingVisited(world, cause) || (gaps.length > 0 && gaps.every((gap) => isPartComing(world, gap)));
}

/** Lists the causes that would rule out gold if the run closed now: they need a repair, and none is ordered. */
export const listNeglectedCauses = (world: World): readonly IncidentCause[] =>
  listUnfixedCauses(world).filter((cause) => cause.isRequired && !isRepairOrdered(world, cause));
