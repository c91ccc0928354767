import { z } from 'zod';
import { causeKinds, causeRoles, faultKinds, faultSpecs } from '#domain';
import { clueSchema, weaknessIdSchema } from './clue-schema.ts';
import { objectiveConditionSchema } from './condition-schema.ts';
import { groupNameSchema, machineNameSchema, portNameSchema, slugSchema } from './field-schemas.ts';
import { plannedSettingSchema } from './plan-schema.ts';

const objectName = z.string().min(1).max(100);

/** The faults that affect the cluster as a whole, so that a condition needs no target. */
const clusterFaultKinds = faultKinds.filter((kind) => faultSpecs[kind].targets === 'cluster');

export const fixConditionSchema = z.discriminatedUnion('kind', [
  ...objectiveConditionSchema.options,
  ...plannedSettingSchema.options,
  z
    .strictObject({ kind: z.literal('nodeReady'), node: machineNameSchema.optional() })
    .describe('The node is up and connected to the clients. It defaults to the target of `fault`.'),
  z
    .strictObject({ kind: z.literal('canHost'), group: groupNameSchema, node: machineNameSchema })
    .describe("Nothing prevents the group's resources from coming online on the node."),
  z
    .strictObject({ kind: z.literal('heartbeatPath'), network: objectName })
    .describe('All nodes can exchange heartbeats over the network.'),
  z
    .strictObject({ kind: z.literal('devicesLinked'), from: machineNameSchema, to: machineNameSchema })
    .describe('A working network connects the two devices.'),
  z
    .strictObject({ kind: z.literal('webResponds'), node: machineNameSchema })
    .describe('Windows is running, and the web service responds.'),
  z
    .strictObject({ kind: z.literal('noFault'), faultKind: z.enum(clusterFaultKinds) })
    .describe('A fault that targets the whole cluster is no longer present.'),
  z
    .strictObject({ kind: z.literal('startedNormally') })
    .describe('The cluster was not started with `/fixquorum` or `/noquorumlogging`.'),
  z
    .strictObject({ kind: z.literal('portConnected'), port: portNameSchema })
    .describe('A cable is plugged into the port.'),
  z
    .strictObject({
      kind: z.literal('noWeakness'),
      weakness: weaknessIdSchema,
      subject: objectName,
    })
    .describe('The object does not have this weakness.'),
]);

/** A problem that the trainee can diagnose and fix. */
export const causeSchema = z.strictObject({
  id: slugSchema.describe('The ID under which the text files describe the cause.'),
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
    .describe(
      "The components that a correct report can name: devices, networks, groups, resources, storage groups, stores, `service-account`, `active-directory`, `dns-service` or `router`. Defaults to the fault's target.",
    ),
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
