import type { ComputerNode, Disk, World } from '#domain';
import {
  canModifyDisk,
  freeDiskSpaceMb,
  listJobsByKind,
  listNodesWithDiskMounted,
  mountPath,
  rows,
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
       * automatically (L-57).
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
  | { readonly kind: 'unknown' };

/** A disk in the graphical view. */
export interface DiskRow {
  readonly number: number;
  /** The shared disk, or null for the local system disk, which cannot be modified. */
  readonly disk: Disk | null;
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

/** Lists the disks visible to a server: the local disk first, then the shared disks by number. */
export function listDiskRows(world: World, node: ComputerNode): readonly DiskRow[] {
  const shared = visibleDisks(world, node.id).toSorted((a, b) => a.number - b.number);
  return [bootDiskRow, ...shared.map((disk) => rowOf(world, node, disk))];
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
  if (!canModifyDisk(world, node.id, disk.id))
    return { ...row, status: 'unreadable', bar: { kind: 'unknown' } };
  const formatting = formattingBar(world, node, disk);
  if (formatting !== null) return { ...row, status: 'online', bar: formatting };
  if (!disk.initialised) return { ...row, status: 'notInitialised', bar: { kind: 'unallocated' } };
  const isMounted = listNodesWithDiskMounted(world, disk.id).includes(node.id);
  const bar: DiskBarContent =
    disk.volume === null
      ? { kind: 'unallocated' }
      : {
          kind: 'partition',
          letter: disk.volume.letter,
          label: disk.volume.label,
          fileSystem: disk.volume.fileSystem,
          isMounted,
          place: volumeAccessPath(world, disk),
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
