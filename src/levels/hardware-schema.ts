import { z } from 'zod';
import type { RaidLevel, RaidSetup, WorldSetup } from '#domain';
import { partKinds, raidLevels } from '#domain/selectors';
import { MAX_BAYS } from './device-models.ts';

const DEFAULT_DRIVE_SIZE = '72GB';

export const driveSizeSchema = z
  .string()
  .regex(/^(?:[1-9]\d{0,2}|1\d{3}|2000)GB$/, 'driveSize')
  .describe('The size of a drive in whole gigabytes, such as 72GB.');

export const driveSizeToGb = (size: string): number => Number.parseInt(size, 10);

export const raidFields = {
  level: z.literal([0, 1, 5, 6, ...raidLevels]).describe('The RAID level.'),
  drives: z
    .int()
    .min(2)
    .max(MAX_BAYS)
    .describe(
      'The number of drives: exactly 2 for RAID 1, at least 3 for RAID 5 and 4 for RAID 6, and an even number from 4 for RAID 1+0.',
    ),
  size: driveSizeSchema
    .optional()
    .describe('The size of each drive. Defaults to 72GB, and does not change the size of the disk.'),
};

export const raidSchema = z
  .strictObject(raidFields)
  .describe(
    "The RAID set behind the disk. An array's bays are numbered from 1 across its disks, in the listed order.",
  );

export const toRaidSetup = ({
  level,
  drives,
  size = DEFAULT_DRIVE_SIZE,
}: z.output<typeof raidSchema>): RaidSetup => ({
  level: String(level) as RaidLevel,
  drives,
  driveGb: driveSizeToGb(size),
});

export const partNameSchema = z
  .string()
  .min(1)
  .max(64)
  .describe(
    'A part, such as ARRAY1/bay3, ARRAY1/controllerA, ARRAY1/battery, NODE1/psu1, NODE1/hba1 or NODE1/hba1/cable.',
  );

export const ratingSchema = z.int().min(50).max(100_000);

export const sparesSchema = z
  .strictObject({
    stock: z
      .array(
        z.strictObject({
          part: z.enum(partKinds).describe('The kind of part.'),
          size: driveSizeSchema.optional().describe('The size of a drive. Defaults to 72GB.'),
          count: z
            .int()
            .min(0)
            .max(20)
            .optional()
            .describe('The quantity available. If omitted, the supply is unlimited.'),
        }),
      )
      .max(12)
      .default([])
      .describe('The parts on the cart. The technician delivers any other part in 20 minutes.'),
    selfService: z
      .boolean()
      .optional()
      .describe('Whether the technician leaves the repair of servers and storage arrays to the trainee.'),
  })
  .describe('The spares cart.');

export function toSparesCart({
  stock,
  selfService,
}: z.output<typeof sparesSchema>): NonNullable<WorldSetup['spares']> {
  return {
    stock: stock.map(({ part, size = DEFAULT_DRIVE_SIZE, count = null }) => ({
      kind: part,
      ...(part === 'drive' && { sizeGb: driveSizeToGb(size) }),
      left: count,
    })),
    ...(selfService === true && { isSelfService: true }),
  };
}
