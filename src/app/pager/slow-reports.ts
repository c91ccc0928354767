import type { DomainEvent, World } from '#domain';
import { minutes, ms, type SimTime } from '#kernel';

/** The time that users put up with a slow server before they call the help desk. */
const REPORT_DELAY = minutes(3);

/** The tables that show which arrays store mail. */
export type MailStorageTables = Partial<Pick<World['entities'], 'evs' | 'resource' | 'disk'>>;

/** Lists the Exchange Virtual Servers that have a disk on the array. */
function listServersOnArray({ evs = {}, resource = {}, disk = {} }: MailStorageTables, array: string) {
  const groups = Object.values(resource).flatMap(({ group, parameters }) =>
    disk[parameters.disk ?? 'disk:']?.array === array ? [group] : [],
  );
  return Object.values(evs).filter(({ group }) => groups.includes(group));
}

/**
 * Returns the reports of slow Outlook clients that are due by `now`, one for each loss of a write cache
 * (H-40). Users who cannot reach their mailboxes at all report the outage instead.
 */
export function listSlowReports(
  events: readonly DomainEvent[],
  now: SimTime,
  tables: MailStorageTables,
): readonly { readonly event: DomainEvent; readonly at: SimTime }[] {
  return events.flatMap((event) => {
    if (event.type !== 'array.cacheDisabled' || event.at + REPORT_DELAY > now) return [];
    const at = ms(event.at + REPORT_DELAY);
    const earlier = events.filter((other) => other.at <= at);
    const lastChange = earlier.findLast(
      ({ type, subject }) => type.startsWith('array.cache') && subject === event.subject,
    );
    const isServing = (evs: string) =>
      earlier.findLast(
        ({ type, data }) => (type === 'users.lost' || type === 'users.restored') && data.evs === evs,
      )?.type !== 'users.lost';
    const isNoticed = listServersOnArray(tables, event.subject).some(({ name }) => isServing(name));
    return lastChange === event && isNoticed ? [{ event, at }] : [];
  });
}
