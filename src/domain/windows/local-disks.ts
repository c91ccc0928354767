import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from './world.ts';

/** A disk that only one computer has: the system disk or a USB disk. */
export interface LocalDisk {
  readonly number: number;
  /** Empty if the volume has no drive letter. */
  readonly letter: string;
  readonly label: string;
  readonly sizeMb: number;
  readonly freeMb: number;
  /** The index in the computer's `localDrives`. Absent for the system disk. */
  readonly drive?: number;
}

/** Every USB disk has the same size and is empty [SIM]. */
const usbVolume = { label: 'USB DISK', sizeMb: 76_316, freeMb: 76_316 };

/**
 * Returns a computer's USB disks, which are numbered after the shared disks. One that is waiting for a
 * cluster disk's letter has none yet (H-36).
 */
export function listUsbDisks(
  world: World,
  { localDrives = [] }: ComputerNode,
): readonly Required<LocalDisk>[] {
  const first = Math.max(0, ...rows(world, 'disk').map(({ number }) => number)) + 1;
  return localDrives.map(({ letter, isWaiting }, drive) => ({
    ...usbVolume,
    number: first + drive,
    letter: isWaiting === true ? '' : letter,
    drive,
  }));
}
