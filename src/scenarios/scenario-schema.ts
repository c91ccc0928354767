import { z } from 'zod';
import { browserLocations, exchangePrerequisiteComponents, windowsEditions } from '#domain';
import { examObjectiveIds, timeOfDayPattern } from '#levels';
import { accountStepFields } from './account-schema.ts';
import { filesStepSchema, storeBackupSchema, storeRestoreSchema } from './database-schema.ts';
import { arrayStepSchema, diskStepSchema, nonClusterGivenFields, sizeSchema } from './disk-schema.ts';
import { expectSchema } from './expectation-schema.ts';
import { faultSchema } from './fault-schema.ts';
import { goExchangeStepFields } from './goexchange-schema.ts';
import { nlbSchema, nlbStepSchema } from './nlb-schema.ts';
import { systemManagerStepSchema } from './system-manager.ts';
import { timeSpanPattern } from './time-spans.ts';

const name = z.string().min(1);
const span = z.string().regex(timeSpanPattern, 'span');
const clock = z.string().regex(timeOfDayPattern, 'timeOfDay');
const count = z.number().int().min(0);
const hour = z.number().int().min(0).max(23);

const role = z.enum(['all', 'internal', 'client', 'disabled']);
const failback = z.union([z.enum(['prevent', 'immediate']), z.strictObject({ from: hour, to: hour })]);
const failover = z.strictObject({ threshold: count.optional(), period: span.optional() });

const behaviour = z.strictObject({
  onlineAfter: span.optional(),
  reportsEvery: span.optional(),
  online: z.enum(['fails', 'silent']).optional(),
  offline: z.literal('silent').optional(),
  offlineAfter: span.optional(),
  onlineOn: z.array(name).optional(),
});

const resourceProperties = {
  dependsOn: z.array(name).optional(),
  possibleOwners: z.array(name).optional(),
  affectGroup: z.boolean().optional(),
  restart: z.boolean().optional(),
  threshold: count.optional(),
  period: span.optional(),
  looksAlive: span.optional(),
  isAlive: span.optional(),
  pendingTimeout: span.optional(),
  separateMonitor: z.boolean().optional(),
  requireDns: z.boolean().optional(),
  requireKerberos: z.boolean().optional(),
  retryPeriod: span.optional(),
  behaviour: behaviour.optional(),
};

const groupProperties = {
  preferredOwners: z.array(name).optional(),
  failover: failover.optional(),
  failback: failback.optional(),
  antiAffinity: z.array(name).optional(),
};

const resourceSchema = z.strictObject({
  name,
  type: name.optional(),
  /** For a Physical Disk resource, the volume's drive letter or mount path. */
  disk: name.optional(),
  ...resourceProperties,
});

const groupSchema = z.strictObject({
  name,
  count: z.number().int().min(1).max(500).optional(),
  owner: name.optional(),
  ...groupProperties,
  resources: z.array(resourceSchema).optional(),
});

const evsSchema = z.strictObject({
  name,
  owner: name.optional(),
  users: count.optional(),
  storageGroups: z.number().int().min(1).max(4).optional(),
  storeSize: sizeSchema.optional(),
  free: sizeSchema.optional(),
  logDrive: sizeSchema.optional(),
  circularLogging: z.boolean().optional(),
  possibleOwners: z.array(name).optional(),
  ...groupProperties,
});

const components = z.array(z.enum(exchangePrerequisiteComponents));

const nodeSchema = z.union([
  name,
  z.strictObject({
    name,
    state: z.enum(['up', 'paused', 'off', 'serviceStopped']).optional(),
    components: components.optional(),
    hardware: z.enum(['listedAlone', 'unlisted', 'different', 'endsWhilePowered']).optional(),
    software: z.array(z.enum(['filterDriver', 'goexchange'])).optional(),
  }),
]);

const quorumSchema = z.union([
  z.enum(['disk', 'local', 'mns']),
  z.strictObject({
    kind: z.enum(['disk', 'local', 'mns']),
    owner: name.optional(),
    witness: z.boolean().optional(),
  }),
]);

