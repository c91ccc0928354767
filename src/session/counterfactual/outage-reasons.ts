import type { DomainEvent, DowntimeCauseRow, IncidentCause, World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import { sumLoss } from '../scoring/allowances.ts';

/**
 * Lists the root causes that kept the cluster from recovering during a period of downtime. The fault that began
 * the outage only exposed them. A run in progress has none, because that would give away the answer.
 */
export function listExposedCauses({ goal }: World, row: DowntimeCauseRow): readonly IncidentCause[] {
  const { kind, cause, fromMs } = row;
  const causes = goal.outcome === 'running' ? [] : (goal.incident?.causes ?? []);
  const isTrigger =
    cause.kind === 'fault' && causes.some(({ role, fault }) => role === 'trigger' && fault === cause.fault);
  if (!isTrigger || (kind !== 'diagnosis' && kind !== 'repair')) return [];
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

/**
 * Finds a fault that had already interrupted users and was still unrepaired when the fault occurred that kept them
 * waiting the longest. The trainee then lost time by repairing late, and not by diagnosing slowly.
 */
export function findLateRepair(world: World, rows: readonly DowntimeCauseRow[]): LateRepair | undefined {
  const events = eventsSinceRunStart(world.events);
  const strikes = events.filter((event) => event.type === 'fault.struck');
  const rowsOf = (id: string) => rows.filter(({ cause }) => cause.kind === 'fault' && cause.fault === id);
  const waitingOf = ({ subject }: DomainEvent) =>
    sumLoss(rowsOf(subject).filter(({ kind }) => kind === 'diagnosis'));
  const [costliest] = strikes.toSorted((a, b) => waitingOf(b) - waitingOf(a));
  if (costliest === undefined || waitingOf(costliest) === 0) return undefined;
  const isOver = ({ subject }: DomainEvent) =>
    events.some(
      (event) =>
        (event.type === 'fault.healed' || event.type === 'fault.passed') &&
        event.subject === subject &&
        event.at <= costliest.at,
    );
  const fault = strikes.find(
    (one) =>
      one.subject !== costliest.subject &&
      rowsOf(one.subject).some(({ fromMs }) => fromMs < costliest.at) &&
      !isOver(one),
  );
  return fault && { fault, nextFaultAt: costliest.at };
}
