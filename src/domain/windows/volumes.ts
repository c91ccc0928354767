import type { DiskId, NodeId } from '../core/ids.ts';
import { findDiskByLetter, memoizeByIdentity, rows, sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { Disk } from '../hardware/world.ts';

/** Returns the volume's mount point path, such as `S:\Logs`, or an empty string if it has none (L-14). */
export function mountPath(world: World, { volume }: Disk): string {
  const mount = volume?.mountedAt;
  const host = mount === undefined ? undefined : world.entities.disk[mount.disk]?.volume;
  return mount === undefined || host == null || host.letter === '' ? '' : `${host.letter}:\\${mount.folder}`;
}

/** Returns the volume's display name: its drive (`S:`), otherwise its mount path, or an empty string. */
export function volumeAccessPath(world: World, disk: Disk): string {
  const letter = disk.volume?.letter ?? '';
  return letter === '' ? mountPath(world, disk) : `${letter}:`;
}

/** Returns the string that identifies a disk in commands: its drive letter (no colon) or mount path. */
export function diskLetterOrMountPath(world: World, id: DiskId): string {
  const disk = world.entities.disk[id];
  return disk === undefined ? '' : volumeAccessPath(world, disk).replace(/:$/, '');
}

/** Finds a disk by its drive letter, with or without a colon, or by its mount path. */
export function findDiskByLetterOrMountPath(world: World, location: string): Disk | undefined {
  const text = location.trim().replace(/:?\\?$/, '');
  return (
    findDiskByLetter(world, text) ??
    rows(world, 'disk').find((disk) => text !== '' && sameName(mountPath(world, disk), text))
  );
}

/** Finds the disk that stores a path. A mount point in the path takes precedence over the drive letter. */
export function findDiskContainingPath(world: World, path: string): Disk | undefined {
  const known = disksByPath(world.entities.disk);
  if (!known.has(path)) known.set(path, resolveDiskOfPath(world, path));
  return known.get(path);
}

/** The paths that have been resolved against a disk table. Every check of a store resolves the same few. */
const disksByPath = memoizeByIdentity((_disks: object) => new Map<string, Disk | undefined>());

function resolveDiskOfPath(world: World, path: string): Disk | undefined {
  const normalizedPath = `${path.toLowerCase()}\\`;
  const mounted = rows(world, 'disk').find((disk) => {
    const folder = mountPath(world, disk).toLowerCase();
    return folder !== '' && normalizedPath.startsWith(`${folder}\\`);
  });
  return mounted ?? findDiskByLetter(world, path.slice(0, 1));
}

/** Whether a local drive of the computer has the path's drive letter, so that it hides a shared disk (H-36). */
export const isLetterTakenLocally = (world: World, node: NodeId, path: string): boolean =>
  world.entities.node[node]?.localDrives?.some(
    ({ letter, isWaiting }) => isWaiting !== true && letter !== '' && sameName(letter, path.slice(0, 1)),
  ) === true;

/** Records that `chkdsk` has repaired a dirty volume (H-9). */
export function clearDirtyBit(tx: Tx, node: NodeId, id: DiskId): void {
  const disk = tx.get('disk', id);
  if (disk.volume?.dirtyCheckMs === undefined) return;
  const { dirtyCheckMs: _checked, ...volume } = disk.volume;
  tx.patch('disk', id, { volume });
  tx.emit('volume.repaired', id, {
    node: tx.get('node', node).name,
    volume: volumeAccessPath(tx.world, disk),
  });
}