const givenSchema = z.strictObject({
  profile: z.enum(['exchange2003', 'exchange2000']).optional(),
  /** The Exchange service pack on every node and EVS. */
  servicePack: z.literal([0, 1, 2]).optional(),
  domainControllers: z.number().int().min(1).max(8).optional(),
  /** The total number of computer objects that the Cluster service account has created. */
  objectsMade: count.max(100).optional(),
  startsAt: clock.optional(),
  seed: z.number().int().min(0).max(0xffffffff).optional(),
  /** The cluster nodes. Empty if the scenario has only an NLB cluster or non-clustered computers. */
  nodes: z.array(nodeSchema).max(8),
  quorum: quorumSchema.optional(),
  prepared: z.enum(['none', 'forest', 'all']).optional(),
  storage: z.enum(['fabric', 'loop', 'hub', 'scsi', 'iscsi']).optional(),
  recipientPolicies: z.array(name).optional(),
  editions: z.record(name, z.enum(windowsEditions)).optional(),
  networks: z
    .record(name, z.strictObject({ role: role.optional(), priority: z.number().int().min(1).optional() }))
    .optional(),
  groups: z.array(groupSchema).optional(),
  evs: z.array(evsSchema).optional(),
  nlb: nlbSchema.optional(),
  usersFrom: z.partialRecord(z.enum(browserLocations), count.max(100)).optional(),
  owaName: name.optional(),
  ...nonClusterGivenFields,
});

const groupOrResource = z.strictObject({ group: name.optional(), resource: name.optional() });

const setSchema = z.strictObject({
  resource: name.optional(),
  group: name.optional(),
  network: name.optional(),
  role: role.optional(),
  priority: z.number().int().min(1).optional(),
  ...resourceProperties,
  ...groupProperties,
});

const virtualServerSchema = z.strictObject({
  name,
  existing: z.boolean().optional(),
  inGroup: name.optional(),
  possibleOwners: z.array(name).optional(),
  preferredOwners: z.array(name).optional(),
  failover: failover.optional(),
  failback: failback.optional(),
  application: z.union([name, resourceSchema]).optional(),
});

/** The Exchange Setup modes. */
const setupAction = z.enum(['install', 'remove', 'forestPrep', 'domainPrep']);

const createSchema = z.strictObject({
  virtualServer: z.union([name, virtualServerSchema]).optional(),
  resource: z.union([name, resourceSchema]).optional(),
  group: z.union([name, groupSchema]).optional(),
  evs: z.union([name, evsSchema]).optional(),
});

const nodeBackupSchema = z.strictObject({ node: name, kind: z.enum(['asr', 'systemState']), media: name });

const simpleStep = {
  wait: span.optional(),
  at: span.optional(),
  clock: clock.optional(),
  pause: name.optional(),
  resume: name.optional(),
  evict: name.optional(),
  startService: z.union([name, z.strictObject({ node: name, switches: z.string().optional() })]).optional(),
  stopService: name.optional(),
  powerOn: name.optional(),
  shutdown: name.optional(),
  reboot: name.optional(),
  online: groupOrResource.optional(),
  offline: groupOrResource.optional(),
  move: z.strictObject({ group: name, to: name }).optional(),
  fail: name.optional(),
  set: setSchema.optional(),
  fault: faultSchema
    .extend({
      in: span.optional(),
      when: expectSchema.optional(),
      flapping: z.strictObject({ bad: span, good: span }).optional(),
    })
    .optional(),
  heal: faultSchema.optional(),
  add: name.optional(),
  installComponents: z.strictObject({ node: name, components }).optional(),
  setup: z
    .union([
      name,
      z.strictObject({ node: name, do: setupAction, administrator: name.optional(), path: name.optional() }),
      z.strictObject({ node: name, do: z.literal('servicePack'), number: z.literal([1, 2]) }),
      z.strictObject({ node: name, do: z.literal('cancelServicePack') }),
    ])
    .optional(),
  ...accountStepFields,
  ...goExchangeStepFields,
  backUp: z.union([nodeBackupSchema, storeBackupSchema]).optional(),
  files: filesStepSchema.optional(),
  stopTool: name.optional(),
  cancelBackup: name.optional(),
  floppy: z.union([name, z.strictObject({ node: name, computer: name, backup: count })]).optional(),
  replaceDisk: name.optional(),
  restore: z
    .union([name, z.strictObject({ node: name, floppy: count, media: count }), storeRestoreSchema])
    .optional(),
  reinstall: name.optional(),
  restoreState: z.strictObject({ node: name, backup: count }).optional(),
  systemManager: systemManagerStepSchema.optional(),
  nlb: nlbStepSchema.optional(),
  router: z.enum(['addStaticArp', 'clearArp']).optional(),
  iis: z.strictObject({ node: name, server: name.optional(), hostHeaders: z.array(name) }).optional(),
  disks: diskStepSchema.optional(),
  array: arrayStepSchema.optional(),
  recoverDisk: z.strictObject({ resource: name, by: name }).optional(),
  stopCheck: name.optional(),
  create: createSchema.optional(),
  delete: z.strictObject({ resource: name.optional(), group: name.optional() }).optional(),
  removeEvs: name.optional(),
  upgradeEvs: z.union([name, z.array(name).min(1).max(8)]).optional(),
  cancelUpgrade: name.optional(),
  certificate: name.optional(),
  addDependency: z.strictObject({ from: name, on: name }).optional(),
  zones: z.record(name, z.array(name)).optional(),
  mask: z.strictObject({ disk: name, nodes: z.array(name).optional() }).optional(),
  scsi: z
    .strictObject({ of: name, id: z.number().int().optional(), terminated: z.boolean().optional() })
    .optional(),
  team: z
    .strictObject({ node: name, networks: z.array(name).min(1), dissolve: z.boolean().optional() })
    .optional(),
  connection: z
    .strictObject({ node: name, network: name, address: name.optional(), mask: name.optional() })
    .optional(),
  iscsi: z
    .strictObject({
      node: name,
      do: z.enum(['addPortal', 'removePortal', 'logOn', 'logOff', 'forget']),
      portal: name.optional(),
      persistent: z.boolean().optional(),
    })
    .optional(),
  place: z.strictObject({ model: name, name, unit: z.number().int().optional() }).optional(),
  takeOut: z.union([name, z.strictObject({ device: name, slot: z.number().int() })]).optional(),
  fit: z.strictObject({ device: name, slot: z.number().int(), card: name }).optional(),
  run: z.union([name, z.strictObject({ line: name, on: name.optional() })]).optional(),
};

