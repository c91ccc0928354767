import { z } from 'zod';
import { faultKindSchema } from './fault-schema.ts';
import { evsNameSchema, groupNameSchema, machineNameSchema, slugSchema } from './field-schemas.ts';

const resourceTypes = [
  'IP Address',
  'Network Name',
  'Physical Disk',
  'Distributed Transaction Coordinator',
  'Microsoft Exchange System Attendant',
  'Microsoft Exchange Information Store',
] as const;

const count = z.int().min(1).max(8);
const groups = z.array(groupNameSchema).min(1).max(20).describe('The groups that the policy applies to.');
const cables = z.enum(['power', 'network', 'storage']);
const pack = z.int().min(1).max(2).describe('The Exchange service pack number.');

/** A condition that completes an objective or triggers a fault. */
export const objectiveConditionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('clusterFormed'), nodes: count }),
  z.strictObject({ kind: z.literal('resourceTypeOnline'), resourceType: z.enum(resourceTypes) }),
  z.strictObject({ kind: z.literal('exchangeInstalled'), nodes: count }),
  z.strictObject({ kind: z.literal('nodesUpdated'), pack, nodes: count }),
  z.strictObject({ kind: z.literal('evsUpgraded'), evs: evsNameSchema, pack }),
  z.strictObject({ kind: z.literal('evsOnline'), count }),
  z.strictObject({ kind: z.literal('everyoneServed') }),
  z.strictObject({ kind: z.literal('shiftOver') }),
  z.strictObject({ kind: z.literal('designSubmitted') }),
  z.strictObject({
    kind: z.literal('groupOnline'),
    group: groupNameSchema,
    on: z
      .array(machineNameSchema)
      .min(1)
      .max(8)
      .optional()
      .describe('The nodes that can host the group. By default, any node is accepted.'),
    moved: z
      .boolean()
      .optional()
      .describe('Requires a deliberate move. A failover, or a move during an incident, does not count.'),
  }),
  z.strictObject({
    kind: z.literal('groupsOnline'),
    groups: z.array(groupNameSchema).min(2).max(20).describe('The groups that must be online.'),
    atMost: count
      .optional()
      .describe('The maximum number of these groups per node. By default, there is no limit.'),
  }),
  z.strictObject({ kind: z.literal('failoverRing'), groups }),
  z.strictObject({ kind: z.literal('failoverSpread'), groups, node: machineNameSchema }),
  z.strictObject({ kind: z.literal('randomFailover'), groups }),
  z.strictObject({ kind: z.literal('failoverToPassive'), groups }),
  z.strictObject({ kind: z.literal('evsRemoved'), evs: z.string().min(1).max(15) }),
  z.strictObject({ kind: z.literal('exchangeRemoved'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('nodeEvicted'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('nodesBackedUp'), nodes: count }),
  z.strictObject({ kind: z.literal('faultSurvived'), fault: slugSchema }),
  z.strictObject({ kind: z.literal('faultMended'), fault: slugSchema }),
  z.strictObject({
    kind: z.literal('initialFaultRepaired'),
    faultKind: faultKindSchema,
    target: z
      .string()
      .min(1)
      .max(100)
      .describe('The name of the object on which a setup step injects the fault.'),
  }),
  z.strictObject({ kind: z.literal('redundancyRestored') }),
  z.strictObject({ kind: z.literal('failbackAllowed'), group: z.string().min(1).max(100) }),
  z.strictObject({
    kind: z.literal('mailboxesOn'),
    evs: evsNameSchema,
    atLeast: z.int().min(1),
    separateLogs: z
      .boolean()
      .optional()
      .describe('Counts only storage groups whose logs and databases are on separate disks.'),
  }),
  z.strictObject({ kind: z.literal('separateStorageGroup'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('serverAvailable'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('storesMaintained'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('maintenancePlanned'), evs: evsNameSchema }),
  z.strictObject({
    kind: z.literal('storesBackedUp'),
    evs: evsNameSchema,
    fresh: z
      .boolean()
      .optional()
      .describe("Requires a full backup during the run, after each store's last outage or merge."),
    beforePack: pack
      .optional()
      .describe('Requires a fresh backup before this service pack is installed during the run.'),
  }),
  z.strictObject({
    kind: z.literal('backupsScheduled'),
    evs: evsNameSchema,
    outsideMaintenance: z
      .boolean()
      .optional()
      .describe('Ignores backups that would run between 00:00 and 05:00.'),
  }),
  z.strictObject({ kind: z.literal('restoreMounted'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('noRecoveryGroup'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('storesHealthy'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('mailRecovered'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('kerberosWorking'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('directoryAvailable'), evs: evsNameSchema }),
  z.strictObject({
    kind: z.literal('clusterVolumeReady'),
    letter: z.string().regex(/^[C-Z]$/),
    minSizeMb: z.int().positive().optional(),
  }),
  z.strictObject({ kind: z.literal('noComplaints'), evs: evsNameSchema }),
  z.strictObject({ kind: z.literal('logSpaceFree'), evs: evsNameSchema }),
  z.strictObject({
    kind: z.literal('nodeCabled'),
    node: machineNameSchema,
    cables: cables.optional().describe('The cables to check. By default, all three kinds are checked.'),
  }),
  z.strictObject({ kind: z.literal('nodeRunning'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('runsOnOnePath'), node: machineNameSchema, cables }),
  z.strictObject({ kind: z.literal('nodeNetworked'), node: machineNameSchema }),
  z.strictObject({ kind: z.literal('serviceAccountReady') }),
  z.strictObject({ kind: z.literal('quorumWithoutDisk') }),
]);

/** A condition for a checklist step: any objective condition, or a prerequisite such as cabling. */
export const stepConditionSchema = z.discriminatedUnion('kind', [
  ...objectiveConditionSchema.options,
  z.strictObject({
    kind: z.literal('cabled'),
    cables,
    each: count.describe(
      'The number of cables required per device. Each power cable must use a different feed.',
    ),
    devices: count.describe(
      'The number of servers that must be cabled. For power cables, storage arrays also count.',
    ),
  }),
  z.strictObject({ kind: z.literal('windowsInstalled'), nodes: count }),
  z.strictObject({ kind: z.literal('addressesSet'), nodes: count }),
  z.strictObject({ kind: z.literal('domainJoined'), nodes: count }),
  z.strictObject({ kind: z.literal('volumesReady'), disks: count }),
  z.strictObject({ kind: z.literal('serviceAccountMade') }),
  z.strictObject({
    kind: z.literal('resourcesOnline'),
    resourceType: z.enum(resourceTypes),
    count,
    outsideClusterGroup: z.boolean().optional(),
  }),
]);
