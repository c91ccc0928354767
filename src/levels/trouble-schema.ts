import { z } from 'zod';
import { faultKind, faultTarget } from './fault-schema.ts';
import { duration, slug } from './field-schemas.ts';
import { objectiveNeed } from './need-schema.ts';
import { scriptSteps, writtenCommand } from './script-schema.ts';

const moment = {
  when: objectiveNeed
    .optional()
    .describe('The condition that starts the delay. By default, the delay begins when the level starts.'),
  delay: z
    .tuple([duration, duration])
    .describe('The minimum and maximum delay. The seed selects a value in this range.'),
};

/** A fault that is injected during a run. */
export const fault = z.strictObject({
  id: slug,
  kind: faultKind,
  target: faultTarget,
  ...moment,
  flapping: z
    .strictObject({
      bad: duration,
      good: duration,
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
export const colleagues = z
  .array(z.strictObject({ id: slug, do: writtenCommand, ...moment }))
  .max(10)
  .default([])
  .describe(
    'The actions that simulated colleagues perform, including mistakes. A rejected action has no effect.',
  );

/** A set of variants from which the seed selects. */
export const twistPool = z.strictObject({
  draw: z.int().min(1).max(20).describe('The number of variants that the seed selects for each run.'),
  from: z
    .array(
      z.strictObject({
        id: slug.describe('The variant ID, which solution steps can reference in their "for" field.'),
        past: scriptSteps.default([]).describe('Additional steps that run after all other setup steps.'),
        faults: z.array(fault).max(10).default([]).describe('The faults that occur in this variant.'),
        colleagues,
      }),
    )
    .min(2)
    .max(40),
});
