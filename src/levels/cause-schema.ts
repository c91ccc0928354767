import { z } from 'zod';
import { causeKinds, causeRoles, faultKinds, faultSpecs, type WeaknessId, weaknessIds } from '#domain';
import { clueSchema } from './clue-schema.ts';
import { objectiveConditionSchema } from './condition-schema.ts';
import { groupNameSchema, machineNameSchema, portNameSchema, slugSchema } from './field-schemas.ts';

const objectName = z.string().min(1).max(100);

/** The faults that affect the cluster as a whole, so that a condition needs no target. */
const clusterFaultKinds = faultKinds.filter((kind) => faultSpecs[kind].targets === 'cluster');

const fixConditionSchema = z.discriminatedUnion('kind', [
  ...objectiveConditionSchema.options,
  z.strictObject({ kind: z.literal('nodeReady'), node: machineNameSchema.optional() }),
  z.strictObject({ kind: z.literal('canHost'), group: groupNameSchema, node: machineNameSchema }),
  z.strictObject({ kind: z.literal('heartbeatPath'), network: objectName }),
  z.strictObject({ kind: z.literal('webResponds'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('noFault'), faultKind: z.enum(clusterFaultKinds) }),
  z.strictObject({ kind: z.literal('startedNormally') }),
  z.strictObject({ kind: z.literal('portConnected'), port: portNameSchema }),
  z.strictObject({
    kind: z.literal('noWeakness'),
    weakness: z.enum(weaknessIds as readonly [WeaknessId, ...WeaknessId[]]),
    subject: objectName,
  }),
]);

/** A problem that the trainee can diagnose and fix. */
export const causeSchema = z.strictObject({
  id: slugSchema,
  for: slugSchema.optional().describe('Limits this entry to runs that include the specified variant.'),
  role: z.enum(causeRoles).describe('The part that the cause plays. A correct report names a root cause.'),
  kind: z.enum(causeKinds).describe("The cause as it appears in the incident report's list."),
  otherKinds: z
    .array(z.enum(causeKinds))
    .max(5)
    .optional()
    .describe("Other entries in the incident report's list that also describe the cause correctly."),
  components: z
    .array(objectName)
    .max(10)
    .default([])
    .describe("The components that a correct report can name. Defaults to the fault's target."),
  fault: slugSchema
    .optional()
    .describe('The fault or colleague action that creates the cause. By default, it exists from the start.'),
  fixed: z
    .array(fixConditionSchema)
    .max(5)
    .default([])
    .describe('The conditions that show that the cause is fixed. Omit them if no repair is needed.'),
  required: z.boolean().default(false).describe('Whether gold requires the cause to be fixed.'),
  clues: z.array(clueSchema).max(5).default([]).describe('The evidence that leads the trainee to the cause.'),
});
