import { z } from 'zod';
import type { Command, World } from '#domain';
import {
  findResourceByName,
  freeDiskSpaceMb,
  getDiskSignature,
  getExpectedSignature,
  isLetterTakenLocally,
  listNodesWithDiskMounted,
  rows,
  volumeAccessPath,
} from '#domain/selectors';
import { defineExpectation, defineNodeStep, defineStep } from '../definitions.ts';
import { nameSchema, namesSchema, scenarioSizeToMb, sizeSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';
import { haveSameNames } from '../states.ts';
import { fieldsReferTo } from '../validator.ts';

const diskNumber = z.number().int().min(1);
const diskFields = { node: nameSchema, disk: diskNumber };

/** An action in Disk Management. */
const diskStepSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('initialise'), ...diskFields }),
  z.strictObject({
    do: z.literal('format'),
    ...diskFields,
    fileSystem: z.enum(['NTFS', 'FAT32']).optional(),
    letter: nameSchema.optional(),
    folder: nameSchema.optional(),
  }),
  z.strictObject({ do: z.literal('letter'), ...diskFields, letter: nameSchema }),
  z.strictObject({ do: z.literal('mount'), ...diskFields, folder: nameSchema }),
  z.strictObject({ do: z.literal('unmount'), ...diskFields }),
  z.strictObject({ do: z.literal('delete'), ...diskFields }),
  z.strictObject({ do: z.literal('convert'), ...diskFields, to: z.enum(['basic', 'dynamic', 'mbr']) }),
  z.strictObject({ do: z.literal('toNtfs'), ...diskFields }),
  z.strictObject({ do: z.literal('extend'), ...diskFields }),
  z.strictObject({ do: z.literal('writeSignature'), ...diskFields }),
]);

type DiskStep = z.output<typeof diskStepSchema>;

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

/** Converts a Disk Management step to a command. */
function diskStepToCommand(step: DiskStep, world: World): Command {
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

/** The steps for shared volumes. */
export const volumeSteps = {
  /**
   * Performs an action on the disk with the specified number. `extend` works like DiskPart (H-21), and
   * `writeSignature` restores the signature that the cluster expects (H-31).
   */
  disks: defineStep(diskStepSchema, (step, { world }) => [diskStepToCommand(step, world)], {
    validate: fieldsReferTo('node'),
  }),
  /** Ends the automatic `chkdsk` run on a node. The volume remains dirty (H-10). */
  stopCheck: defineNodeStep((node) => [{ type: 'stopVolumeCheck', node }]),
  /**
   * Runs the Server Cluster Recovery Utility, so that the dependents of `resource` depend on `by` instead.
   * The old resource remains, and no data is restored (H-32, H-33).
   */
  recoverDisk: defineStep(
    z.strictObject({ resource: nameSchema, by: nameSchema }),
    (step) => [{ type: 'replaceDiskResource', ...step }],
    {
      validate(step, validator) {
        for (const key of ['resource', 'by'] as const) validator.at(key).requireName('resource', step[key]);
      },
    },
  ),
};

const sizeBounds = z.strictObject({ atLeast: sizeSchema.optional(), atMost: sizeSchema.optional() });

/** Logs change the free space all the time, so a bound in gigabytes applies to the nearest 0.1 GB. */
const toleranceMb = (size: string): number => (/GB$/i.test(size) ? 1024 / 20 : 0);

function isWithin(mb: number, { atLeast, atMost }: z.output<typeof sizeBounds> = {}): boolean {
  return (
    (atLeast === undefined || mb >= scenarioSizeToMb(atLeast) - toleranceMb(atLeast)) &&
    (atMost === undefined || mb <= scenarioSizeToMb(atMost) + toleranceMb(atMost))
  );
}

export const volumeExpectations = {
  /**
   * A shared volume's size, free space and file system, and the exact list of computers that have it mounted
   * (L-41, L-57). `at` is its drive letter or mount path, or `""` if it has none or a local drive uses the
   * letter (H-36). A bound in gigabytes applies to the nearest 0.1 GB.
   */
  volume: defineExpectation({
    schema: z.strictObject({ disk: diskNumber.optional(), resource: nameSchema.optional() }),
    properties: {
      free: sizeBounds,
      size: sizeBounds,
      fileSystem: z.enum(['NTFS', 'FAT32', 'RAW', 'none']),
      at: z.string(),
      heldBy: namesSchema,
    },
    validate: fieldsReferTo('resource'),
    check(world, volume, { fileSystem, at, heldBy, free, size }) {
      const ofResource = findResourceByName(world, volume.resource ?? '')?.parameters.disk;
      const disk = rows(world, 'disk').find(({ id, number }) => number === volume.disk || id === ofResource);
      if (disk === undefined) return `disk ${volume.disk ?? volume.resource} does not exist`;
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
      const matches = heldBy === undefined || haveSameNames(holders, heldBy);
      return matches ? null : `disk ${disk.number} is mounted on ${holders.join(', ') || 'no node'}`;
    },
  }),
};
