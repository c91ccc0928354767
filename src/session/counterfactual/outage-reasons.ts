import { type DomainEvent, type DowntimeCauseRow, type IncidentCause, listUnrepairedFaults } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { ms } from '#kernel';
import { sumLoss } from '../scoring/allowances.ts';
import { getReferenceRun } from '../scoring/reference-run.ts';
import type { Session } from '../session-types.ts';

/**
 * Lists the root causes that kept the cluster from recovering during a period of downtime. The fault that began
 * the outage only exposed them. A run in progress has none, because that would give away the answer.
 */
export function listExposedCauses(
  session: Session,
  { kind, cause, fromMs }: DowntimeCauseRow,
): readonly IncidentCause[] {
  const { outcome, incident } = session.frame().world.goal;
  if (outcome === 'running' || cause.kind !== 'fault' || (kind !== 'diagnosis' && kind !== 'repair'))
    return [];
  const causes = incident?.causes ?? [];
  const role = causes.find(({ fault }) => fault === cause.fault)?.role;
  // A later failure exposes a root cause only if a repaired cluster would have recovered from it automatically.
  if (role !== 'trigger' && (role !== 'test' || needsIntervention(session, cause.fault))) return [];
  return causes.filter(
    ({ role, occurredAt, fixedAt }) =>
      role === 'root' &&
      occurredAt !== null &&
      occurredAt <= fromMs &&
      (fixedAt === null || fromMs < fixedAt),
  );
}

/** A fault that was still unrepaired when another one occurred. */
export interface LateRepair {
  readonly fault: DomainEvent;
  readonly nextFaultAt: number;
}

/** Whether the reference solution has to intervene before users can work again after this fault. */
const needsIntervention = (session: Session, fault: string): boolean =>
  getReferenceRun(session)?.outageSteps.some(
    ({ outage: { cause, kind } }) => cause.kind === 'fault' && cause.fault === fault && kind === 'diagnosis',
  ) ?? true;

/**
 * Explains the longest wait of a run by a late repair, if the cluster would have recovered automatically but an
 * earlier fault, which had interrupted users, was still unrepaired.
 */
export function findLateRepair(session: Session): LateRepair | undefined {
  const { causes: rows } = session.report();
  const strikes = eventsSinceRunStart(session.frame().world.events).flatMap((event) =>
    event.type === 'fault.struck' ? { event, id: event.data.fault, at: event.at } : [],
  );
  const rowsOf = (id: string) => rows.filter(({ cause }) => cause.kind === 'fault' && cause.fault === id);
  const waitingOf = (id: string) => sumLoss(rowsOf(id).filter(({ kind }) => kind === 'diagnosis'));
  const [costliest] = strikes.toSorted((a, b) => waitingOf(b.id) - waitingOf(a.id));
  if (costliest === undefined || waitingOf(costliest.id) === 0 || needsIntervention(session, costliest.id))
    return undefined;
  const unrepaired: readonly string[] = listUnrepairedFaults(session.worldAt(ms(costliest.at - 1))).map(
    ({ id }) => id,
  );
  const open = strikes.find(
    ({ id, at }) => at < costliest.at && unrepaired.includes(id) && rowsOf(id).length > 0,
  );
  return open && { fault: open.event, nextFaultAt: costliest.at };
}
