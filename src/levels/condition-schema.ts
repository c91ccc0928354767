import { z } from 'zod';
import { faultKindSchema } from './fault-schema.ts';
import {
  evsNameSchema,
  groupNameSchema,
  machineNameSchema,
  portNameSchema,
  slugSchema,
} from './field-schemas.ts';
import { partNameSchema } from './hardware-schema.ts';

export const resourceTypes = [
  'IP Address',
  'Network Name',
  'Physical Disk',
  'Distributed Transaction Coordinator',
  'Microsoft Exchange System Attendant',
  'Microsoft Exchange Information Store',
] as const;

const count = z.int().min(1).max(8);
const groups = z.array(groupNameSchema).min(1).max(20).describe('The groups that the policy applies to.');
const devices = z.array(machineNameSchema).min(1).max(20).optional();
const cables = z.enum(['power', 'network', 'storage']);
const pack = z.int().min(1).max(2).describe('The Exchange service pack number.');

/** A condition that completes an objective or triggers a fault. */
export const objectiveConditionSchema = z.discriminatedUnion('kind', [
  z
    .strictObject({ kind: z.literal('clusterFormed'), nodes: count })
    .describe('The specified number of nodes are up.'),
  z
    .strictObject({ kind: z.literal('resourceTypeOnline'), resourceType: z.enum(resourceTypes) })
    .describe('A resource of the specified type is online.'),
  z
    .strictObject({ kind: z.literal('exchangeInstalled'), nodes: count })
    .describe('Exchange Server 2003 is installed on the specified number of nodes.'),
  z
    .strictObject({ kind: z.literal('nodesUpdated'), pack, nodes: count })
    .describe(
      'The specified number of nodes have this Exchange service pack or a later one. A node on which Setup was interrupted does not count.',
    ),
  z
    .strictObject({ kind: z.literal('evsUpgraded'), evs: evsNameSchema, pack })
    .describe('The EVS has been upgraded to this service pack or a later one, and is serving users.'),
  z
    .strictObject({ kind: z.literal('evsOnline'), count })
    .describe('The specified number of Exchange Virtual Servers are serving users.'),
  z
    .strictObject({ kind: z.literal('everyoneServed') })
    .describe('All users can connect with their own client type, and inbound email is delivered.'),
  z
    .strictObject({ kind: z.literal('shiftOver') })
    .describe('The deadline has been reached, and all mailboxes are accessible.'),
  z
    .strictObject({ kind: z.literal('designSubmitted') })
    .describe('The trainee has submitted a design. Only a challenge can use this condition.'),
  z
    .strictObject({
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
      whileDown: machineNameSchema.optional().describe('A node that must not be up, as in a failover test.'),
    })
    .describe('The group is online.'),
  z
    .strictObject({
      kind: z.literal('groupsOnline'),
      groups: z.array(groupNameSchema).min(2).max(20).describe('The groups that must be online.'),
      atMost: count
        .optional()
        .describe('The maximum number of these groups per node. By default, there is no limit.'),
    })
    .describe('All the listed groups are online.'),
  z
    .strictObject({ kind: z.literal('failoverRing'), groups })
    .describe(
      'Each group would fail over from any node to the next in the order in which they joined, and from the last node to the first.',
    ),
  z
    .strictObject({ kind: z.literal('failoverSpread'), groups, node: machineNameSchema })
    .describe('The groups would fail over from this node to different nodes.'),
  z
    .strictObject({ kind: z.literal('randomFailover'), groups })
    .describe('No group has preferred owners, and every node is a possible owner.'),
  z
    .strictObject({ kind: z.literal('failoverToPassive'), groups })
    .describe('Each group would fail over to a node that hosts none of the others.'),
  z
    .strictObject({ kind: z.literal('evsRemoved'), evs: z.string().min(1).max(15) })
    .describe('The EVS has been removed from Active Directory.'),
  z
    .strictObject({ kind: z.literal('exchangeRemoved'), node: machineNameSchema })
    .describe('Exchange is not installed on the node.'),
  z
    .strictObject({ kind: z.literal('nodeEvicted'), node: machineNameSchema })
    .describe('The node is not a cluster member.'),
  z
    .strictObject({
      kind: z.literal('nodesBackedUp'),
      nodes: count,
      offSystemDisk: z.boolean().optional().describe('Ignores backups that are stored on drive C.'),
    })
    .describe('The specified number of nodes have an ASR backup set and floppy disk.'),
  z
    .strictObject({
      kind: z.literal('faultSurvived'),
      fault: slugSchema,
      nodes: count.optional().describe('The number of nodes that must also be up.'),
    })
    .describe('The fault occurred at least a minute ago, and all mailboxes are accessible.'),
  z
    .strictObject({ kind: z.literal('faultMended'), fault: slugSchema })
    .describe('The fault occurred at least a minute ago and has been permanently repaired.'),
  z
    .strictObject({
      kind: z.literal('initialFaultRepaired'),
      faultKind: faultKindSchema,
      target: z
        .string()
        .min(1)
        .max(100)
        .describe('The name of the object on which a setup step injects the fault.'),
    })
    .describe(
      "A setup step injected this kind of fault, and the damage is repaired. For a cluster-wide fault, the target is the cluster's name.",
    ),
  z
    .strictObject({ kind: z.literal('causeFixed'), cause: slugSchema.describe('The ID of a cause.') })
    .describe("The cause's `fixed` conditions have been met."),
  z
    .strictObject({ kind: z.literal('redundancyRestored') })
    .describe('All mailboxes are accessible, and no single point of failure remains.'),
  z
    .strictObject({
      kind: z.literal('failbackAllowed'),
      group: z.string().min(1).max(100),
      preferredOwner: z.boolean().optional().describe('Requires a preferred owner to fail back to.'),
    })
    .describe('Failback is enabled for the group, which is online with no move pending.'),
  z
    .strictObject({
      kind: z.literal('mailboxesOn'),
      evs: evsNameSchema,
      atLeast: z.int().min(1),
      separateLogs: z
        .boolean()
        .optional()
        .describe('Counts only storage groups whose logs and databases are on separate disks.'),
    })
    .describe('The EVS hosts the specified number of mailboxes.'),
  z
    .strictObject({ kind: z.literal('separateStorageGroup'), evs: evsNameSchema })
    .describe('A mounted mailbox store has its logs and databases on separate disks.'),
  z
    .strictObject({ kind: z.literal('serverAvailable'), evs: evsNameSchema })
    .describe('"Monitoring and Status" shows the EVS as available.'),
  z
    .strictObject({ kind: z.literal('storesMaintained'), evs: evsNameSchema })
    .describe(
      'During the run, GOexchange has completed Preventative Maintenance on every store that contains mailboxes.',
    ),
  z
    .strictObject({ kind: z.literal('maintenancePlanned'), evs: evsNameSchema })
    .describe(
      'Recurring Preventative Maintenance jobs cover every store that contains mailboxes, and can run on the node that hosts the EVS.',
    ),
  z
    .strictObject({
      kind: z.literal('storesBackedUp'),
      evs: evsNameSchema,
      fresh: z
        .boolean()
        .optional()
        .describe("Requires a full backup during the run, after each store's last outage or merge."),
      beforePack: pack
        .optional()
        .describe(
          "Requires a fresh backup that starts before the run's first Setup of this service pack and finishes before the EVS is upgraded (Y-7).",
        ),
    })
    .describe('Every store has a full backup and an unbroken log sequence since then.'),
  z
    .strictObject({
      kind: z.literal('backupsScheduled'),
      evs: evsNameSchema,
      outsideMaintenance: z
        .boolean()
        .optional()
        .describe('Ignores backups that would run between 00:00 and 05:00.'),
      nightly: z
        .boolean()
        .optional()
        .describe('Requires a backup on every day, starting between 18:00 and 07:00.'),
    })
    .describe('Scheduled normal backups to working media cover every store.'),
  z
    .strictObject({ kind: z.literal('restoreMounted'), evs: evsNameSchema })
    .describe('A restored database is mounted in the recovery storage group (D-50).'),
  z
    .strictObject({ kind: z.literal('noRecoveryGroup'), evs: evsNameSchema })
    .describe('The EVS has no recovery storage group that would receive a restore (D-54).'),
  z
    .strictObject({ kind: z.literal('storesHealthy'), evs: evsNameSchema })
    .describe('Every store is mounted and free of errors.'),
  z
    .strictObject({ kind: z.literal('mailRecovered'), evs: evsNameSchema })
    .describe('Every mailbox is mounted and contains all of its mail.'),
  z
    .strictObject({ kind: z.literal('kerberosWorking'), evs: evsNameSchema })
    .describe(
      'The EVS is serving users, and its network name has Kerberos enabled and an intact computer object (O-1).',
    ),
  z
    .strictObject({ kind: z.literal('directoryAvailable'), evs: evsNameSchema })
    .describe('The EVS is serving users and can use Active Directory.'),
  z
    .strictObject({
      kind: z.literal('clusterVolumeReady'),
      letter: z.string().regex(/^[C-Z]$/),
      minSizeMb: z.int().positive().optional(),
    })
    .describe(
      'The volume is on an online cluster disk, is not dirty, has the signature that its resource expects, and has at least `minSizeMb` (H-21).',
    ),
  z
    .strictObject({ kind: z.literal('noComplaints'), evs: evsNameSchema })
    .describe('All users of the EVS can connect, and none report slow responses or disconnections.'),
  z
    .strictObject({ kind: z.literal('logSpaceFree'), evs: evsNameSchema })
    .describe('At least half of each log drive is free.'),
  z
    .strictObject({
      kind: z.literal('nodeCabled'),
      node: machineNameSchema,
      cables: cables.optional().describe('The cables to check. By default, all three kinds are checked.'),
    })
    .describe(
      'The server has two power feeds, a public and a private network, and paths to two storage controllers.',
    ),
  z
    .strictObject({ kind: z.literal('nodeRunning'), node: machineNameSchema })
    .describe('Windows is running on the server.'),
  z
    .strictObject({ kind: z.literal('nodeTurnedOff'), node: machineNameSchema })
    .describe('The server is turned off.'),
  z
    .strictObject({ kind: z.literal('nodeUp'), node: machineNameSchema })
    .describe('The node is up in the cluster.'),
  z
    .strictObject({
      kind: z.literal('runsOnOnePath'),
      node: machineNameSchema,
      cables,
      port: portNameSchema.optional().describe('The port that must be unplugged.'),
    })
    .describe('Windows is running although the server has only one path of this kind.'),
  z
    .strictObject({ kind: z.literal('partRemoved'), part: partNameSchema })
    .describe("The part's slot is empty."),
  z
    .strictObject({ kind: z.literal('partsHealthy'), name: partNameSchema.describe('A part or a device.') })
    .describe(
      'The part, or every part of the device, is in service and shows no fault. A drive can still be rebuilding.',
    ),
  z
    .strictObject({ kind: z.literal('raidSetsHealthy') })
    .describe('Every RAID set has all of its members, and no rebuild is running.'),
  z
    .strictObject({ kind: z.literal('outageBridged'), fault: slugSchema })
    .describe(
      'The fault occurred at least a minute ago, all users can work, and no UPS will run out before its `flapping.bad` period ends.',
    ),
  z
    .strictObject({
      kind: z.literal('sourceSupplies'),
      source: machineNameSchema,
      includes: devices.describe('The devices that must have a cord that leads to the source.'),
      excludes: devices.describe('The devices that must not have one.'),
    })
    .describe('A feed, PDU or UPS is cabled, directly or through others, to the right devices.'),
  z
    .strictObject({ kind: z.literal('nodeNetworked'), node: machineNameSchema })
    .describe(
      'The server has addresses on two subnets, finds the domain controller, and reaches every other such server over two networks.',
    ),
  z
    .strictObject({ kind: z.literal('serviceAccountReady') })
    .describe('An account other than Administrator has a password that neither expires nor must be changed.'),
  z
    .strictObject({ kind: z.literal('quorumWithoutDisk') })
    .describe('The quorum resource is a majority node set or a local quorum.'),
  z
    .strictObject({ kind: z.literal('clusterValidated'), nodes: count })
    .describe(
      'The latest `Test-Cluster` ran all tests on this many nodes during the run, without a warning. No server has started since.',
    ),
  z
    .strictObject({ kind: z.literal('witnessOnline') })
    .describe('A current cluster has a witness that is online and that every running node can access.'),
  z
    .strictObject({ kind: z.literal('majorityPresent') })
    .describe('A current cluster is running, and its quorum is not forced.'),
  z
    .strictObject({ kind: z.literal('nodesPatched'), nodes: count })
    .describe('The specified number of nodes have the cumulative update, have restarted, and are up.'),
]);

