import type { FaultTarget } from '../core/faults.ts';
import { sameName } from '../core/tables.ts';
import { type StoreWithStorageGroup, storesOf } from './stores.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** Lists the stores that match a target's `storageGroup` and `store`. */
export function listTargetStores(
  evs: ExchangeVirtualServer,
  target: FaultTarget,
): readonly StoreWithStorageGroup[] {
  if (target.kind !== 'evs') return [];
  return storesOf(evs).filter(
    ({ group, store }) =>
      sameName(group.name, target.storageGroup ?? group.name) &&
      sameName(store.name, target.store ?? store.name),
  );
}
