import type { DomainEvent } from '#domain';
import { hours } from '#kernel';

/** The period for which the pager keeps its messages in a year in production. */
const RECENT_MS = hours(48);

const isBackupJob = ({ type, data }: DomainEvent): boolean =>
  (type === 'job.finished' || type === 'job.failed') && data.jobKind === 'backUpStores';

/**
 * Returns the recent events of a year in production. A scheduled backup is reported only when it begins to fail, and
 * not again every night.
 */
export function listProductionEvents(events: readonly DomainEvent[]): readonly DomainEvent[] {
  const from = Math.max(0, (events.at(-1)?.at ?? 0) - RECENT_MS);
  const recent = events.slice(events.findLastIndex(({ at }) => at < from) + 1);
  const firstFailure = recent.find((event) => isBackupJob(event) && event.type === 'job.failed');
  const isManual = ({ cause }: DomainEvent) =>
    cause.kind === 'command' &&
    recent.some(({ type, data }) => type === 'command.accepted' && data.seq === cause.seq);
  return recent.filter((event) => !isBackupJob(event) || event === firstFailure || isManual(event));
}
