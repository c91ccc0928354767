import { z } from 'zod';
import { clientKinds } from '#domain';
import { riskReportingModes } from '#domain/selectors';
import { causeSchema } from './cause-schema.ts';
import { challengeSchema } from './challenge/challenge-schema.ts';
import { chapters, defaultChapter } from './chapters.ts';
import { weaknessIdSchema } from './clue-schema.ts';
import { objectiveConditionSchema, stepConditionSchema } from './condition-schema.ts';
import { consoleIds } from './console-ids.ts';
import { constraintSchema } from './constraint-schema.ts';
import { skills } from './course-metadata.ts';
import { delegationSchema } from './delegation-schema.ts';
import { examObjectiveIds, legacyWholeExamIds } from './exam-objectives.ts';
import {
  durationSchema,
  longDurationSchema,
  machineNameSchema,
  sizeSchema,
  slugSchema,
  timeOfDaySchema,
} from './field-schemas.ts';
import { colleagueActionsSchema, scheduledFaultSchema, variantPoolSchema } from './incident-schema.ts';
import { plannedSettingSchema } from './plan-schema.ts';
import { roomFields } from './room-schema.ts';
import { scriptStepsSchema } from './script-schema.ts';
import { softwareFields } from './software-schema.ts';
import { weekdays } from './units.ts';
import { webAccessSchema } from './web-access-schema.ts';

