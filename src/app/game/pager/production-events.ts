import type { DomainEvent } from '#domain';
import { hours } from '#kernel';

/** The period for which the pager keeps its messages in a year in production. */
const RECENT_MS = hours(48);
/** A backup failure this soon after another one is not news. */
const REPEAT_MS = hours(36);

const isBackupJob = ({ type, data }: DomainEvent): boolean =>
  (type === 'job.finished' || type === 'job.failed') && data.jobKind === 'backUpStores';

/**
 * Returns the recent events of a year in production. A scheduled backup is reported only when it begins to fail, and
 * not again every night.
 */
export function listProductionEvents(events: readonly DomainEvent[]): readonly DomainEvent[] {
  const from = Math.max(0, (events.at(-1)?.at ?? 0) - RECENT_MS);
  const since = (start: number) => events.slice(events.findLastIndex(({ at }) => at < start) + 1);
  const recent = since(from);
  const failures = since(from - REPEAT_MS).filter(
    (event) => isBackupJob(event) && event.type === 'job.failed',
  );
  const firstFailures = failures.filter(
    ({ at }, index) => at - (failures[index - 1]?.at ?? -REPEAT_MS) >= REPEAT_MS,
  );
  const isManual = ({ cause }: DomainEvent) =>
    cause.kind === 'command' &&
    recent.some(({ type, data }) => type === 'command.accepted' && data.seq === cause.seq);
  return recent.filter((event) => !isBackupJob(event) || firstFailures.includes(event) || isManual(event));
}
