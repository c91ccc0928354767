import type { DiskId } from '../core/ids.ts';
import { diskWithLetter, rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Disk } from '../hardware/world.ts';

/** Where the folder lies in which the volume is mounted: `S:\Logs`; empty for one that is mounted nowhere (L-14). */
export function mountPath(world: World, { volume }: Disk): string {
  const mount = volume?.mountedAt;
  const host = mount === undefined ? undefined : world.entities.disk[mount.disk]?.volume;
  return mount === undefined || host == null || host.letter === '' ? '' : `${host.letter}:\\${mount.folder}`;
}

/** How people call the volume: `S:`, or the path of its folder when it has no letter; empty when it has neither. */
export function volumeName(world: World, disk: Disk): string {
  const letter = disk.volume?.letter ?? '';
  return letter === '' ? mountPath(world, disk) : `${letter}:`;
}

/** The text by which commands name a disk: its letter without the colon, or the path of its folder. */
export function placeOfDisk(world: World, id: DiskId): string {
  const disk = world.entities.disk[id];
  return disk === undefined ? '' : volumeName(world, disk).replace(/:$/, '');
}

/** The disk that is meant by a letter, with or without colon, or by the path of the folder in which it is mounted. */
export function diskAt(world: World, place: string): Disk | undefined {
  const text = place.trim().replace(/:?\\?$/, '');
  return (
    diskWithLetter(world, text) ??
    rows(world, 'disk').find((disk) => text !== '' && sameName(mountPath(world, disk), text))
  );
}

/** The disk on which a path leads: the one that is mounted on the way, else the one with the letter. */
export function diskOfPath(world: World, path: string): Disk | undefined {
  const wanted = `${path.toLowerCase()}\\`;
  const mounted = rows(world, 'disk').find((disk) => {
    const folder = mountPath(world, disk).toLowerCase();
    return folder !== '' && wanted.startsWith(`${folder}\\`);
  });
  return mounted ?? diskWithLetter(world, path.slice(0, 1));
}
