import type { ComputerNode, Disk, World } from '#domain';
import {
  canModifyDisk,
  findVolumeCheck,
  freeDiskSpaceMb,
  isLetterTakenLocally,
  listJobsByKind,
  listNodesWithDiskMounted,
  listUsbDisks,
  mountPath,
  rows,
  storagePathCount,
  systemDiskSize,
  visibleDisks,
  volumeAccessPath,
} from '#domain/selectors';

/** The status shown below a disk's name. A disk that another node has reserved is unreadable (L-41). */
export type DiskStatus = 'online' | 'notInitialised' | 'unreadable';

/** The contents of a disk, drawn as a bar in the graphical view. */
export type DiskBarContent =
  | {
      readonly kind: 'partition';
      readonly letter: string;
      readonly label: string;
      readonly fileSystem: 'NTFS' | 'FAT32' | 'RAW';
      /**
       * Whether this computer has mounted the volume. Volumes formatted elsewhere are not mounted
       * automatically (L-57), and a local drive can have the volume's letter (H-36).
       */
      readonly isMounted: boolean;
      /** The drive letter (such as `S:`) or mount point path. Empty if the volume has neither. */
      readonly place: string;
      /** The mount point path, or an empty string if there is none (L-14). */
      readonly path: string;
    }
  | {
      readonly kind: 'formatting';
      readonly place: string;
      readonly label: string;
      readonly progress: number;
    }
  | { readonly kind: 'unallocated' }
  | {
      readonly kind: 'unknown';
      /** Why the disk is unreadable. Absent if another node has reserved it. */
      readonly cause?: 'failed' | 'checking' | 'offline';
    };

/** A disk in the graphical view. */
export interface DiskRow {
  readonly number: number;
  /** The shared disk, or null for a local disk. */
  readonly disk: Disk | null;
  /** For a USB disk, its position in the computer's `localDrives`. */
  readonly usbDrive?: number;
  readonly status: DiskStatus;
  /** Whether the disk is dynamic, which clusters do not support (L-31). */
  readonly isDynamic: boolean;
  /** Whether the disk uses GPT partitioning, which the simulated clusters do not support (L-33). */
  readonly isGpt: boolean;
  readonly sizeMb: number;
  /** Free space on the volume, or 0 if there is no volume. */
  readonly freeMb: number;
  readonly bar: DiskBarContent;
}

/** The fixed row for every server's boot disk, which is on a separate bus and is not clustered (L-60). */
export const bootDiskRow: DiskRow = {
  number: 0,
  disk: null,
  status: 'online',
  isDynamic: false,
  isGpt: false,
  ...systemDiskSize,
  bar: {
    kind: 'partition',
    letter: 'C',
    label: '',
    fileSystem: 'NTFS',
    isMounted: true,
    place: 'C:',
    path: '',
  },
};

/** Lists the disks visible to a server: the boot disk, the shared disks by number, and any USB disks. */
export function listDiskRows(world: World, node: ComputerNode): readonly DiskRow[] {
  const failed = rows(world, 'disk').filter(
    ({ id, broken }) => broken && storagePathCount(world, node.id, id) > 0,
  );
  const shared = [...visibleDisks(world, node.id), ...failed].toSorted((a, b) => a.number - b.number);
  return [bootDiskRow, ...shared.map((disk) => rowOf(world, node, disk)), ...listUsbRows(world, node)];
}

function listUsbRows(world: World, node: ComputerNode): readonly DiskRow[] {
  return listUsbDisks(world, node).map(({ number, drive, letter, label, sizeMb, freeMb }) => {
    const place = letter === '' ? '' : `${letter}:`;
    return {
      ...bootDiskRow,
      number,
      usbDrive: drive,
      sizeMb,
      freeMb,
      bar: {
        kind: 'partition',
        letter,
        label,
        fileSystem: 'NTFS',
        isMounted: true,
        place,
        path: '',
      },
    };
  });
}

/**
 * Returns the disks that have no signature, which the Initialize Disk wizard offers when the console opens.
 */
export function listUninitializedDisks(map: readonly DiskRow[]): readonly DiskRow[] {
  return map.filter((row) => row.status === 'notInitialised');
}

/** Returns the free space on all shared disks. */
export const sumFreeSpaceMb = (world: World): number =>
  rows(world, 'disk').reduce((sum, disk) => sum + freeDiskSpaceMb(world, disk), 0);

function rowOf(world: World, node: ComputerNode, disk: Disk): DiskRow {
  const row = {
    number: disk.number,
    disk,
    sizeMb: disk.sizeMb,
    freeMb: disk.volume === null ? 0 : freeDiskSpaceMb(world, disk),
    isDynamic: disk.dynamic === true,
    isGpt: disk.gpt === true,
  };
  if (disk.broken) return { ...row, status: 'unreadable', bar: { kind: 'unknown', cause: 'failed' } };
  if (findVolumeCheck(world, disk.id)?.node === node.id)
    return { ...row, status: 'online', bar: { kind: 'unknown', cause: 'checking' } };
  if (!canModifyDisk(world, node.id, disk.id)) {
    // An offline cluster disk is inaccessible on all nodes.
    const isReserved =
      listNodesWithDiskMounted(world, disk.id).length > 0 || findVolumeCheck(world, disk.id) !== undefined;
    return {
      ...row,
      status: 'unreadable',
      bar: { kind: 'unknown', ...(isReserved ? {} : { cause: 'offline' }) },
    };
  }
  const formatting = formattingBar(world, node, disk);
  if (formatting !== null) return { ...row, status: 'online', bar: formatting };
  if (!disk.initialised) return { ...row, status: 'notInitialised', bar: { kind: 'unallocated' } };
  const place = volumeAccessPath(world, disk);
  const isMounted =
    listNodesWithDiskMounted(world, disk.id).includes(node.id) &&
    !isLetterTakenLocally(world, node.id, place);
  const bar: DiskBarContent =
    disk.volume === null
      ? { kind: 'unallocated' }
      : {
          kind: 'partition',
          letter: disk.volume.letter,
          label: disk.volume.label,
          fileSystem: disk.volume.fileSystem,
          isMounted,
          place,
          path: mountPath(world, disk),
        };
  return { ...row, status: 'online', bar };
}

/** Returns the bar for a format in progress, or null if there is none. `progress` ranges from 0 to 1. */
function formattingBar(world: World, node: ComputerNode, disk: Disk): DiskBarContent | null {
  const job = listJobsByKind(world, 'formatVolume').find(
    ({ node: at, state, payload }) => at === node.id && state === 'running' && payload.disk === disk.number,
  );
  if (job === undefined) return null;
  const { letter, label, mountPath: path } = job.payload;
  const progress = Math.min(1, (world.now - job.startedAt) / Math.max(1, job.endsAt - job.startedAt));
  return { kind: 'formatting', place: path ?? `${letter}:`, label, progress };
}
