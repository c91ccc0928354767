import { z } from 'zod';
import { resourceTypes } from './condition-schema.ts';
import {
  addressSchema,
  dnsNameSchema,
  evsNameSchema,
  groupNameSchema,
  machineNameSchema,
  timeOfDaySchema,
} from './field-schemas.ts';

const address = addressSchema;
const mask = addressSchema;
const letter = z.string().regex(/^[C-Z]$/, 'driveLetter');
const text = z.string().min(1).max(200);
const nodes = z.array(machineNameSchema).min(1).max(8);

/** A value from the level's written plan that an objective requires. */
export const plannedSettingSchema = z.discriminatedUnion('kind', [
  z
    .strictObject({
      kind: z.literal('connection'),
      node: machineNameSchema,
      address,
      mask,
      gateway: address.optional(),
      dns: address.optional(),
    })
    .describe('The server has this network connection. Without `gateway` or `dns`, it must have none.'),
  z
    .strictObject({ kind: z.literal('serviceAccount'), name: text, password: text.optional() })
    .describe('The account has a permanent password, and the cluster, if there is one, runs under it.'),
  z
    .strictObject({ kind: z.literal('powerFeeds'), node: machineNameSchema })
    .describe('The server is connected to two power feeds.'),
  z
    .strictObject({ kind: z.literal('reservedLetter'), letter })
    .describe('No local drive has this drive letter.'),
  z
    .strictObject({ kind: z.literal('volume'), disk: z.int().min(1), letter })
    .describe('The shared disk has an NTFS volume with this drive letter.'),
  z
    .strictObject({
      kind: z.literal('networkName'),
      name: machineNameSchema,
      address,
      mask,
      spareAddress: address.optional().describe('Another address that is accepted.'),
    })
    .describe('A Network Name resource with this name depends on this IP address.'),
  z
    .strictObject({
      kind: z.literal('quorum'),
      resource: z.union([letter, z.enum(['Local Quorum', 'Majority Node Set'])]),
    })
    .describe('The quorum is on this drive, or is a `Local Quorum` or `Majority Node Set` resource.'),
  z
    .strictObject({
      kind: z.literal('resource'),
      resourceType: z.enum(resourceTypes),
      group: groupNameSchema,
    })
    .describe('The group contains a resource of this type that every node can own.'),
  z
    .strictObject({ kind: z.literal('possibleOwners'), resource: text, nodes })
    .describe("Exactly these nodes can host the resource's group."),
  z
    .strictObject({ kind: z.literal('programFiles'), path: text })
    .describe('Every Exchange installation uses this folder.'),
  z
    .strictObject({ kind: z.literal('databases'), evs: evsNameSchema, folder: text })
    .describe('All databases of the EVS are in this folder or its subfolders.'),
  z
    .strictObject({
      kind: z.literal('mailboxStore'),
      evs: evsNameSchema,
      database: letter,
      logs: letter,
      mailboxes: z.int().min(0).optional().describe('The exact number of mailboxes.'),
    })
    .describe('A mailbox store has its database on one drive, and its logs and system files on the other.'),
  z
    .strictObject({
      kind: z.literal('nlbCluster'),
      name: dnsNameSchema,
      address,
      mask,
      mode: z.enum(['unicast', 'multicast', 'igmp']),
      ports: z.array(z.int().min(0).max(65_535)).max(8),
      hosts: nodes.describe('The hosts in order of priority. They must start automatically.'),
    })
    .describe('The NLB cluster balances these TCP ports across its hosts with single affinity.'),
  z
    .strictObject({
      kind: z.literal('maintenanceJob'),
      every: z.enum(['day', 'week', 'month']),
      startsAt: timeOfDaySchema,
    })
    .describe('Every recurring Preventative Maintenance job has this schedule.'),
]);
