import { z } from 'zod';
import { objectiveConditionSchema } from './condition-schema.ts';
import { faultKindSchema, faultTargetSchema } from './fault-schema.ts';
import { durationSchema, slugSchema } from './field-schemas.ts';
import { scriptCommandSchema, scriptStepsSchema } from './script-schema.ts';

const schedule = {
  when: objectiveConditionSchema
    .optional()
    .describe('The condition that starts the delay. By default, the delay begins when the level starts.'),
  delay: z
    .tuple([durationSchema, durationSchema])
    .describe('The minimum and maximum delay. The seed selects a value in this range.'),
};

/** A fault that is injected during a run. */
export const scheduledFaultSchema = z.strictObject({
  id: slugSchema.describe('The ID by which conditions, scripts and text files refer to the fault.'),
  kind: faultKindSchema.describe('The kind of fault.'),
  target: faultTargetSchema.describe(
    'The component that the fault affects. Each kind of fault supports specific targets.',
  ),
  ...schedule,
  flapping: z
    .strictObject({
      bad: durationSchema.describe('The duration of each failure, which must be at least one second.'),
      good: durationSchema.describe('The time between failures, which must be at least one second.'),
      times: z
        .int()
        .min(1)
        .max(1000)
        .optional()
        .describe('The number of failures after which the fault clears automatically.'),
    })
    .optional()
    .describe(
      'Makes a fault that a technician can repair intermittent. The technician can find it at any time. It also sets the length of a `utility` fault.',
    ),
});

/** Actions that simulated colleagues perform during a run. */
export const colleagueActionsSchema = z
  .array(
    z.strictObject({
      id: slugSchema.describe('The ID by which scripts, causes and text files refer to the action.'),
      do: scriptCommandSchema,
      ...schedule,
    }),
  )
  .max(10)
  .default([])
  .describe(
    "The actions that simulated colleagues perform. A rejected action has no effect. Their downtime counts as a fault's, not as the trainee's.",
  );

/** A set of variants from which the seed selects. */
export const variantPoolSchema = z.strictObject({
  draw: z.int().min(1).max(20).describe('The number of variants that the seed selects for each run.'),
  from: z
    .array(
      z.strictObject({
        id: slugSchema.describe('The variant ID, which solution steps can reference in their "for" field.'),
        past: scriptStepsSchema
          .default([])
          .describe('Additional steps that run after all other setup steps.'),
        faults: z
          .array(scheduledFaultSchema)
          .max(10)
          .default([])
          .describe('The faults that occur in this variant.'),
        colleagues: colleagueActionsSchema,
      }),
    )
    .min(2)
    .max(40)
    .describe('The variants in this pool.'),
});
