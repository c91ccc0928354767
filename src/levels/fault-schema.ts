import { z } from 'zod';
import { type FaultKind, type FaultTarget, faultSpecs } from '#domain';
import { firewallTrafficKinds } from '#domain/selectors';
import {
  durationSchema,
  evsNameSchema,
  groupNameSchema,
  machineNameSchema,
  portNameSchema,
  siteNameSchema,
} from './field-schemas.ts';
import { partNameSchema } from './hardware-schema.ts';
import { durationToMs } from './units.ts';

const name = z.string().min(1).max(64);
const sides = z.array(z.array(machineNameSchema).min(1)).min(2);

/** Fault target schemas, by kind. */
const targets = {
  node: z.strictObject({ kind: z.literal('node'), node: machineNameSchema }).describe('A server.'),
  ownerOfEvs: z
    .strictObject({ kind: z.literal('ownerOfEvs') })
    .describe('The node that owns the first Exchange Virtual Server when the fault occurs.'),
  ownerOfGroup: z
    .strictObject({ kind: z.literal('ownerOfGroup'), group: groupNameSchema })
    .describe('The node that owns the group when the fault occurs.'),
  port: z.strictObject({ kind: z.literal('port'), port: portNameSchema }).describe('A port.'),
  device: z.strictObject({ kind: z.literal('device'), device: machineNameSchema }).describe('A device.'),
  part: z
    .strictObject({ kind: z.literal('part'), part: partNameSchema })
    .describe('A replaceable part, or a feed, PDU or UPS.'),
  site: z.strictObject({ kind: z.literal('site'), site: siteNameSchema }).describe('All devices at a site.'),
  disk: z
    .strictObject({ kind: z.literal('disk'), letter: z.string().regex(/^[A-Z]$/, 'driveLetter') })
    .describe('A shared disk.'),
  resource: z
    .strictObject({
      kind: z.literal('resource'),
      resource: name.describe(
        'The name of a cluster resource. It does not need to exist when the level starts.',
      ),
      seenBy: z
        .enum(['looksAlive', 'isAlive'])
        .optional()
        .describe('The health check that detects the resource failure. Defaults to `isAlive`.'),
      takes: durationSchema
        .optional()
        .describe('The time that chkdsk needs to check a dirty volume. Defaults to four minutes.'),
      node: machineNameSchema
        .optional()
        .describe(
          'The node on which a USB disk takes the drive letter. Defaults to every node that does not own the disk.',
        ),
    })
    .describe('A cluster resource.'),
  network: z
    .strictObject({
      kind: z.literal('network'),
      network: name.describe('The name of a cluster network.'),
      between: sides.optional().describe('The sets of nodes that can no longer communicate with each other.'),
    })
    .describe('A cluster network.'),
  evs: z
    .strictObject({
      kind: z.literal('evs'),
      evs: evsNameSchema,
      storageGroup: z
        .string()
        .min(1)
        .max(64)
        .optional()
        .describe('The storage group that a database fault affects.'),
      store: z
        .string()
        .min(1)
        .max(64)
        .optional()
        .describe('The store that a database fault affects. Defaults to the first store with mailboxes.'),
      writesMb: z
        .int()
        .min(1)
        .max(10_485_760)
        .optional()
        .describe('The logs that a mail loop writes, in MB. Defaults to 5120.'),
      takes: durationSchema
        .optional()
        .describe('The time required to replay the outstanding transaction logs.'),
    })
    .describe('An Exchange Virtual Server.'),
  cluster: z
    .strictObject({
      kind: z.literal('cluster'),
      between: sides
        .optional()
        .describe('The sets of nodes that a firewall separates. Defaults to all nodes.'),
      blocks: z
        .array(z.enum(firewallTrafficKinds))
        .min(1)
        .optional()
        .describe('The traffic that a firewall blocks. Defaults to RPC.'),
    })
    .describe('The entire cluster.'),
} satisfies Readonly<Record<FaultTarget['kind'], z.ZodObject>>;

type TargetSchema = (typeof targets)[keyof typeof targets];

/** Accepts any fault kind that the engine supports. */
export const faultKindSchema = z.enum(Object.keys(faultSpecs) as [FaultKind, ...FaultKind[]]);

export const faultTargetSchema = z.discriminatedUnion(
  'kind',
  Object.values(targets) as [TargetSchema, ...TargetSchema[]],
);

/** Converts a YAML fault target to the engine's format. */
export function toFaultTarget(target: z.output<typeof faultTargetSchema>): FaultTarget {
  if (!('takes' in target)) return target as FaultTarget;
  const { takes, ...fields } = target;
  return (takes === undefined ? fields : { ...fields, takesMs: durationToMs(takes) }) as FaultTarget;
}
