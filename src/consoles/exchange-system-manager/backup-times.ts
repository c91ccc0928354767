import type { ExchangeVirtualServer, StoreRefFields, World } from '#domain';
import { findLastBackupTime, listWindowsEvents, rows, type StoreWithStorageGroup } from '#domain/selectors';

/** The ESE event that ends a full backup (D-26). */
const FULL_BACKUP_ENDED = 213;

/**
 * Returns the end of a store's last full backup, or null if it has never been backed up. The backups
 * before the simulated log history exist only as routine events, so their time is read from the event logs.
 */
export function findLastFullBackupTime(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): number | null {
  return findLastBackupTime(evs, placed) ?? findLastRoutineBackupTime(world, evs, placed);
}

function findLastRoutineBackupTime(
  world: World,
  evs: ExchangeVirtualServer,
  { group, store }: StoreWithStorageGroup,
): number | null {
  const from = findStoreCreationTime(world, {
    server: evs.name,
    storageGroup: group.name,
    store: store.name,
  });
  const until = group.logs.startsAt;
  const times = rows(world, 'node').flatMap(({ name }) =>
    listWindowsEvents(world, name)
      .filter(({ type, eventId }) => type === 'routine' && eventId === FULL_BACKUP_ENDED)
      .map(({ at }) => at)
      .filter((at) => from < at && at < until && findHostAt(world, evs, at) === name),
  );
  return times.length === 0 ? null : Math.max(...times);
}

/** Returns the node on which the server's group had most recently come online at the given time. */
function findHostAt(world: World, evs: ExchangeVirtualServer, time: number): string | undefined {
  const group = world.entities.group[evs.group]?.name;
  return world.events
    .flatMap(({ type, at, data }) =>
      type === 'group.online' && at <= time && data.group === group ? [data.node] : [],
    )
    .at(-1);
}

/** Returns the time at which a store was created, or negative infinity if it has always existed. */
export function findStoreCreationTime(
  world: World,
  { server, storageGroup, store }: Omit<StoreRefFields, 'node'>,
): number {
  const created = world.events.findLast(
    ({ type, data }) =>
      type === 'store.created' &&
      data.server === server &&
      data.storageGroup === storageGroup &&
      data.store === store,
  );
  return created?.at ?? Number.NEGATIVE_INFINITY;
}
