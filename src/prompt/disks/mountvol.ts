import type { Command, ComputerNode, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { findMountedVolume } from '../files/drives.ts';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  systemLine,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { listDiskViews, type ServerDiskView } from './disk-views.ts';

/** Returns the volume GUID path for a disk number. The system volume is number 0. */
function volumeId(number: number): string {
  return `\\\\?\\Volume{6f1a2c40-5b7e-11d8-a0c3-${number.toString(16).padStart(12, '0')}}\\`;
}

/** Returns the volumes that this node can access, excluding disks owned by another cluster node. */
function accessibleVolumes(world: World, node: ComputerNode): readonly ServerDiskView[] {
  return listDiskViews(world, node).filter(({ volume }) => volume !== null);
}

/** Returns the volume's drive letter and mount point on this node. */
function mountPointsOf({ volume }: ServerDiskView): readonly string[] {
  const { letter = '', path = '' } = volume ?? {};
  return [...(letter === '' ? [] : [`${letter}:\\`]), ...(path === '' ? [] : [`${path}\\`])];
}

function listing(world: World, node: ComputerNode): readonly PromptOutputItem[] {
  const rows = accessibleVolumes(world, node).map((disk) => ({ ...disk, mountPoints: mountPointsOf(disk) }));
  return rows.flatMap(({ number, mountPoints }) => [
    rawLine(`    ${volumeId(number)}`),
    ...(mountPoints.length === 0
      ? [messageLine('mountvol.noPlace')]
      : mountPoints.map((mountPoint) => rawLine(`        ${mountPoint}`))),
    blankLine,
  ]);
}

const isRoot = (mountPoint: string): boolean => /^[A-Za-z]:\\?$/.test(mountPoint);

const submit = (command: Command): ProgramResponse =>
  commandResponse({ commands: [command], tellsWarnings: true, formatError: () => [] });

function remove(world: World, node: ComputerNode, mountPoint: string): ProgramResponse {
  const volume = findMountedVolume(world, node, mountPoint);
  if (volume === undefined) return outputResponse([messageLine('mountvol.noVolume')], 1);
  const { number, drive } = volume;
  if (number === 0) return outputResponse([messageLine('mountvol.systemVolume')], 1);
  if (drive !== undefined) return submit({ type: 'setLocalDriveLetter', node: node.name, drive, letter: '' });
  const type = isRoot(mountPoint) ? 'removeDriveLetter' : 'removeMountPoint';
  return submit({ type, node: node.name, disk: number });
}

function mount(world: World, node: ComputerNode, mountPoint: string, volume: string): ProgramResponse {
  const wanted = volume.replace(/\\?$/, '\\').toLowerCase();
  const disk = accessibleVolumes(world, node).find(({ number }) => volumeId(number).toLowerCase() === wanted);
  if (disk === undefined) return outputResponse([messageLine('mountvol.noVolume')], 1);
  const { number, drive } = disk;
  if (number === 0) return outputResponse([messageLine('mountvol.systemVolume')], 1);
  if (!isRoot(mountPoint))
    return drive === undefined
      ? submit({ type: 'addMountPoint', node: node.name, disk: number, path: mountPoint })
      : outputResponse([systemLine('mountvol.usbFolder')], 1);
  if (mountPointsOf(disk).some(isRoot)) return outputResponse([messageLine('mountvol.hasLetter')], 1);
  const letter = mountPoint.slice(0, 1).toUpperCase();
  return submit(
    drive === undefined
      ? { type: 'changeDriveLetter', node: node.name, disk: number, letter }
      : { type: 'setLocalDriveLetter', node: node.name, drive, letter },
  );
}

/**
 * Simulates `mountvol`, which lists and creates mount points. `/d` removes one, and `/l` displays its volume
 * name (L-14).
 */
export const mountvol: Program = ({ world, at, words }) => {
  const node = findNodeByName(world, at.node);
  const [mountPoint = '', volumeOrSwitch = '', ...more] = words.map(stripQuotes);
  if (node === undefined) return outputResponse([], 1);
  if (mountPoint === '')
    return outputResponse([
      messageLine('help.mountvol'),
      blankLine,
      messageLine('mountvol.heading'),
      blankLine,
      ...listing(world, node),
    ]);
  if (mountPoint === '/?') return outputResponse([messageLine('help.mountvol')]);
  if (volumeOrSwitch === '' || more.length > 0) return outputResponse([messageLine('help.mountvol')], 1);
  if (/^\/d$/i.test(volumeOrSwitch)) return remove(world, node, mountPoint);
  if (!/^\/l$/i.test(volumeOrSwitch)) return mount(world, node, mountPoint, volumeOrSwitch);
  const number = findMountedVolume(world, node, mountPoint)?.number;
  return number === undefined
    ? outputResponse([messageLine('mountvol.noVolume')], 1)
    : outputResponse([rawLine(`    ${volumeId(number)}`)]);
};
