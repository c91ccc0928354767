import { z } from 'zod';
import { type FaultKind, type FaultTarget, faultSpecs } from '#domain';
import { duration, groupName, machineName, portName, serverName } from './field-schemas.ts';
import { durationMs } from './units.ts';

const name = z.string().min(1).max(64);

/** Fault target schemas, by kind. */
const targets = {
  node: z.strictObject({ kind: z.literal('node'), node: machineName }),
  ownerOfEvs: z.strictObject({ kind: z.literal('ownerOfEvs') }),
  ownerOfGroup: z.strictObject({ kind: z.literal('ownerOfGroup'), group: groupName }),
  port: z.strictObject({ kind: z.literal('port'), port: portName }),
  device: z.strictObject({ kind: z.literal('device'), device: machineName }),
  disk: z.strictObject({ kind: z.literal('disk'), letter: z.string().regex(/^[A-Z]$/, 'driveLetter') }),
  resource: z.strictObject({
    kind: z.literal('resource'),
    resource: name.describe(
      'The name of a cluster resource. It does not need to exist when the level starts.',
    ),
    seenBy: z
      .enum(['looksAlive', 'isAlive'])
      .optional()
      .describe('The health check that detects the resource failure.'),
  }),
  network: z.strictObject({
    kind: z.literal('network'),
    network: name.describe('The name of a cluster network.'),
    between: z
      .array(z.array(machineName).min(1))
      .min(2)
      .optional()
      .describe('The sets of nodes that can no longer communicate with each other.'),
  }),
  evs: z.strictObject({
    kind: z.literal('evs'),
    evs: serverName,
    takes: duration.optional().describe('The time required to replay the outstanding transaction logs.'),
  }),
  cluster: z.strictObject({ kind: z.literal('cluster') }),
} satisfies Readonly<Record<FaultTarget['kind'], z.ZodObject>>;

type TargetSchema = (typeof targets)[keyof typeof targets];

/** The fault target kinds, used for spelling suggestions. */
export const targetKinds = Object.keys(targets) as FaultTarget['kind'][];

/** Accepts any fault kind that the engine supports. */
export const faultKind = z.enum(Object.keys(faultSpecs) as [FaultKind, ...FaultKind[]]);

export const faultTarget = z.discriminatedUnion(
  'kind',
  Object.values(targets) as [TargetSchema, ...TargetSchema[]],
);

/** Converts a YAML fault target to the engine's format. */
export function toFaultTarget(target: z.output<typeof faultTarget>): FaultTarget {
  if (target.kind !== 'evs') return target as FaultTarget;
  const { takes, ...evs } = target;
  return takes === undefined ? evs : { ...evs, takesMs: durationMs(takes) };
}
