import type { Command, World } from '#domain';
import { getExpectedSignature, rows } from '#domain/selectors';
import { pickFrom } from './pick-from.ts';

const nodeNames = (world: World): readonly string[] => rows(world, 'node').map(({ name }) => name);

const listDiskResources = (world: World) =>
  rows(world, 'resource').filter(({ resourceType }) => resourceType === 'Physical Disk');

type CommandGenerator = (world: World, pick: number) => readonly Command[];

const perNodeAndDisk = (world: World, make: (node: string, disk: number) => Command): readonly Command[] =>
  nodeNames(world).flatMap((node) => rows(world, 'disk').map(({ number }) => make(node, number)));

/** Generates Disk Management commands for every computer and shared disk. */
export const diskCommandGenerators = {
  initialiseDisk: (world) => perNodeAndDisk(world, (node, disk) => ({ type: 'initialiseDisk', node, disk })),
  createPartition: (world) =>
    perNodeAndDisk(world, (node, disk) => ({ type: 'createPartition', node, disk, alignKb: 64 })),
  formatVolume: (world, pick) =>
    perNodeAndDisk(world, (node, disk) => ({
      type: 'formatVolume',
      node,
      disk,
      fileSystem: pick % 3 === 0 ? 'FAT32' : 'NTFS',
      label: 'Data',
      letter: pickFrom(['Q', 'S', 'T'], pick),
    })),
  changeDriveLetter: (world, pick) =>
    perNodeAndDisk(world, (node, disk) => ({
      type: 'changeDriveLetter',
      node,
      disk,
      letter: pickFrom(['Q', 'S', 'T'], pick),
    })),
  removeDriveLetter: (world) =>
    perNodeAndDisk(world, (node, disk) => ({ type: 'removeDriveLetter', node, disk })),
  addMountPoint: (world, pick) =>
    perNodeAndDisk(world, (node, disk) => ({
      type: 'addMountPoint',
      node,
      disk,
      path: pickFrom(['Q:\\Logs', 'S:\\Logs', 'C:\\Logs', 'S:'], pick),
    })),
  removeMountPoint: (world) =>
    perNodeAndDisk(world, (node, disk) => ({ type: 'removeMountPoint', node, disk })),
  deleteVolume: (world) => perNodeAndDisk(world, (node, disk) => ({ type: 'deleteVolume', node, disk })),
  convertDisk: (world, pick) =>
    perNodeAndDisk(world, (node, disk) => ({
      type: 'convertDisk',
      node,
      disk,
      to: pickFrom(['dynamic', 'basic', 'mbr'], pick),
    })),
  repairVolume: (world, pick) =>
    perNodeAndDisk(world, (node, disk) => ({
      type: 'repairVolume',
      node,
      disk,
      forceDismount: pick % 2 === 0,
    })),
  growArrayDisk: (world) =>
    rows(world, 'disk').map(({ number }) => ({ type: 'growArrayDisk', disk: number, byMb: 10_240 })),
  replaceArrayDisk: (world) =>
    rows(world, 'disk').map(({ number }) => ({ type: 'replaceArrayDisk', disk: number })),
  extendVolume: (world) => perNodeAndDisk(world, (node, disk) => ({ type: 'extendVolume', node, disk })),
  writeDiskSignature(world, pick) {
    const signature = pickFrom(
      [
        '0BADD15C',
        ...listDiskResources(world).map(({ parameters }) => getExpectedSignature(world, parameters)),
      ],
      pick,
    );
    return perNodeAndDisk(world, (node, disk) => ({ type: 'writeDiskSignature', node, disk, signature }));
  },
  setLocalDriveLetter: (world, pick) =>
    nodeNames(world).map((node) => ({
      type: 'setLocalDriveLetter',
      node,
      drive: 0,
      letter: pickFrom(['', 'S', 'U'], pick),
    })),
  replaceDiskResource: (world) =>
    listDiskResources(world).flatMap(({ name: resource }) =>
      listDiskResources(world).map(({ name: by }) => ({ type: 'replaceDiskResource', resource, by })),
    ),
  stopVolumeCheck: (world) => nodeNames(world).map((node) => ({ type: 'stopVolumeCheck', node })),
  convertFileSystem: (world) =>
    perNodeAndDisk(world, (node, disk) => ({ type: 'convertFileSystem', node, disk })),
} satisfies Readonly<Record<string, CommandGenerator>>;
