import type { DeviceId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn } from './devices.ts';
import { arraysFrom } from './storage-reachability.ts';
import { getDerivedWiringState } from './wiring-graph.ts';
import type { Disk, DiskMirror } from './world.ts';

/** Lists the arrays that hold a current copy of the disk, and can therefore serve it. */
export function listCurrentArrays({ array, mirror }: Disk): readonly DeviceId[] {
  return mirror === undefined ? [array] : [array, mirror.array].filter((id) => id !== mirror.stale);
}

/** Whether both arrays are running and have a Fibre Channel path between them that zoning allows. */
export function areArraysLinked(world: World, array: DeviceId, other: DeviceId): boolean {
  const { cableAt, link } = getDerivedWiringState(world);
  return (world.entities.device[array]?.ports ?? []).some((port) =>
    arraysFrom(world.entities, port, cableAt, link).has(other),
  );
}

const describeCopy = (tx: Tx, { number }: Disk, array: DeviceId) => ({
  array: tx.get('device', array).name,
  disk: number,
});

function settleMirror(tx: Tx, disk: Disk, mirror: DiskMirror): void {
  if (disk.broken || mirror.failed === true) return;
  const isLinked = areArraysLinked(tx.world, disk.array, mirror.array);
  if (mirror.stale !== undefined) {
    if (!isLinked) return;
    tx.patch('disk', disk.id, { mirror: { array: mirror.array } });
    tx.emit('mirror.synchronized', disk.id, describeCopy(tx, disk, mirror.stale));
    return;
  }
  const survivor = [disk.array, mirror.array].find((id) => isDeviceOn(tx.world, id));
  if (isLinked || survivor === undefined) return;
  const stale = survivor === disk.array ? mirror.array : disk.array;
  tx.patch('disk', disk.id, { mirror: { ...mirror, stale } });
  tx.emit('mirror.copyStale', disk.id, describeCopy(tx, disk, stale), 'warning');
}

/**
 * Keeps track of the current copies. An array that runs without its partner makes the partner's copy stale. If
 * both run without a link, the source array wins. A stale copy catches up as soon as the link returns [SIM].
 */
export function settleMirrors(tx: Tx): void {
  if (!tx.changed('device', 'port', 'cable', 'disk')) return;
  for (const disk of rows(tx.world, 'disk'))
    if (disk.mirror !== undefined) settleMirror(tx, disk, disk.mirror);
}

/** Fails the source copy of a disk that has two current copies. Returns false if the disk has no copy to spare. */
export function failRedundantCopy(tx: Tx, disk: Disk): boolean {
  if (disk.mirror === undefined || disk.mirror.stale !== undefined) return false;
  tx.patch('disk', disk.id, { mirror: { ...disk.mirror, stale: disk.array, failed: true } });
  tx.emit('mirror.copyFailed', disk.id, describeCopy(tx, disk, disk.array), 'warning');
  return true;
}

/** Replaces a failed copy. It stays stale until it is synchronized. */
export function repairFailedCopy(tx: Tx, disk: Disk): void {
  if (disk.mirror?.failed !== true) return;
  const { failed: _, ...mirror } = disk.mirror;
  tx.patch('disk', disk.id, { mirror });
}