const stepSchema = z.strictObject({
  ...simpleStep,
  colleague: z
    .strictObject({ step: z.strictObject(simpleStep), in: span.optional(), when: expectSchema.optional() })
    .optional(),
  expect: expectSchema.optional(),
  within: z.strictObject({ time: span, expect: expectSchema }).optional(),
  never: z.strictObject({ for: span, expect: expectSchema }).optional(),
  always: z.strictObject({ for: span, expect: expectSchema }).optional(),
  refused: z
    .strictObject({ step: z.strictObject(simpleStep), code: z.union([name, z.number().int()]).optional() })
    .optional(),
});

const caseSchema = z.strictObject({
  id: name,
  cites: z.array(name).optional(),
  given: givenSchema.extend({ longAgo: z.array(z.strictObject(simpleStep)).optional() }),
  steps: z.array(stepSchema).min(1),
});

/** The schema for a test scenario file. */
export const scenarioFileSchema = z.strictObject({
  certification: z.array(z.enum(examObjectiveIds)).optional(),
  cases: z.array(caseSchema).min(1),
});

/** A test scenario: an initial cluster, followed by actions and expectations. */
export type TestScenario = z.output<typeof caseSchema> & { readonly certification?: readonly string[] };
/** A scenario's initial state (its `given` section). */
export type InitialState = z.output<typeof givenSchema>;
/** A group in the initial state or in a `create` step. */
export type GivenGroup = z.output<typeof groupSchema>;
/** A resource in the initial state or in a `create` step. */
export type GivenResource = z.output<typeof resourceSchema>;
/** An Exchange Virtual Server in the initial state or in a `create` step. */
export type GivenEvs = z.output<typeof evsSchema>;
/** A virtual server that a step creates or adds an application to. */
export type VirtualServerStepArgs = z.output<typeof virtualServerSchema>;
/** A scenario step. Exactly one key must be present. */
export type ScenarioStep = z.output<typeof stepSchema>;
/** An assertion about the simulation state. */
export type Expectation = z.output<typeof expectSchema>;
/** The target and new property values of a `set` step. */
export type SetStepArgs = z.output<typeof setSchema>;

/** Returns the JSON Schema that editors use for test scenario files. */
export function scenarioJsonSchema(): Readonly<Record<string, unknown>> {
  const schema = z.toJSONSchema(scenarioFileSchema, { io: 'input', reused: 'ref' });
  return {
    $comment: '@generated by `npx tsx scripts/make-schemas.ts`. Do not edit.',
    ...schema,
    title: 'Cluster Room test scenarios',
  };
}
