import { z } from 'zod';
import { clientKinds, exchangePrerequisiteComponents, riskReportingModes, windowsEditions } from '#domain';
import { causeSchema } from './cause-schema.ts';
import { challengeSchema } from './challenge/challenge-schema.ts';
import { chapters, defaultChapter } from './chapters.ts';
import { objectiveConditionSchema, stepConditionSchema } from './condition-schema.ts';
import { consoleIds } from './console-ids.ts';
import { constraintSchema } from './constraint-schema.ts';
import { skills } from './course-metadata.ts';
import { type CardModelName, cardModels, type DeviceModelName, deviceModels } from './device-models.ts';
import { examObjectiveIds, legacyWholeExamIds } from './exam-objectives.ts';
import {
  dnsNameSchema,
  durationSchema,
  machineNameSchema,
  portNameSchema,
  siteNameSchema,
  slugSchema,
} from './field-schemas.ts';
import { colleagueActionsSchema, scheduledFaultSchema, variantPoolSchema } from './incident-schema.ts';
import { scriptStepsSchema } from './script-schema.ts';
import { levelSizeLimits } from './size-limits.ts';
import { sizePattern, timeOfDayPattern, weekdays } from './units.ts';
import { webAccessSchema } from './web-access-schema.ts';

const timeOfDay = z.string().regex(timeOfDayPattern, 'timeOfDay').describe('A time of day, such as 09:00.');
const size = z.string().regex(sizePattern, 'size').describe('A size, such as 512MB or 100GB.');
const address = z
  .string()
  .regex(/^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$/, 'address')
  .describe('An IPv4 address.');

const cardNames = Object.keys(cardModels) as [CardModelName, ...CardModelName[]];
const modelNames = Object.keys(deviceModels) as [DeviceModelName, ...DeviceModelName[]];

const rackLetter = z.string().regex(/^[A-Z]$/, 'rackLetter');

const device = z.strictObject({
  name: machineNameSchema,
  model: z.enum(modelNames),
  rack: rackLetter,
  unit: z
    .int()
    .min(1)
    .max(42)
    .describe('The lowest rack unit that the device occupies, counted from the bottom.'),
  on: z.boolean().default(false).describe('Whether the device is turned on when the level starts.'),
  uplink: z.boolean().optional().describe('Whether a LAN switch has an uplink to the client network.'),
});

const shelfCount = z
  .int()
  .min(1)
  .max(20)
  .optional()
  .describe('The quantity available. If omitted, the supply is unlimited.');

const shelf = z
  .strictObject({
    units: z.int().min(1).max(42).describe('The rack height, in rack units.'),
    devices: z
      .array(
        z.strictObject({
          model: z.enum(modelNames),
          count: shelfCount,
          edition: z
            .enum(['enterprise', 'datacenter', 'standard'])
            .optional()
            .describe(
              'The preinstalled Windows edition (default: enterprise). The server is not joined to a domain.',
            ),
          exchangePrerequisites: z
            .boolean()
            .default(false)
            .describe(
              'Whether all Windows components that Exchange Setup requires are installed on the server.',
            ),
          disks: z.array(size).max(14).default([]).describe('The sizes of the disks in a storage array.'),
        }),
      )
      .max(40)
      .default([]),
    cards: z
      .array(z.strictObject({ card: z.enum(cardNames), count: shelfCount }))
      .max(20)
      .default([]),
  })
  .describe('The devices and expansion cards that the trainee can install from the parts shelf.');

const timing = z.strictObject({
  bootMs: durationSchema.optional(),
  shutdownMs: durationSchema.optional(),
  createClusterMs: durationSchema.optional(),
  addNodeMs: durationSchema.optional(),
  installExchangeMs: durationSchema.optional(),
  removeExchangeMs: durationSchema.optional(),
  installWindowsMs: durationSchema.optional(),
  windowsComponentsMs: durationSchema.optional(),
  prepareForestMs: durationSchema.optional(),
  prepareDomainMs: durationSchema.optional(),
  formatVolumeMs: durationSchema.optional(),
  asrBackupMs: durationSchema.optional(),
  systemStateBackupMs: durationSchema.optional(),
  restoreNodeMs: durationSchema.optional(),
  reinstallWindowsMs: durationSchema.optional(),
  restoreSystemStateMs: durationSchema.optional(),
});

const setupSteps = z
  .strictObject({
    presets: z
      .array(slugSchema)
      .max(12)
      .default([])
      .describe('The scripts from levels/presets to run, in order.'),
    steps: scriptStepsSchema.default([]).describe('Additional setup steps that run after the presets.'),
    lasts: durationSchema.describe(
      'The time reserved for setup before the level starts. It must be long enough for all steps.',
    ),
  })
  .describe('The setup steps that create the initial state before the level starts.');

const backupPolicySchema = z.enum(['nightly', 'none']).optional();

