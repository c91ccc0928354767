import { z } from 'zod';
import {
  changeKinds,
  drawnKinds,
  MAX_EVENTS_PER_QUARTER,
  type ProposalId,
  proposalSpecs,
  QUARTERS,
  threatKinds,
  type YearFaultKind,
  yearFaultTargets,
} from '#domain';
import { deviceModels } from '../device-models.ts';

const proposalIds = Object.keys(proposalSpecs) as ProposalId[];
const faultKinds = Object.keys(yearFaultTargets) as YearFaultKind[];

const hasNoRepeats = (items: readonly string[]): boolean => new Set(items).size === items.length;

const hoursSchema = z.int().min(1).max(120);

const threatFields = {
  kind: z.enum(threatKinds).describe('The equipment that fails.'),
  model: z
    .enum(Object.keys(deviceModels))
    .exactOptional()
    .describe('The model that a "device" event strikes.'),
  hours: hoursSchema
    .exactOptional()
    .describe('The time after which the failure ends without the trainee. Required for a server.'),
};

const isServerModel = (model?: string): boolean =>
  Object.entries(deviceModels).some(([name, { deviceKind }]) => name === model && deviceKind === 'server');

const threatChecks = [
  z.refine<{ kind: string; model?: string }>(
    ({ kind, model }) => (kind === 'device') === (model !== undefined),
    'Specify "model" for a "device" event, and for no other.',
  ),
  z.refine<{ kind: string; model?: string; hours?: number }>(
    ({ kind, model, hours }) => hours !== undefined || !(kind.endsWith('Node') || isServerModel(model)),
    'Only its vendor can repair a server. Specify the repair time in "hours".',
  ),
];

const eventSchema = z.discriminatedUnion('kind', [
  z
    .strictObject({
      kind: z.enum(drawnKinds).describe('The pool to draw from.'),
      fault: z
        .enum(faultKinds)
        .exactOptional()
        .describe('The fault of a "software" event, instead of a drawn one.'),
    })
    .describe('An event whose subject the seed draws.'),
  z
    .strictObject({
      ...threatFields,
      followUp: z
        .strictObject({
          ...threatFields,
          afterHours: hoursSchema.describe('The time since the first failure.'),
        })
        .check(...threatChecks)
        .exactOptional()
        .describe('A second failure, which occurs whether or not the first was repaired.'),
    })
    .check(...threatChecks)
    .describe('A failure of particular equipment, which the review announces.'),
]);

const quarterSchema = z.strictObject({
  changes: z
    .array(z.enum(changeKinds))
    .max(changeKinds.length)
    .describe('The seed announces one of these changes.'),
  events: z
    .array(eventSchema)
    .max(MAX_EVENTS_PER_QUARTER)
    .describe('The events. The seed determines their dates and targets.'),
});

/** The schema for the `challenge.year` key of `level.yaml`. */
export const yearSchema = z
  .strictObject({
    targetMinutes: z.int().min(1).describe('The downtime budget for the year, in minutes per user.'),
    quarterlyBudget: z.int().min(0).max(1_000_000).describe('The money that each quarter adds, in dollars.'),
    faults: z
      .array(z.enum(faultKinds))
      .max(faultKinds.length)
      .default([
        'hang',
        'serviceCrash',
        'controllerRestart',
        'memoryFragmented',
        'staleRecord',
        'dataDriveFull',
        'tapeDrive',
      ])
      .describe(
        'The software faults from which the seed draws. One that does not apply to a design is skipped.',
      ),
    proposals: z
      .array(z.enum(proposalIds))
      .refine(hasNoRepeats, 'List each proposal only once.')
      .default(proposalIds.filter((id) => id !== 'requireSsl'))
      .describe("The colleague's proposals from which the seed draws."),
    changes: z
      .array(z.enum(changeKinds))
      .length(QUARTERS)
      .refine(
        (kinds) => kinds.filter((kind) => kind === 'servicePack').length < 2,
        'There is only one service pack.',
      )
      .default(['windowsUpdates', 'newPassword', 'servicePack', 'powerWork'])
      .describe('The announced change of each quarter. The seed determines their order.'),
    quarters: z
      .array(quarterSchema)
      .length(QUARTERS)
      .refine(
        (quarters) => quarters.filter(({ changes }) => changes.includes('servicePack')).length < 2,
        'There is only one service pack.',
      )
      .exactOptional()
      .describe(
        'The plan for each quarter. It replaces "changes". Without it, a quarter has three to five random events.',
      ),
    finale: z
      .strictObject({
        weight: z.int().min(2).max(10).describe('The number of times that downtime counts on that day.'),
        threat: z
          .strictObject(threatFields)
          .check(...threatChecks)
          .describe('The failure on that day.'),
      })
      .exactOptional()
      .describe("The customer's busiest day, which is the last Thursday of the year."),
    deliveryHours: hoursSchema
      .exactOptional()
      .describe('The time to ship a part. Without it, a delivery takes 20 minutes.'),
    repairDays: z
      .int()
      .min(2)
      .max(90)
      .exactOptional()
      .describe('The days within which a hardware fault must be repaired. The default is 30.'),
    backupDays: z
      .int()
      .min(2)
      .max(90)
      .exactOptional()
      .describe(
        'The most days that a virtual server may go without a backup. By default, there is no limit.',
      ),
  })
  .describe('Offers a year in production with any design that can be built.');
