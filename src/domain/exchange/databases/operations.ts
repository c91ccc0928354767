import type { JobId } from '../../core/ids.ts';
import { findEvsByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findStoreByName, type StoreWithStorageGroup } from '../stores.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { updateStore } from './tracking.ts';

/** The payload fields of a job that works on one store's database. */
export interface StoreJobFields {
  readonly server: string;
  readonly storageGroup: string;
  readonly store: string;
}

export interface LocatedStore extends StoreWithStorageGroup {
  readonly evs: ExchangeVirtualServer;
}

export function locateStore(
  world: World,
  { server, storageGroup, store }: StoreJobFields,
): LocatedStore | undefined {
  const evs = findEvsByName(world, server);
  const placed = evs === undefined ? undefined : findStoreByName(evs, storageGroup, store);
  return evs === undefined || placed === undefined ? undefined : { evs, ...placed };
}

export const toStoreJobFields = ({ evs, group, store }: LocatedStore): StoreJobFields => ({
  server: evs.name,
  storageGroup: group.name,
  store: store.name,
});

/** Reserves a database for a job. */
export function lockDatabase(tx: Tx, located: LocatedStore, operation: JobId): void {
  updateStore(tx, located.evs.id, located, (store) => ({ ...store, operation }));
}

/** Releases the database that a job has used, and returns it. Returns undefined if the store is gone. */
export function unlockDatabase(tx: Tx, fields: StoreJobFields): LocatedStore | undefined {
  const located = locateStore(tx.world, fields);
  if (located !== undefined)
    updateStore(tx, located.evs.id, located, ({ operation: _job, ...store }) => store);
  return locateStore(tx.world, fields);
}
