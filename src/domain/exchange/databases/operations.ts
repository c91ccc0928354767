import { findEvsByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findStoreByName, type LocatedStore } from '../stores.ts';
import { signalStore } from './store-actions.ts';

/** The payload fields of a job that works on one store's database. */
export interface StoreJobFields {
  readonly server: string;
  readonly storageGroup: string;
  readonly store: string;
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

/** Releases the database that a job has used, unless its store is gone. */
export function releaseStore(tx: Tx, fields: StoreJobFields): void {
  const located = locateStore(tx.world, fields);
  if (located !== undefined) signalStore(tx, located.store, { type: 'RELEASE' });
}