/** A condition for a checklist step: any objective condition, or a prerequisite such as cabling. */
export const stepConditionSchema = z.discriminatedUnion('kind', [
  ...objectiveConditionSchema.options,
  z
    .strictObject({
      kind: z.literal('cabled'),
      cables,
      each: count.describe(
        'The number of cables required per device. Each power cable must use a different feed.',
      ),
      devices: count.describe(
        'The number of servers that must be cabled. For power cables, storage arrays also count.',
      ),
    })
    .describe('The devices have enough cables of this kind.'),
  z
    .strictObject({ kind: z.literal('windowsInstalled'), nodes: count })
    .describe('The specified number of servers have a Windows edition that suits their role.'),
  z
    .strictObject({ kind: z.literal('addressesSet'), nodes: count })
    .describe('The specified number of servers have static IP addresses on two subnets.'),
  z
    .strictObject({ kind: z.literal('domainJoined'), nodes: count })
    .describe('The specified number of servers have joined the domain.'),
  z
    .strictObject({ kind: z.literal('volumesReady'), disks: count })
    .describe('The specified number of shared disks are basic MBR disks with an NTFS volume.'),
  z
    .strictObject({ kind: z.literal('serviceAccountMade') })
    .describe('The trainee has created an account, or a cluster already exists.'),
  z
    .strictObject({
      kind: z.literal('resourcesOnline'),
      resourceType: z.enum(resourceTypes),
      count,
      outsideClusterGroup: z.boolean().optional(),
    })
    .describe(
      'The specified number of resources of this type are online, optionally outside the Cluster Group.',
    ),
]);