const timing = z.strictObject({
  bootMs: durationSchema.optional().describe('The time that a computer takes to start.'),
  shutdownMs: durationSchema.optional().describe('The time that a computer takes to shut down.'),
  createClusterMs: durationSchema
    .optional()
    .describe("The duration of the New Server Cluster Wizard's work."),
  addNodeMs: durationSchema.optional().describe('The time that it takes to add a node.'),
  installExchangeMs: durationSchema.optional().describe('The duration of Exchange Setup.'),
  removeExchangeMs: durationSchema.optional().describe('The time that it takes to uninstall Exchange.'),
  installWindowsMs: durationSchema.optional().describe('The duration of Windows Setup.'),
  windowsComponentsMs: durationSchema
    .optional()
    .describe('The time that it takes to add Windows components.'),
  prepareForestMs: durationSchema.optional().describe('The duration of ForestPrep.'),
  prepareDomainMs: durationSchema.optional().describe('The duration of DomainPrep.'),
  formatVolumeMs: durationSchema.optional().describe('The time that it takes to format a volume.'),
  asrBackupMs: durationSchema.optional().describe('The duration of an ASR backup.'),
  systemStateBackupMs: durationSchema.optional().describe('The duration of a System State backup.'),
  restoreNodeMs: durationSchema.optional().describe('The duration of an ASR restore.'),
  reinstallWindowsMs: durationSchema.optional().describe('The time that it takes to reinstall Windows.'),
  restoreSystemStateMs: durationSchema.optional().describe('The duration of a System State restore.'),
  technicianMs: durationSchema
    .optional()
    .describe("The duration of every technician's visit. By default, it depends on the fault."),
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

const solo = z
  .literal(true)
  .describe('Makes the coach state only the goal, until the trainee asks for help.');

const userCount = z.int().min(1).max(100_000).optional();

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
    .describe(
      'The kind of level. `cases` and `call` mark a troubleshooting level, which hides causes in the cluster view. The daily challenge uses the built-in `cases` levels up to number 60. The other values have no effect.',
    ),
  course: z
    .strictObject({
      minutes: z.int().min(1).max(240).describe('The estimated duration of a first attempt, in minutes.'),
      difficulty: z
        .union([z.literal(1), z.literal(2), z.literal(3)])
        .describe('The difficulty, from 1 (easy) to 3 (hard).'),
      skills: z
        .array(z.enum(skills))
        .min(1)
        .max(4)
        .describe('The skills that the level teaches. `diagnosis` also hides causes in the cluster view.'),
      buildsOn: z
        .array(z.string().min(1).max(60))
        .default([])
        .describe('The levels that the trainee should complete first.'),
    })
    .optional()
    .describe('The level details shown on the course map.'),
  weekday: z.enum(weekdays).describe('The day of the week on which the level starts.'),
  starts: timeOfDaySchema.describe('The time of day at which the level starts, such as "09:00".'),
  teamLab: z
    .boolean()
    .optional()
    .describe('Whether teams can play the level although it is not a case. Teams have no coach.'),
  examLab: z
    .boolean()
    .optional()
    .describe(
      'Whether exams can draw this level. By default, they can unless the coach starts automatically. Exams never draw a design challenge.',
    ),
  examMinutes: z
    .int()
    .min(1)
    .max(240)
    .optional()
    .describe('The time that an exam must allow for this level. Defaults to course.minutes.'),
  deadline: durationSchema.describe('The time limit for completing the level.'),
  horizon: longDurationSchema.describe('The service period over which availability is calculated.'),
  generation: z
    .enum(['2003', 'current'])
    .optional()
    .describe('The version of Windows clustering. The default is Windows Server 2003.'),
  users: userCount.describe(
    'The number of users on the first file server, or on the first Exchange Virtual Server that has no entry in `mailboxes`.',
  ),
  mailUsers: userCount.describe('Another name for `users`. A level needs exactly one of the two keys.'),
  backups: backupPolicySchema.describe(
    'Whether a default job backs up each server every night. By default, it does unless the level is about databases.',
  ),
  mailboxes: z
    .record(
      z.string().min(1).max(15),
      z.strictObject({
        users: z.int().min(0).max(100_000).describe('The number of users on this server.'),
        storageGroups: z
          .int()
          .min(1)
          .max(4)
          .default(1)
          .describe('The number of storage groups on this server.'),
        storeSize: sizeSchema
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
      'The number of users and storage groups on each Exchange Virtual Server, keyed by server name.',
    ),
  clients: z
    .partialRecord(z.enum(clientKinds), z.int().min(1).max(100))
    .optional()
    .describe('The relative share of users for each client type. By default, all users use Outlook.'),
  frontEnds: z
    .array(machineNameSchema)
    .min(1)
    .optional()
    .describe(
      'The Outlook Web Access front-end servers. If you list any, browsers connect only through an NLB cluster in which one of them responds on port 443.',
    ),
  webAccess: webAccessSchema.optional(),
  tools: z
    .array(z.enum(consoleIds))
    .min(1)
    .describe('The consoles that the trainee can open. A fault adds the consoles that its repair requires.'),
  certification: z
    .array(z.enum([...examObjectiveIds, ...legacyWholeExamIds]))
    .min(1)
    .default([])
    .describe('The exam objectives that the level covers, specified as IDs from exams/objectives.yaml.'),
  coach: z
    .enum(['on', 'offered'])
    .optional()
    .describe(
      'Use `on` to start the coach automatically, or `offered` to show it only if the trainee asks for it in the current run. By default, the coach is off.',
    ),
  gradualPanels: z
    .literal(true)
    .optional()
    .describe('Starts with only the racks and a diagram, and introduces each panel when it is first needed.'),
  guidedTour: z
    .literal(true)
    .optional()
    .describe(
      'Marks a lab that only shows something, so that trainees are not offered to do it on their own.',
    ),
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
  ...roomFields,
  ...softwareFields,
  objectives: z
    .array(
      z.strictObject({
        id: slugSchema.describe('The ID by which scripts and text files refer to the objective.'),
        need: objectiveConditionSchema.describe(
          'The condition that meets the objective. Except for `atMost`, each count is a minimum.',
        ),
        plan: z
          .array(plannedSettingSchema)
          .min(1)
          .max(20)
          .optional()
          .describe('The values from the written plan that the objective also requires, up to closing.'),
        after: z
          .array(slugSchema)
          .default([])
          .describe('The objectives that must be met first. They must appear earlier in the list.'),
        within: durationSchema
          .optional()
          .describe('For gold, the time from the start within which the objective must be met.'),
        standing: z
          .boolean()
          .optional()
          .describe(
            'Whether the objective must still hold at closing. The default depends on the condition.',
          ),
        despite: z
          .array(slugSchema)
          .max(20)
          .optional()
          .describe('The faults after which the trainee must meet a standing objective again.'),
        solo: solo.optional(),
        colleague: delegationSchema.optional(),
        steps: z
          .array(
            z.strictObject({
              id: slugSchema.describe('The ID under which the text files label the step.'),
              need: stepConditionSchema.describe('The step is checked off while this condition is true.'),
              solo: solo.optional(),
            }),
          )
          .min(1)
          .max(10)
          .optional()
          .describe('A checklist that shows progress toward the objective. It does not affect the result.'),
      }),
    )
    .min(1)
    .max(20)
    .describe('The results that the trainee must achieve.'),
  constraints: z
    .array(constraintSchema)
    .min(1)
    .max(10)
    .optional()
    .describe('The prohibitions that the briefing states. Breaking one limits the medal to silver.'),
  allowedWeaknesses: z
    .array(weaknessIdSchema)
    .min(1)
    .optional()
    .describe('The kinds of weakness that the task requires. They do not count at the handover.'),
  diagnosisTime: durationSchema
    .optional()
    .describe('The time that par allows for diagnosing each incident. The default is 10 minutes.'),
  scripts: z
    .array(
      z.strictObject({
        for: slugSchema.optional().describe('Restricts the script to the variant with this ID.'),
        computer: z.string().max(15).describe('The computer that has the script.'),
        name: z
          .string()
          .regex(/^[\w-]{1,60}\.ps1$/)
          .describe('The file name, which ends in `.ps1`.'),
        text: z.string().max(65_536).describe('The contents.'),
      }),
    )
    .min(1)
    .max(20)
    .optional()
    .describe('The PowerShell scripts in `C:\\Scripts`, which the trainee can read, edit and run.'),
  faults: z.array(scheduledFaultSchema).default([]).describe('The faults that occur during a run.'),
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
