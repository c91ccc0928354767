import { z } from 'zod';
import { browserLocations, clientKinds, exchangePrerequisiteComponents, windowsEditions } from '#domain';
import { clockSchema, countSchema, nameSchema, namesSchema, sizeSchema, spanSchema } from './fields.ts';
import { nlbSchema } from './nlb-schema.ts';

const backupPolicySchema = z.enum(['nightly', 'none']);

const hour = z.number().int().min(0).max(23);

export const networkRoleSchema = z.enum(['all', 'internal', 'client', 'disabled']);
export const componentsSchema = z.array(z.enum(exchangePrerequisiteComponents));

const behaviour = z.strictObject({
  onlineAfter: spanSchema.optional(),
  reportsEvery: spanSchema.optional(),
  online: z.enum(['fails', 'silent']).optional(),
  offline: z.literal('silent').optional(),
  offlineAfter: spanSchema.optional(),
  onlineOn: namesSchema.optional(),
});

export const resourceProperties = {
  dependsOn: namesSchema.optional(),
  possibleOwners: namesSchema.optional(),
  affectGroup: z.boolean().optional(),
  restart: z.boolean().optional(),
  threshold: countSchema.optional(),
  period: spanSchema.optional(),
  looksAlive: spanSchema.optional(),
  isAlive: spanSchema.optional(),
  pendingTimeout: spanSchema.optional(),
  separateMonitor: z.boolean().optional(),
  requireDns: z.boolean().optional(),
  requireKerberos: z.boolean().optional(),
  retryPeriod: spanSchema.optional(),
  behaviour: behaviour.optional(),
};

export const groupProperties = {
  preferredOwners: namesSchema.optional(),
  failover: z.strictObject({ threshold: countSchema.optional(), period: spanSchema.optional() }).optional(),
  failback: z.union([z.enum(['prevent', 'immediate']), z.strictObject({ from: hour, to: hour })]).optional(),
  antiAffinity: namesSchema.optional(),
};

export const resourceSchema = z.strictObject({
  name: nameSchema,
  type: nameSchema.optional(),
  /** For a Physical Disk resource, the volume's drive letter or mount path. */
  disk: nameSchema.optional(),
  ...resourceProperties,
});

export const groupSchema = z.strictObject({
  name: nameSchema,
  count: z.number().int().min(1).max(500).optional(),
  owner: nameSchema.optional(),
  ...groupProperties,
  resources: z.array(resourceSchema).optional(),
});

export const evsSchema = z.strictObject({
  name: nameSchema,
  owner: nameSchema.optional(),
  users: countSchema.optional(),
  storageGroups: z.number().int().min(1).max(4).optional(),
  storeSize: sizeSchema.optional(),
  free: sizeSchema.optional(),
  logDrive: sizeSchema.optional(),
  circularLogging: z.boolean().optional(),
  backups: backupPolicySchema.optional(),
  possibleOwners: namesSchema.optional(),
  ...groupProperties,
});

const nodeSchema = z.union([
  nameSchema,
  z.strictObject({
    name: nameSchema,
    state: z.enum(['up', 'paused', 'off', 'serviceStopped']).optional(),
    components: componentsSchema.optional(),
    hardware: z.enum(['listedAlone', 'unlisted', 'different', 'endsWhilePowered']).optional(),
    software: z.array(z.enum(['filterDriver', 'goexchange'])).optional(),
  }),
]);

const quorumSchema = z.union([
  z.enum(['disk', 'local', 'mns']),
  z.strictObject({
    kind: z.enum(['disk', 'local', 'mns']),
    owner: nameSchema.optional(),
    witness: z.boolean().optional(),
  }),
]);

const computer = z.union([nameSchema, z.strictObject({ name: nameSchema, domain: z.boolean().optional() })]);

/** The schema for a scenario's initial state, except `longAgo`, which consists of steps. */
export const givenSchema = z.strictObject({
  profile: z.enum(['exchange2003', 'exchange2000']).optional(),
  /** The Exchange service pack on every node and EVS. */
  servicePack: z.literal([0, 1, 2]).optional(),
  domainControllers: z.number().int().min(1).max(8).optional(),
  /** The total number of computer objects that the Cluster service account has created. */
  objectsMade: countSchema.max(100).optional(),
  startsAt: clockSchema.optional(),
  /** Whether a default job backs up each EVS every night. */
  backups: backupPolicySchema.optional(),
  seed: z.number().int().min(0).max(0xffffffff).optional(),
  /** The cluster nodes. Empty if the scenario has only an NLB cluster or non-clustered computers. */
  nodes: z.array(nodeSchema).max(8),
  quorum: quorumSchema.optional(),
  prepared: z.enum(['none', 'forest', 'all']).optional(),
  storage: z.enum(['fabric', 'loop', 'hub', 'scsi', 'iscsi']).optional(),
  /** Whether a second array, MIRROR, is connected to the fabric. The `array` step starts the mirroring. */
  mirror: z.boolean().optional(),
  /** The computers and other devices at each site. */
  sites: z.record(nameSchema, namesSchema).optional(),
  recipientPolicies: namesSchema.optional(),
  editions: z.record(nameSchema, z.enum(windowsEditions)).optional(),
  networks: z
    .record(
      nameSchema,
      z.strictObject({ role: networkRoleSchema.optional(), priority: z.number().int().min(1).optional() }),
    )
    .optional(),
  groups: z.array(groupSchema).optional(),
  evs: z.array(evsSchema).optional(),
  nlb: nlbSchema.optional(),
  usersFrom: z.partialRecord(z.enum(browserLocations), countSchema.max(100)).optional(),
  owaName: nameSchema.optional(),
  /** Non-clustered computers that can access the shared disks. */
  computers: z.array(computer).max(8).optional(),
  /**
   * The relative share of users for each client type. Defaults to Outlook only. NLB hosts act as the
   * front-end servers for browser clients (B-29).
   */
  clients: z.partialRecord(z.enum(clientKinds), z.number().int().min(1).max(100)).optional(),
  /** Shared disks without a volume, numbered after the cluster's disks. */
  spareDisks: z.array(z.enum(['new', 'gpt', 'dynamic'])).optional(),
});

/** A scenario's initial state (its `given` section). */
export type InitialState = z.output<typeof givenSchema>;

/** A group in the initial state or in a `create` step. */
export type GivenGroup = z.output<typeof groupSchema>;

/** A resource in the initial state or in a `create` step. */
export type GivenResource = z.output<typeof resourceSchema>;

/** An Exchange Virtual Server in the initial state or in a `create` step. */
export type GivenEvs = z.output<typeof evsSchema>;
