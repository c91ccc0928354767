import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { changeDataFiles } from './databases/data-files.ts';
import { isDatabaseOpen } from './databases/database-files.ts';
import { signalStore } from './databases/store-actions.ts';
import { listLogFiles, withoutLogFiles } from './databases/transaction-logs.ts';
import { updateGroup } from './store-updates.ts';
import { listAllStorageGroups, listAllStores } from './stores.ts';

/**
 * Destroys the databases, logs and other files on a volume that is being erased. Each affected store stays
 * dismounted until an administrator restores it, or mounts it to create empty files.
 * Call this while the volume still has its drive letter or mount point.
 */
export function destroyDatabasesOnDisk(tx: Tx, disk: DiskId): void {
  const isOnDisk = (path: string): boolean => findDiskContainingPath(tx.world, path)?.id === disk;
  for (const evs of rows(tx.world, 'evs')) {
    const stores = listAllStores(evs);
    const affected = stores.filter(({ store }) => store.file !== null && isOnDisk(store.database));
    for (const { group, store } of stores)
      if (isDatabaseOpen(store) && [store.database, group.logPath].some(isOnDisk))
        signalStore(tx, store, { type: 'CRASH' });
    for (const { store } of affected) signalStore(tx, store, { type: 'DISMOUNT' });
    for (const { name } of listAllStorageGroups(evs).filter(({ logPath }) => isOnDisk(logPath)))
      updateGroup(tx, evs.id, name, (group) =>
        withoutLogFiles(tx.world, group, listLogFiles(tx.world, group)),
      );
    tx.patch('evs', evs.id, { looseFiles: evs.looseFiles.filter(({ path }) => !isOnDisk(path)) });
    changeDataFiles(tx, evs, (files) => files.filter(({ path }) => !isOnDisk(path)));
    const mailboxes = affected.reduce((sum, { store }) => sum + store.mailboxes, 0);
    if (mailboxes > 0 && evs.inServiceSince !== null)
      tx.emit('mail.destroyed', evs.id, { evs: evs.name, mailboxes }, 'error');
  }
}
