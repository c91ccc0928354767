import type { ComputerNode, Disk, World } from '#domain';
import {
  canModifyDisk,
  freeDiskSpaceMb,
  getDiskSignature,
  type LocalDisk,
  visibleDisks,
} from '#domain/selectors';
import { getAccessPaths, listLocalDisks } from '../files/drives.ts';

/** A disk as one server sees it. Each disk has at most one partition. */
export interface ServerDiskView extends Pick<Disk, 'number' | 'dynamic' | 'gpt'>, Pick<LocalDisk, 'drive'> {
  /** The size of the whole disk, including the unallocated space. */
  readonly sizeMb: number;
  readonly unallocatedMb: number;
  readonly isShared: boolean;
  /** False while the cluster keeps this node from reading the disk (L-41). */
  readonly isReadable: boolean;
  /** Null if the disk is unreadable or not initialized. */
  readonly signature: string | null;
  readonly volume: {
    readonly letter: string;
    readonly path: string;
    readonly label: string;
    readonly fileSystem: string;
    readonly sizeMb: number;
    readonly freeMb: number;
    readonly offsetKb?: number;
  } | null;
}

/** Returns the disks that a server can see, in the order of their numbers. */
export function listDiskViews(world: World, node: ComputerNode): readonly ServerDiskView[] {
  return [
    ...listLocalDisks(world, node).map((disk) => toLocalView(node, disk)),
    ...visibleDisks(world, node.id).map((disk) => toSharedView(world, node, disk)),
  ].toSorted((one, other) => one.number - other.number);
}

/** The engine stores no signatures for local disks, so they are derived from the computer's ID [SIM]. */
function deriveLocalSignature({ id }: ComputerNode, number: number): string {
  const hash = [...id].reduce((sum, char) => Math.imul(sum ^ char.charCodeAt(0), 0x01000193), number + 1);
  return (hash >>> 0).toString(16).toUpperCase().padStart(8, '0');
}

function toLocalView(node: ComputerNode, disk: LocalDisk): ServerDiskView {
  return {
    ...disk,
    unallocatedMb: 0,
    isShared: false,
    isReadable: true,
    signature: deriveLocalSignature(node, disk.number),
    volume: { ...disk, fileSystem: 'NTFS', path: '' },
  };
}

function toSharedView(world: World, node: ComputerNode, disk: Disk): ServerDiskView {
  const sizeMb = disk.sizeMb + (disk.unallocatedMb ?? 0);
  const isReadable = canModifyDisk(world, node.id, disk.id);
  const signature = isReadable && disk.initialised ? getDiskSignature(disk) : null;
  const view = { ...disk, sizeMb, isShared: true, isReadable, signature };
  if (!isReadable || disk.volume === null)
    return { ...view, unallocatedMb: isReadable ? sizeMb : 0, volume: null };
  const sizes = { sizeMb: disk.sizeMb, freeMb: freeDiskSpaceMb(world, disk) };
  const volume = { ...disk.volume, ...getAccessPaths(world, node, disk), ...sizes };
  return { ...view, unallocatedMb: sizeMb - disk.sizeMb, volume };
}

export function formatSize(mb: number): string {
  if (mb === 0) return '0 B';
  return mb < 10_000 ? `${mb} MB` : `${Math.round(mb / 1_024)} GB`;
}
