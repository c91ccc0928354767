import {
  type Command,
  computerLoad,
  findNodeByName,
  findResourceByName,
  freeDiskSpaceMb,
  getDiskSignature,
  getExpectedSignature,
  isLetterTakenLocally,
  listCurrentRiskReasons,
  listNodesWithDiskMounted,
  rows,
  volumeAccessPath,
  type World,
} from '#domain';
import type { ArrayStep, DiskStep } from './disk-schema.ts';
import type { ExpectationCheckResult } from './hardware.ts';
import { omitUndefined } from './properties.ts';
import type { Expectation } from './scenario-schema.ts';
import { scenarioSizeToMb } from './sizes.ts';

/** Returns the signature that a resource misses on the disk, or the disk's own if none does. */
function findWantedSignature(world: World, number: number): string {
  const disk = rows(world, 'disk').find((row) => row.number === number);
  if (disk === undefined) return '';
  const own = getDiskSignature(disk);
  const expected = rows(world, 'resource')
    .filter(({ parameters }) => parameters.disk === disk.id)
    .map(({ parameters }) => getExpectedSignature(world, parameters));
  return expected.find((signature) => signature !== own) ?? own;
}

export function arrayStepToCommand(step: ArrayStep, world: World): Command {
  const disk =
    typeof step.disk === 'number'
      ? step.disk
      : (world.entities.disk[findResourceByName(world, step.disk)?.parameters.disk ?? 'disk:']?.number ?? 0);
  return step.do === 'grow'
    ? { type: 'growArrayDisk', disk, byMb: scenarioSizeToMb(step.by) }
    : { type: 'replaceArrayDisk', disk };
}

/** Converts a Disk Management step to a command. */
export function diskStepToCommand(step: DiskStep, world: World): Command {
  const { node, disk } = step;
  if (step.do === 'format') {
    const { fileSystem = 'NTFS', letter = '', folder } = step;
    const label = `Disk ${disk}`;
    return {
      type: 'formatVolume',
      node,
      disk,
      fileSystem,
      label,
      letter,
      ...omitUndefined({ mountPath: folder }),
    };
  }
  if (step.do === 'letter') return { type: 'changeDriveLetter', node, disk, letter: step.letter };
  if (step.do === 'mount') return { type: 'addMountPoint', node, disk, path: step.folder };
  if (step.do === 'convert') return { type: 'convertDisk', node, disk, to: step.to };
  if (step.do === 'writeSignature')
    return { type: 'writeDiskSignature', node, disk, signature: findWantedSignature(world, disk) };
  const types = {
    extend: 'extendVolume',
    initialise: 'initialiseDisk',
    unmount: 'removeMountPoint',
    delete: 'deleteVolume',
    toNtfs: 'convertFileSystem',
  } as const;
  return { type: types[step.do], node, disk };
}

function isWithin(mb: number, { atLeast, atMost }: Expectation['free'] = {}): boolean {
  return (
    (atLeast === undefined || mb >= scenarioSizeToMb(atLeast)) &&
    (atMost === undefined || mb <= scenarioSizeToMb(atMost))
  );
}

/**
 * Checks a shared volume's size, free space, file system and mount path, and the computers that have it
 * mounted (L-41, L-57).
 */
export function checkVolume(
  world: World,
  { volume, fileSystem, at, heldBy, free, size }: Expectation,
): ExpectationCheckResult {
  const ofResource = findResourceByName(world, volume?.resource ?? '')?.parameters.disk;
  const disk = rows(world, 'disk').find(({ id, number }) => number === volume?.disk || id === ofResource);
  if (disk === undefined) return `disk ${volume?.disk ?? volume?.resource} does not exist`;
  if (!isWithin(freeDiskSpaceMb(world, disk), free) || !isWithin(disk.sizeMb, size))
    return `disk ${disk.number} has ${freeDiskSpaceMb(world, disk)} of ${disk.sizeMb} MB free`;
  const system = disk.volume?.fileSystem ?? 'none';
  if (fileSystem !== undefined && fileSystem !== system)
    return `the file system on disk ${disk.number} is ${system}`;
  const mountedOn = listNodesWithDiskMounted(world, disk.id);
  const path = volumeAccessPath(world, disk);
  const where = mountedOn.some((node) => isLetterTakenLocally(world, node, path)) ? '' : path;
  if (at !== undefined && at !== where)
    return `disk ${disk.number} ${where ? `is mounted at ${where}` : 'has no drive letter or mount path'}`;
  const holders = mountedOn.map((id) => world.entities.node[id]?.name ?? '');
  const matches =
    heldBy === undefined ||
    (holders.length === heldBy.length && holders.every((node) => heldBy.includes(node)));
  return matches ? null : `disk ${disk.number} is mounted on ${holders.join(', ') || 'no node'}`;
}

/** Checks a computer's CPU utilization, in percent (L-11). */
export function checkCpuUsage(
  world: World,
  { processors, atLeast, atMost }: Expectation,
): ExpectationCheckResult {
  const node = findNodeByName(world, processors?.node ?? '');
  if (node === undefined) return `computer ${processors?.node} does not exist`;
  const { cpuPercent } = computerLoad(world, node);
  const matches = cpuPercent >= (atLeast ?? 0) && cpuPercent <= (atMost ?? 100);
  return matches ? null : `CPU utilization on ${node.name} is ${cpuPercent}%`;
}

/** Checks whether a single point of failure or an overload risk exists. */
export function checkAvailabilityRisk(
  world: World,
  { risk, is = true }: Expectation,
): ExpectationCheckResult {
  const reasons = listCurrentRiskReasons(world);
  const isPresent = reasons.some((reason) => reason === risk);
  return isPresent === is ? null : `current risks: ${reasons.join(', ') || 'none'}`;
}