/** The schema for `level.yaml`. Durations and sizes remain strings until `compileLevel` converts them. */
export const levelSchema = z.strictObject({
  id: z
    .string()
    .regex(/^\d{2}-[a-z0-9]+(-[a-z0-9]+)*$/, 'levelId')
    .describe('The level ID and folder name, consisting of two digits, a hyphen and a lowercase name.'),
  chapter: z
    .enum(chapters)
    .default(defaultChapter)
    .describe('The kind of level. "cases" and "call" mark a troubleshooting level.'),
  course: z
    .strictObject({
      minutes: z.int().min(1).max(240).describe('The estimated duration of a first attempt, in minutes.'),
      difficulty: z.union([z.literal(1), z.literal(2), z.literal(3)]),
      skills: z.array(z.enum(skills)).min(1).max(4),
      buildsOn: z
        .array(z.string().min(1).max(60))
        .default([])
        .describe('The levels that the trainee should complete first.'),
    })
    .optional()
    .describe('The level details shown on the course map.'),
  weekday: z.enum(weekdays).describe('The day of the week on which the level starts.'),
  starts: timeOfDay,
  examLab: z
    .boolean()
    .optional()
    .describe(
      'Whether exams can draw this level. By default, they can unless the coach starts automatically.',
    ),
  examMinutes: z
    .int()
    .min(1)
    .max(240)
    .optional()
    .describe('The time that an exam must allow for this level. Defaults to course.minutes.'),
  deadline: durationSchema.describe('The time limit for completing the level.'),
  horizon: durationSchema.describe('The service period over which availability is calculated.'),
  mailUsers: z.int().min(1).max(100_000),
  backups: backupPolicySchema.describe(
    'Whether a default job backs up each server every night. By default, it does unless the level is about databases.',
  ),
  mailboxes: z
    .record(
      z.string().min(1).max(15),
      z.strictObject({
        users: z.int().min(0).max(100_000),
        storageGroups: z.int().min(1).max(4).default(1),
        storeSize: size
          .optional()
          .describe('The size of each mailbox store. By default, each mailbox takes 40 MB.'),
        backups: backupPolicySchema.describe("Overrides the level's backups key for this server."),
        logsSince: durationSchema
          .optional()
          .describe('How long before the start the transaction logs begin to accumulate.'),
      }),
    )
    .optional()
    .describe(
      'The number of users and storage groups on each Exchange Virtual Server, keyed by server name. The mailUsers value applies to the first server that is not listed.',
    ),
  clients: z
    .partialRecord(z.enum(clientKinds), z.int().min(1).max(100))
    .optional()
    .describe('The relative share of users for each client type. By default, all users use Outlook.'),
  frontEnds: z
    .array(machineNameSchema)
    .min(1)
    .optional()
    .describe('The Outlook Web Access front-end servers, which browsers reach through an NLB cluster.'),
  webAccess: webAccessSchema.optional(),
  tools: z.array(z.enum(consoleIds)).min(1),
  certification: z
    .array(z.enum([...examObjectiveIds, ...legacyWholeExamIds]))
    .min(1)
    .describe('The exam objectives that the level covers, specified as IDs from exams/objectives.yaml.'),
  coach: z
    .enum(['on', 'offered'])
    .optional()
    .describe('Use "on" to start the coach automatically, or "offered" to ask the trainee first.'),
  gradualPanels: z
    .literal(true)
    .optional()
    .describe('Starts with only the racks and a diagram, and introduces each panel when it is first needed.'),
  test: z
    .literal(true)
    .optional()
    .describe('Marks the level as a skills test, which disables undo and the coach.'),
  monitoring: z
    .enum(riskReportingModes)
    .optional()
    .describe(
      'Whether the "At risk" indicator reports all risks (the default), only risks that raise alarms, or none.',
    ),
  challenge: challengeSchema.optional(),
  past: setupSteps.optional(),
  timing: timing.optional().describe('Overrides for the default operation durations.'),
  sites: z
    .record(siteNameSchema, z.array(rackLetter).min(1))
    .optional()
    .describe(
      'The racks at each site, keyed by site name. A site fault takes down all devices in those racks.',
    ),
  devices: z.array(device).min(1).max(levelSizeLimits.devices),
  shelf: shelf.optional(),
  cables: z
    .array(
      z.strictObject({
        kind: z.enum(['lan', 'crossover', 'fc', 'scsi', 'power']),
        from: portNameSchema,
        to: portNameSchema,
      }),
    )
    .default([]),
  disks: z
    .array(
      z.strictObject({
        array: machineNameSchema,
        number: z.int().min(1).max(64),
        size,
        dynamic: z
          .boolean()
          .optional()
          .describe(
            'Whether the disk is dynamic rather than basic (the default). Clusters cannot use dynamic disks.',
          ),
        gpt: z
          .boolean()
          .optional()
          .describe(
            'Whether the disk uses GPT rather than MBR (the default). Simulated clusters cannot use GPT disks.',
          ),
      }),
    )
    .default([]),
  computers: z
    .array(
      z.strictObject({
        name: machineNameSchema,
        device: machineNameSchema,
        edition: z
          .enum(['enterprise', 'datacenter', 'standard', 'web', 'none'])
          .describe(
            'The installed Windows edition. Use "none" to require installation from a CD listed in windowsCds.',
          ),
        exchangePrerequisites: z
          .boolean()
          .default(false)
          .describe('Whether all Windows components that Exchange Setup requires are installed.'),
        components: z
          .array(z.enum(exchangePrerequisiteComponents))
          .default([])
          .describe('The installed Windows components. Applies only if exchangePrerequisites is false.'),
        domain: z
          .enum(['none'])
          .optional()
          .describe(
            'Use "none" for a computer that has not joined the domain. By default, it is a domain member.',
          ),
        clock: z
          .union([z.strictObject({ ahead: durationSchema }), z.strictObject({ behind: durationSchema })])
          .optional()
          .describe('The offset of the system clock. By default, the clock is correct.'),
      }),
    )
    .max(levelSizeLimits.computers)
    .describe('The servers. The list can be empty only if the level has a parts shelf.'),
  windowsCds: z
    .array(z.enum(windowsEditions))
    .min(1)
    .optional()
    .describe('The available Windows Server 2003 CDs. If omitted, Windows cannot be installed.'),
  goexchange: z
    .strictObject({
      licences: z.int().min(0).max(8),
      mailboxes: z.int().min(1),
      runs: z.int().min(1).exactOptional(),
    })
    .optional()
    .describe('The purchased GOexchange licenses. If omitted, licenses are unlimited.'),
  servicePacks: z
    .array(z.union([z.literal(1), z.literal(2)]))
    .min(1)
    .optional()
    .describe('The available Windows Server 2003 service pack CDs.'),
  directory: z.strictObject({
    domain: dnsNameSchema,
    netbiosName: z.string().regex(/^[A-Z0-9-]{1,15}$/, 'netbiosName'),
    controller: machineNameSchema,
    controllerAddress: address,
    otherControllers: z
      .array(z.strictObject({ device: machineNameSchema, address }))
      .max(7)
      .optional()
      .describe('Further domain controllers. Each is also a global catalog and a DNS server.'),
    gateway: address,
    exchangePrepared: z.boolean().describe('Whether ForestPrep and DomainPrep have been run.'),
    smtpDomains: z
      .array(z.string().min(1).max(64))
      .optional()
      .describe('The SMTP domains in recipient policies. A node name must not match any of them.'),
    administrativeGroups: z.array(z.string().min(1).max(64)).min(1),
    routingGroups: z.array(z.string().min(1).max(64)).min(1),
  }),
  accounts: z
    .array(
      z.strictObject({
        name: z.string().min(1).max(20),
        displayName: z.string().max(64),
        password: z.string().max(64),
        passwordNeverExpires: z.boolean(),
        mustChangePassword: z.boolean(),
      }),
    )
    .default([]),
  objectives: z
    .array(
      z.strictObject({
        id: slugSchema,
        need: objectiveConditionSchema,
        after: z.array(slugSchema).default([]),
        standing: z
          .boolean()
          .optional()
          .describe(
            'Whether the objective must still hold at closing. The default depends on the condition.',
          ),
        solo: z
          .literal(true)
          .optional()
          .describe('Makes the coach state only the goal, until the trainee asks for help.'),
        steps: z
          .array(z.strictObject({ id: slugSchema, need: stepConditionSchema }))
          .min(1)
          .max(10)
          .optional()
          .describe('A checklist that shows progress toward the objective. It does not affect the result.'),
      }),
    )
    .min(1)
    .max(20),
  constraints: z
    .array(constraintSchema)
    .min(1)
    .max(10)
    .optional()
    .describe('The prohibitions that the briefing states. Breaking one limits the medal to silver.'),
  diagnosisTime: durationSchema
    .optional()
    .describe('The time that par allows for diagnosing each incident. The default is 10 minutes.'),
  faults: z.array(scheduledFaultSchema).default([]),
  colleagues: colleagueActionsSchema,
  causes: z
    .array(causeSchema)
    .min(1)
    .max(100)
    .optional()
    .describe(
      'The problems to diagnose. A level that declares them is a case and ends with an incident report.',
    ),
  twists: z
    .array(variantPoolSchema)
    .min(1)
    .max(10)
    .optional()
    .describe(
      'The pools of variants, such as configuration errors or faults, from which the seed selects. If omitted, every run presents the same situation.',
    ),
});

/** The contents of `level.yaml` with defaults applied. */
export type LevelFile = z.output<typeof levelSchema>;

/** The contents of `level.yaml` before defaults are applied. */
export type LevelFileInput = z.input<typeof levelSchema>;
