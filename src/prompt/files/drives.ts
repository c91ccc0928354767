import type { ComputerNode, Disk, World } from '#domain';
import {
  findDiskByLetterOrMountPath,
  isLetterTakenLocally,
  type LocalDisk,
  listNodesWithDiskMounted,
  listUsbDisks,
  mountPath,
  sameName,
  systemDiskSize,
} from '#domain/selectors';

/** Returns the system disk, followed by the USB disks. */
export function listLocalDisks(world: World, node: ComputerNode): readonly LocalDisk[] {
  return [{ number: 0, letter: 'C', label: '', ...systemDiskSize }, ...listUsbDisks(world, node)];
}

/** Finds the USB disk that has a path's drive letter. */
export const findUsbDisk = (world: World, node: ComputerNode, path: string): LocalDisk | undefined =>
  listUsbDisks(world, node).find(({ letter }) => sameName(`${letter}:`, path.slice(0, 2)));

/** Returns a shared volume's drive letter and mount path on a computer. A USB disk can hide both (H-36). */
export function getAccessPaths(world: World, node: ComputerNode, disk: Disk) {
  const isMounted = listNodesWithDiskMounted(world, disk.id).includes(node.id);
  const ifAvailable = (path: string) =>
    isMounted && !isLetterTakenLocally(world, node.id, path) ? path : '';
  return { letter: ifAvailable(disk.volume?.letter ?? ''), path: ifAvailable(mountPath(world, disk)) };
}

/** A volume that a computer can open. */
export interface MountedVolume extends Pick<LocalDisk, 'number' | 'letter' | 'label' | 'sizeMb' | 'drive'> {
  readonly fileSystem: string;
  readonly isDirty: boolean;
  /** Absent for a local volume. */
  readonly shared?: Disk;
}

/** Finds the volume that a drive, such as `S:`, or a mount point leads to on a computer. */
export function findMountedVolume(
  world: World,
  node: ComputerNode | undefined,
  location: string,
): MountedVolume | undefined {
  if (node === undefined) return undefined;
  const name = location.replace(/:?\\?$/, '');
  const local = listLocalDisks(world, node).find(({ letter }) => letter !== '' && sameName(letter, name));
  if (local !== undefined) return { ...local, fileSystem: 'NTFS', isDirty: false };
  const disk = findDiskByLetterOrMountPath(world, name);
  if (disk?.volume == null) return undefined;
  const { letter, path } = getAccessPaths(world, node, disk);
  if (![letter, path].some((each) => each !== '' && sameName(each, name))) return undefined;
  const { label, fileSystem, dirtyCheckMs } = disk.volume;
  const { number, sizeMb } = disk;
  return { number, sizeMb, letter, label, fileSystem, isDirty: dirtyCheckMs !== undefined, shared: disk };
}
