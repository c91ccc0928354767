import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isDatabaseOpen } from '../exchange/databases/database-files.ts';
import { isStoreRunning } from '../exchange/databases/store-host.ts';
import { listAllStores, type StoreWithStorageGroup } from '../exchange/stores.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';

function listStoreViolations(
  world: World,
  evs: ExchangeVirtualServer,
  placed: StoreWithStorageGroup,
): readonly string[] {
  const { group, store } = placed;
  const isOpen = isDatabaseOpen(store);
  const needsRecovery =
    (store.damaged ?? store.file?.requiredLogs ?? store.file?.pendingRestore) !== undefined;
  const rules = {
    'is not open exactly while it is mounted': isOpen !== isStoreRunning(world, evs, placed),
    'is open although it needs recovery': isOpen && needsRecovery,
    'has a database although its files are missing': store.filesMissing === true && store.file !== undefined,
    'is locked by a job that has ended':
      store.operation !== undefined && world.entities.job[store.operation]?.state !== 'running',
  };
  return Object.entries(rules).flatMap(([rule, isBroken]) =>
    isBroken ? [`${group.name}\\${store.name} ${rule}`] : [],
  );
}

/** Checks that the tracked databases agree with their stores, and that every running backup has a job. */
export const listDatabaseViolations = (world: World): readonly string[] =>
  rows(world, 'evs').flatMap((evs) => [
    ...listAllStores(evs).flatMap((placed) =>
      placed.group.logs === undefined ? [] : listStoreViolations(world, evs, placed),
    ),
    ...(evs.backups ?? [])
      .filter(({ endedAt, job }) => endedAt === undefined && world.entities.job[job]?.state !== 'running')
      .map(({ number }) => `backup ${number} of ${evs.name} has no running job`),
  ]);
