import { z } from 'zod';
import { clientKinds } from '#domain';
import { scenarioSizePattern } from './sizes.ts';

const name = z.string().min(1);
const disk = z.number().int().min(1);

/** A size such as `500MB` or `20GB`. */
export const sizeSchema = z.string().regex(scenarioSizePattern, 'size');
const sizeBounds = z.strictObject({ atLeast: sizeSchema.optional(), atMost: sizeSchema.optional() });

const computer = z.union([name, z.strictObject({ name, domain: z.boolean().optional() })]);

/** The `given` fields that describe the environment outside the cluster. */
export const nonClusterGivenFields = {
  /** Non-clustered computers that can access the shared disks. */
  computers: z.array(computer).max(8).optional(),
  /**
   * The relative share of users for each client type. Defaults to Outlook only. NLB hosts act as the
   * front-end servers for browser clients (B-29).
   */
  clients: z.partialRecord(z.enum(clientKinds), z.number().int().min(1).max(100)).optional(),
  /** Shared disks without a volume, numbered after the cluster's disks. */
  spareDisks: z.array(z.enum(['new', 'gpt', 'dynamic'])).optional(),
};

const mountFields = { letter: name.optional(), folder: name.optional() };

/** An action in Disk Management. */
export const diskStepSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('initialise'), node: name, disk }),
  z.strictObject({
    do: z.literal('format'),
    node: name,
    disk,
    fileSystem: z.enum(['NTFS', 'FAT32']).optional(),
    ...mountFields,
  }),
  z.strictObject({ do: z.literal('letter'), node: name, disk, letter: name }),
  z.strictObject({ do: z.literal('mount'), node: name, disk, folder: name }),
  z.strictObject({ do: z.literal('unmount'), node: name, disk }),
  z.strictObject({ do: z.literal('delete'), node: name, disk }),
  z.strictObject({ do: z.literal('convert'), node: name, disk, to: z.enum(['basic', 'dynamic', 'mbr']) }),
  z.strictObject({ do: z.literal('toNtfs'), node: name, disk }),
  z.strictObject({ do: z.literal('extend'), node: name, disk }),
  z.strictObject({ do: z.literal('writeSignature'), node: name, disk }),
]);

/** A LUN, identified by its disk number or by the name of its Physical Disk resource. */
const lun = z.union([disk, name]);

/** An action on the storage array. */
export const arrayStepSchema = z.discriminatedUnion('do', [
  z.strictObject({ do: z.literal('grow'), disk: lun, by: sizeSchema }),
  z.strictObject({ do: z.literal('replace'), disk: lun }),
]);

/** The `expect` fields for volumes, CPU utilization and risks. */
export const environmentExpectationFields = {
  volume: z.strictObject({ disk: disk.optional(), resource: name.optional() }).optional(),
  free: sizeBounds.optional(),
  size: sizeBounds.optional(),
  fileSystem: z.enum(['NTFS', 'FAT32', 'RAW', 'none']).optional(),
  at: z.string().optional(),
  heldBy: z.array(name).optional(),
  processors: z.strictObject({ node: name }).optional(),
  risk: z.enum(['node', 'path', 'network', 'power', 'quorum', 'load']).optional(),
};

export type DiskStep = z.output<typeof diskStepSchema>;
export type ArrayStep = z.output<typeof arrayStepSchema>;
