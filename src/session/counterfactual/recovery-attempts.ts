import {
  type CommandType,
  type DomainEvent,
  type DowntimeCauseRow,
  isVersionMismatch,
  type World,
} from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import type { Session } from '../session-types.ts';
import type { TimedCommand } from './counterfactual-types.ts';
import { listOwnActions } from './suspect-actions.ts';

/** A resource failure that ended an attempt to start a group on another node. */
export interface FailedRecovery {
  readonly at: number;
  readonly group: string;
  readonly node: string;
  readonly resource: string;
}

const recoveryCommands: readonly CommandType[] = ['moveGroup', 'onlineGroup', 'onlineResource'];

const listFailures = (events: readonly DomainEvent[]) =>
  events.filter((event) => event.type === 'resource.failed');

/** Returns the trainee's command that started a period of recovery, for each row that has one. */
export function findManualRecoveries(
  session: Session,
  rows: readonly DowntimeCauseRow[],
): ReadonlyMap<DowntimeCauseRow, TimedCommand> {
  const actions = listOwnActions(session).filter(({ command }) => recoveryCommands.includes(command.type));
  return new Map(
    rows.flatMap((row) => {
      const action = row.kind === 'failover' ? actions.find(({ at }) => at === row.fromMs) : undefined;
      return action === undefined ? [] : [[row, action] as const];
    }),
  );
}

/**
 * Returns the first manual move during an outage after which a resource failed for the same reason as before.
 * Such a move may add no downtime, so a replay does not reveal it.
 */
export function findFutileMove({ events }: World): FailedRecovery | undefined {
  const failures = listFailures(events);
  const run = eventsSinceRunStart(events);
  // A node that shuts down also moves its groups, but the trainee did not ask for those moves.
  const moves = run.flatMap(({ type, data }) =>
    type === 'command.accepted' && data.command === 'moveGroup' ? [data.seq] : [],
  );
  for (const { type, data, cause, at } of run) {
    if (type !== 'group.moving' || cause.kind !== 'command' || !moves.includes(cause.seq)) continue;
    const onlineAt = events.findLast(
      (event) => event.type === 'group.online' && event.data.group === data.group && event.at <= at,
    )?.at;
    const earlier = failures.filter((one) => one.at <= at && (onlineAt === undefined || one.at > onlineAt));
    const repeated = failures.find(
      (one) =>
        one.at >= at &&
        one.cause.kind === 'command' &&
        one.cause.seq === cause.seq &&
        one.data.node === data.to &&
        earlier.some(
          (other) => other !== one && other.subject === one.subject && other.data.reason === one.data.reason,
        ),
    );
    if (repeated !== undefined)
      return { at, group: data.group, node: data.to, resource: repeated.data.resource };
  }
  return undefined;
}

/** Returns the first failover after a fault that failed because of an Exchange version mismatch (Y-20). */
export function findVersionMismatch({
  events,
}: World): (FailedRecovery & { readonly fault: string }) | undefined {
  for (const { at, cause, data } of listFailures(eventsSinceRunStart(events)))
    if (cause.kind === 'fault' && isVersionMismatch(data.reason))
      return { at, fault: cause.fault, group: data.group, node: data.node, resource: data.resource };
  return undefined;
}
