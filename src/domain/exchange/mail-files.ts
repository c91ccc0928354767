import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { findDiskContainingPath } from '../windows/volumes.ts';
import { patchStores } from './store-updates.ts';
import { storesOf } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore } from './world.ts';

/**
 * Destroys the database files on a volume that is being erased. Each affected store stays dismounted until an
 * administrator mounts it, which creates empty files. If its mailboxes were in service, the ledger records
 * data loss.
 * Call this while the volume still has its drive letter or mount point.
 */
export function destroyDatabasesOnDisk(tx: Tx, disk: DiskId): void {
  for (const evs of rows(tx.world, 'evs')) {
    const affected = storesOf(evs)
      .map(({ store }) => store)
      .filter(
        ({ database, filesMissing }) =>
          filesMissing !== true && findDiskContainingPath(tx.world, database)?.id === disk,
      );
    if (affected.length === 0) continue;
    patchStores(tx, evs, affected, ({ damaged: _damaged, halfFileMb: _half, ...store }) => ({
      ...store,
      dismounted: true,
      filesMissing: true,
    }));
    recordDataLoss(tx, evs, affected);
  }
}

function recordDataLoss(tx: Tx, evs: ExchangeVirtualServer, affected: readonly MessageStore[]): void {
  const mailboxes = affected.reduce((sum, store) => sum + store.mailboxes, 0);
  if (mailboxes === 0 || evs.inServiceSince === null) return;
  tx.setLedger({ ...tx.world.ledger, dataLoss: true });
  tx.emit('mail.destroyed', evs.id, { evs: evs.name, mailboxes }, 'error');
}
