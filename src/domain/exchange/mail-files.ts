import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { isDatabaseOpen, withoutDatabase } from './databases/database-files.ts';
import { closeDatabase } from './databases/mounting.ts';
import { updateGroup } from './databases/tracking.ts';
import { listLogFiles, withoutLogFiles } from './databases/transaction-logs.ts';
import { patchStore } from './store-updates.ts';
import { listAllStorageGroups, listAllStores, type StoreWithStorageGroup } from './stores.ts';
import type { ExchangeVirtualServer } from './world.ts';

/**
 * Destroys the databases, logs and other files on a volume that is being erased. Each affected store stays
 * dismounted until an administrator restores it, or mounts it to create empty files.
 * Call this while the volume still has its drive letter or mount point.
 */
export function destroyDatabasesOnDisk(tx: Tx, disk: DiskId): void {
  const isOnDisk = (path: string): boolean => findDiskContainingPath(tx.world, path)?.id === disk;
  for (const evs of rows(tx.world, 'evs')) {
    for (const placed of listAllStores(evs))
      if (isDatabaseOpen(placed.store) && [placed.store.database, placed.group.logPath].some(isOnDisk))
        closeDatabase(tx, evs, placed, 'dirty');
    for (const { name, logs, logPath } of listAllStorageGroups(evs))
      if (logs !== undefined && isOnDisk(logPath))
        updateGroup(tx, evs.id, name, (group) =>
          withoutLogFiles(tx.world, group, listLogFiles(tx.world, group)),
        );
    if (evs.looseFiles !== undefined)
      tx.patch('evs', evs.id, { looseFiles: evs.looseFiles.filter(({ path }) => !isOnDisk(path)) });
    const affected = listAllStores(evs).filter(
      ({ store }) => store.filesMissing !== true && isOnDisk(store.database),
    );
    for (const { group, store } of affected)
      patchStore(tx, tx.get('evs', evs.id), group.name, store.name, withoutDatabase);
    recordDataLoss(tx, evs, affected);
  }
}

/** An untracked group has no backup in the simulation, so its mail is lost permanently. */
function recordDataLoss(
  tx: Tx,
  evs: ExchangeVirtualServer,
  affected: readonly StoreWithStorageGroup[],
): void {
  const mailboxes = affected.reduce((sum, { store }) => sum + store.mailboxes, 0);
  if (mailboxes === 0 || evs.inServiceSince === null) return;
  if (affected.some(({ group, store }) => group.logs === undefined && store.mailboxes > 0))
    tx.setLedger({ ...tx.world.ledger, dataLoss: true });
  tx.emit('mail.destroyed', evs.id, { evs: evs.name, mailboxes }, 'error');
}
