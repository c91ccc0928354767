import type { ExchangeVirtualServer, World } from '#domain';
import {
  databaseMb,
  findOriginalStore,
  getDismountReason,
  getMailCompleteness,
  type StoreWithStorageGroup,
  unusedDatabaseMb,
} from '#domain/selectors';

/** The figures in the Mailboxes pane. */
export interface MailboxSizes {
  readonly count: number;
  /** Null if the store is dismounted, because the sizes are read from the database. */
  readonly sizes: { readonly totalMb: number; readonly averageKb: number; readonly isEmpty: boolean } | null;
}

/** Summarizes a store's mailboxes. A recovered store holds copies of the original store's mailboxes. */
export function getMailboxSizes(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): MailboxSizes {
  const count = findOriginalStore(evs, placed)?.store.mailboxes ?? 0;
  if (getDismountReason(world, evs, placed) !== null) return { count, sizes: null };
  const totalMb = databaseMb(placed.store) - unusedDatabaseMb(placed.store);
  const averageKb = Math.round((totalMb * 1024) / Math.max(1, count));
  const isEmpty = getMailCompleteness(placed.store, world.now) === 'none';
  return { count, sizes: { totalMb, averageKb, isEmpty } };
}
