import { findDiskByLetter, rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { listNodesWithDiskMounted } from './storage.ts';
import type { LocalDrive } from './world.ts';

/** Applies the signature and drive letter changes that were waiting for a node to release a disk. */
export function settleReleasedDisks(tx: Tx): void {
  for (const row of rows(tx.world, 'disk')) {
    if (row.mountedAs === undefined || listNodesWithDiskMounted(tx.world, row.id).length > 0) continue;
    const { mountedAs: _previous, ...disk } = row;
    tx.put('disk', disk.id, disk);
  }
  for (const { id, localDrives } of rows(tx.world, 'node')) {
    if (localDrives === undefined) continue;
    const isFree = ({ letter, isWaiting }: LocalDrive): boolean =>
      isWaiting === true &&
      !listNodesWithDiskMounted(tx.world, findDiskByLetter(tx.world, letter)?.id ?? 'disk:').includes(id);
    if (localDrives.some(isFree))
      tx.patch('node', id, {
        localDrives: localDrives.map((drive) => (isFree(drive) ? { letter: drive.letter } : drive)),
      });
  }
}
