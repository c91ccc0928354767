import {
  type ComputerNode,
  canModifyDisk,
  type Disk,
  findDiskByLetterOrMountPath,
  findNodeByName,
  listNodesWithDiskMounted,
  mountPath,
  visibleDisks,
  type World,
} from '#domain';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** Returns the volume GUID path for a disk number. The system volume is number 0. */
function volumeId(number: number): string {
  return `\\\\?\\Volume{6f1a2c40-5b7e-11d8-a0c3-${number.toString(16).padStart(12, '0')}}\\`;
}

/** Returns the volumes that this node can access, excluding disks owned by another cluster node. */
function accessibleVolumes(world: World, node: ComputerNode): readonly Disk[] {
  return visibleDisks(world, node.id).filter(
    (disk) => disk.volume !== null && canModifyDisk(world, node.id, disk.id),
  );
}

/** Returns the volume's drive letter and mount point on this node. */
function mountPointsOf(world: World, node: ComputerNode, disk: Disk): readonly string[] {
  if (!listNodesWithDiskMounted(world, disk.id).includes(node.id)) return [];
  const letter = disk.volume?.letter ?? '';
  const path = mountPath(world, disk);
  return [...(letter === '' ? [] : [`${letter}:\\`]), ...(path === '' ? [] : [`${path}\\`])];
}

function listing(world: World, node: ComputerNode): readonly PromptOutputItem[] {
  const rows = [
    { number: 0, places: ['C:\\'] },
    ...accessibleVolumes(world, node).map((disk) => ({
      number: disk.number,
      places: mountPointsOf(world, node, disk),
    })),
  ];
  return rows.flatMap(({ number, places: mountPoints }) => [
    rawLine(`    ${volumeId(number)}`),
    ...(mountPoints.length === 0
      ? [messageLine('mountvol.noPlace')]
      : mountPoints.map((mountPoint) => rawLine(`        ${mountPoint}`))),
    blankLine,
  ]);
}

const isRoot = (mountPoint: string): boolean => /^[A-Za-z]:\\?$/.test(mountPoint);

/** Returns the disk number of the volume mounted at a path, or null if there is none. */
function volumeAt(world: World, node: ComputerNode, mountPoint: string): number | null {
  if (/^c:\\?$/i.test(mountPoint)) return 0;
  const disk = findDiskByLetterOrMountPath(world, mountPoint.replace(/:?\\?$/, ''));
  return disk === undefined || !listNodesWithDiskMounted(world, disk.id).includes(node.id)
    ? null
    : disk.number;
}

function remove(world: World, node: ComputerNode, mountPoint: string): ProgramResponse {
  const number = volumeAt(world, node, mountPoint);
  if (number === null) return outputResponse([messageLine('mountvol.noVolume')], 1);
  if (number === 0) return outputResponse([messageLine('mountvol.systemVolume')], 1);
  const type = isRoot(mountPoint) ? 'removeDriveLetter' : 'removeMountPoint';
  return commandResponse({
    commands: [{ type, node: node.name, disk: number }],
    tellsWarnings: true,
    formatError: () => [],
  });
}

function mount(world: World, node: ComputerNode, mountPoint: string, volume: string): ProgramResponse {
  const wanted = volume.replace(/\\?$/, '\\').toLowerCase();
  const disk = accessibleVolumes(world, node).find(({ number }) => volumeId(number).toLowerCase() === wanted);
  if (disk === undefined && wanted !== volumeId(0).toLowerCase())
    return outputResponse([messageLine('mountvol.noVolume')], 1);
  if (disk === undefined) return outputResponse([messageLine('mountvol.systemVolume')], 1);
  const on = { node: node.name, disk: disk.number };
  if (!isRoot(mountPoint))
    return commandResponse({
      commands: [{ type: 'addMountPoint', ...on, path: mountPoint }],
      tellsWarnings: true,
      formatError: () => [],
    });
  const hasLetter = mountPointsOf(world, node, disk).some(isRoot);
  if (hasLetter) return outputResponse([messageLine('mountvol.hasLetter')], 1);
  return commandResponse({
    commands: [{ type: 'changeDriveLetter', ...on, letter: mountPoint.slice(0, 1).toUpperCase() }],
    tellsWarnings: true,
    formatError: () => [],
  });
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
  const number = volumeAt(world, node, mountPoint);
  return number === null
    ? outputResponse([messageLine('mountvol.noVolume')], 1)
    : outputResponse([rawLine(`    ${volumeId(number)}`)]);
};
