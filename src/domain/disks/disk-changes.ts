import type { DiskId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { deriveSignature, getDiskSignature, getExpectedSignature } from '../hardware/disk-signatures.ts';
import { hasRaidSet } from '../repair/raid/raid-sets.ts';
import { recreateRaidSet } from '../repair/raid/raid-setup.ts';
import { findDiskResource, listNodesWithDiskMounted } from '../windows/storage.ts';
import { breakVolumeLock } from '../windows/volume-locks.ts';
import { eraseVolumeContents } from './shared-volumes.ts';

/** Returns a signature that no disk has had. Original signatures derive from the much smaller disk numbers. */
export const createSignature = (tx: Tx): string => deriveSignature(1_000_000 + tx.nextNumber());

/**
 * Writes a signature. The owner of a cluster disk keeps using the disk until it releases it (H-30). To every
 * other computer, it is a new disk that has not been mounted yet (L-57).
 */
export function writeSignature(tx: Tx, id: DiskId, signature: string): void {
  const { mountedOn: _mountedOn, mountedAs, ...disk } = tx.get('disk', id);
  if (signature === getDiskSignature(disk)) return;
  const known = mountedAs ?? getDiskSignature(disk);
  const isHeld =
    findDiskResource(tx.world, id) !== undefined && listNodesWithDiskMounted(tx.world, id).length > 0;
  tx.put('disk', id, { ...disk, signature, ...(isHeld && known !== signature ? { mountedAs: known } : {}) });
  for (const { id: resource, parameters } of rows(tx.world, 'resource'))
    if (
      parameters.disk !== undefined &&
      parameters.disk !== id &&
      getExpectedSignature(tx.world, parameters) === signature
    )
      tx.patch('resource', resource, { parameters: { ...parameters, disk: id, signature } }); // H-28
}

/** Erases everything on a disk, and aborts the job that is working on it. */
export function eraseDisk(tx: Tx, id: DiskId): void {
  breakVolumeLock(tx, id);
  eraseVolumeContents(tx, id);
}

/** Replaces a disk with an empty, uninitialized one that has the same number, size and LUN mask (H-29, H-32). */
export function replaceWithEmptyDisk(tx: Tx, id: DiskId): void {
  eraseDisk(tx, id);
  const { array, number, sizeMb, unallocatedMb = 0, presentedTo, mirror, raid } = tx.get('disk', id);
  tx.put('disk', id, {
    id,
    array,
    number,
    sizeMb: sizeMb + unallocatedMb,
    signature: createSignature(tx),
    initialised: false,
    volume: null,
    broken: false,
    ...(presentedTo === undefined ? {} : { presentedTo }),
    ...(mirror === undefined ? {} : { mirror }),
    ...(raid === undefined ? {} : { raid }),
  });
  const disk = tx.get('disk', id);
  if (hasRaidSet(disk)) recreateRaidSet(tx, disk);
  tx.emit('disk.replaced', id, { disk: number, array: tx.get('device', array).name });
}
