import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { diskOfPath } from '../windows/volumes.ts';
import { patchStores } from './store-building.ts';
import { storesOf } from './stores.ts';
import type { ExchangeVirtualServer, MessageStore } from './world.ts';

/**
 * Destroys the database files on a volume that is being erased. Each affected store stays dismounted until an
 * administrator mounts it, which creates empty files. If its mailboxes were in service, the ledger records
 * data loss.
 * Call this while the volume still has its drive letter or mount point.
 */
export function loseMailFiles(tx: Tx, disk: DiskId): void {
  for (const evs of rows(tx.world, 'evs')) {
    const hit = storesOf(evs)
      .map(({ store }) => store)
      .filter(
        ({ database, filesMissing }) => filesMissing !== true && diskOfPath(tx.world, database)?.id === disk,
      );
    if (hit.length === 0) continue;
    patchStores(tx, evs, hit, ({ damaged: _damaged, halfFileMb: _half, ...store }) => ({
      ...store,
      dismounted: true,
      filesMissing: true,
    }));
    keepInMind(tx, evs, hit);
  }
}

function keepInMind(tx: Tx, evs: ExchangeVirtualServer, hit: readonly MessageStore[]): void {
  const mailboxes = hit.reduce((sum, store) => sum + store.mailboxes, 0);
  if (mailboxes === 0 || evs.inServiceSince === null) return;
  tx.setLedger({ ...tx.world.ledger, dataLoss: true });
  tx.emit('mail.destroyed', evs.id, { evs: evs.name, mailboxes }, 'error');
}
