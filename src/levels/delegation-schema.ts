import { z } from 'zod';
import { fixConditionSchema } from './cause-schema.ts';
import { objectiveConditionSchema } from './condition-schema.ts';
import { slugSchema } from './field-schemas.ts';
import { scriptEdits, scriptStepsSchema } from './script-schema.ts';

/** Routine work toward an objective that the trainee can hand to a colleague. */
export const delegationSchema = z
  .strictObject({
    when: objectiveConditionSchema
      .optional()
      .describe(
        'The condition under which the work is offered. By default, the objective only has to be open.',
      ),
    unless: z
      .array(fixConditionSchema)
      .max(5)
      .default([])
      .describe('The conditions, any of which withdraws the offer.'),
    steps: scriptStepsSchema
      .min(1)
      .describe('The correct procedure. Only `do`, `name`, `wait` and `patience` apply.'),
    mistakes: z
      .array(
        z.strictObject({
          id: slugSchema.describe('The ID under which the text files describe the mistake.'),
          ...scriptEdits,
          fixed: z
            .array(fixConditionSchema)
            .min(1)
            .max(5)
            .describe(
              'The conditions that show that the mistake is corrected. The objective waits for them.',
            ),
          fix: scriptStepsSchema
            .min(1)
            .optional()
            .describe('The steps that correct the mistake, if Help has no repair for it.'),
        }),
      )
      .max(10)
      .default([])
      .describe("The changes to the colleague's steps, of which the seed selects one."),
  })
  .describe('Offers to have a colleague do the routine work of this objective.');
