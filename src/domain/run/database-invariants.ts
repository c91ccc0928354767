import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { getDatabaseCondition, isDatabaseOpen } from '../exchange/databases/database-files.ts';
import { isStoreRunning } from '../exchange/databases/store-host.ts';
import { getStoreContext, getStoreState } from '../exchange/databases/store-state.ts';
import { listAllStores, type StoreWithStorageGroup } from '../exchange/stores.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';

function listStoreViolations(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): readonly string[] {
  const { group, store } = placed;
  const isOpen = isDatabaseOpen(store);
  const condition = getDatabaseCondition(store.file);
  const state = getStoreState(world, store);
  const { job } = getStoreContext(world, store);
  const rules = {
    'is not open exactly while it is mounted': isOpen !== isStoreRunning(world, evs, placed),
    'is open although it needs recovery': isOpen && condition !== 'clean',
    'has a statechart that contradicts its files':
      isOpen !== state.startsWith('mounted') ||
      (state.startsWith('dismounted') && !state.endsWith(condition)),
    'is locked by a job that has ended': job !== null && world.entities.job[job]?.state !== 'running',
  };
  return Object.entries(rules).flatMap(([rule, isBroken]) =>
    isBroken ? [`${group.name}\\${store.name} ${rule}`] : [],
  );
}

/** Checks that the databases agree with their stores, and that every running backup has a job. */
export const listDatabaseViolations = (world: World): readonly string[] =>
  rows(world, 'evs').flatMap((evs) => [
    ...listAllStores(evs).flatMap((placed) => listStoreViolations(world, evs, placed)),
    ...evs.backups
      .filter(
        ({ endedAt, job }) =>
          endedAt === undefined && (job === null || world.entities.job[job]?.state !== 'running'),
      )
      .map(({ number }) => `backup ${number} of ${evs.name} has no running job`),
  ]);
