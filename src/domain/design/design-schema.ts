import { z } from 'zod/mini';

/** The limits of a design. They bound the time that the failure test needs. */
export const designLimits = {
  devices: 40,
  cables: 160,
  nodes: 8,
  controllers: 8,
  virtualServers: 7,
  consoleChanges: 50,
  attempts: 30,
} as const;

const name = () => z.string().check(z.minLength(1), z.maxLength(40));
const listOf = <T extends z.ZodMiniType>(item: T, limit: number) => z.array(item).check(z.maxLength(limit));

export const designSheetSchema = () =>
  z.strictObject({
    quorum: z.enum(['disk', 'majorityNodeSet']),
    array: z.nullable(name()),
    mirror: z.nullable(name()),
    raid: z.optional(z.enum(['5', '1+0', '6'])),
    hasHotSpare: z.optional(z.boolean()),
    virtualServers: listOf(
      z.strictObject({ activeNode: name(), standbyNodes: listOf(name(), designLimits.devices) }),
      designLimits.virtualServers,
    ),
    failoverThreshold: z.int().check(z.gte(0), z.lte(100)),
    allowsFailback: z.boolean(),
    consoleChanges: listOf(z.looseObject({ type: name() }), designLimits.consoleChanges),
  });

export const designSchema = () =>
  z.strictObject({
    devices: listOf(
      z.strictObject({ name: name(), model: name(), rack: name(), unit: z.int() }),
      designLimits.devices,
    ),
    cards: listOf(z.strictObject({ device: name(), slot: z.int(), card: name() }), designLimits.cables),
    cables: listOf(
      z.strictObject({ kind: z.enum(['lan', 'crossover', 'fc', 'scsi', 'power']), from: name(), to: name() }),
      designLimits.cables,
    ),
    sheet: designSheetSchema(),
  });
