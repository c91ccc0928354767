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
  id: slugSchema,
  kind: faultKindSchema,
  target: faultTargetSchema,
  ...schedule,
  flapping: z
    .strictObject({
      bad: durationSchema,
      good: durationSchema,
      times: z
        .int()
        .min(1)
        .max(1000)
        .optional()
        .describe('The number of failures after which the fault clears automatically.'),
    })
    .optional()
    .describe(
      'Makes the fault intermittent. The component fails and recovers repeatedly until a technician repairs it.',
    ),
});

/** Actions that simulated colleagues perform during a run. */
export const colleagueActionsSchema = z
  .array(z.strictObject({ id: slugSchema, do: scriptCommandSchema, ...schedule }))
  .max(10)
  .default([])
  .describe(
    'The actions that simulated colleagues perform, including mistakes. A rejected action has no effect.',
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
    .max(40),
});
