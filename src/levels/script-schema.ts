import { z } from 'zod';
import { durationSchema } from './field-schemas.ts';

const slug = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'slug');

/** A script command. Only `type` is checked here. The command registry checks the other fields later. */
export const scriptCommandSchema = z
  .looseObject({ type: z.string() })
  .describe('The command to run, including its type and fields.');

const step = z.strictObject({
  do: scriptCommandSchema,
  name: slug
    .optional()
    .describe('The name that faulty runs use to refer to this step. Several steps can share a name.'),
  for: slug.optional().describe('Limits this entry to runs that include the specified variant.'),
  wait: durationSchema
    .optional()
    .describe('The delay before the step runs. It follows `untilFault` and precedes `untilObjective`.'),
  patience: durationSchema
    .optional()
    .describe('The maximum time to wait for the command to be allowed. By default, the step does not wait.'),
  untilObjective: z.string().optional().describe('Delays the step until this objective is met.'),
  untilFault: slug
    .optional()
    .describe(
      'Delays the step until this fault or colleague action occurs. The "wait" delay starts at that point.',
    ),
});

/** The step list used by scripts, presets and setup steps. */
export const scriptStepsSchema = z.array(step).max(500);

/** The schema for presets and `play --commands` files. */
export const scriptSchema = z.strictObject({
  steps: scriptStepsSchema.min(1).describe('The steps, in order.'),
});

/** The fields with which a script is derived from another, such as the reference solution. */
export const scriptEdits = {
  leaveOut: z.array(slug).default([]).describe('The names of the steps to omit.'),
  insert: z
    .array(
      z.strictObject({
        after: slug.describe(
          'Inserts the steps after the last step with this name. Use "start" to insert them at the beginning.',
        ),
        steps: scriptStepsSchema.min(1).describe('The steps to insert.'),
      }),
    )
    .default([])
    .describe('The steps to add.'),
};

/** The schema for `solution.yaml`. */
export const solutionSchema = scriptSchema.extend({
  alternatives: z
    .array(
      z.strictObject({
        id: slug.describe('The name of the alternative.'),
        for: slug.optional().describe('Limits this entry to runs that include the specified variant.'),
        record: z
          .literal(true)
          .optional()
          .describe('In a challenge, makes the design count only as a record to beat. Nobody can open it.'),
        ...scriptEdits,
      }),
    )
    .max(10)
    .optional()
    .describe('Other valid solutions. Par also covers the outages that they need.'),
});

/** The schema for `blunders.yaml`, which lists scripted mistakes and the results that they must produce. */
export const faultyRunsSchema = z.strictObject({
  blunders: z
    .array(
      z.strictObject({
        id: slug.describe('The name of the faulty run.'),
        for: slug.optional().describe('Limits this entry to runs that include the specified variant.'),
        tempting: z
          .literal(true)
          .optional()
          .describe(
            'Shows this mistake and its cost in the debrief. Each text file must include an explanation.',
          ),
        ...scriptEdits,
        expect: z
          .strictObject({
            outcome: z.enum(['won', 'lost']).describe('Whether the run completes the level.'),
            medal: z
              .enum(['gold', 'silver', 'bronze', 'none'])
              .optional()
              .describe('The medal that the run earns.'),
            loss: z
              .strictObject({
                kind: z
                  .enum(['detection', 'failover', 'diagnosis', 'repair', 'ownAction'])
                  .describe('The downtime category.'),
                userMinutes: z.int().min(1).describe('The minimum downtime in that category.'),
              })
              .optional()
              .describe('The downtime that the run must cause.'),
            refused: z
              .string()
              .optional()
              .describe('The reason code with which at least one step must be rejected.'),
            unmet: z.array(z.string()).default([]).describe('The objectives that must remain incomplete.'),
          })
          .describe('The result that the run must produce.'),
      }),
    )
    .max(20)
    .describe('The faulty runs, each of which modifies the reference solution.'),
});

/** The parsed contents of `solution.yaml` or another script. */
export type ScriptFile = z.output<typeof scriptSchema>;
export type SolutionFile = z.output<typeof solutionSchema>;
/** The contents of `blunders.yaml` with defaults applied. */
export type FaultyRunsFile = z.output<typeof faultyRunsSchema>;

/** A script step as written in YAML. */
export type ScriptStepInput = z.input<typeof step>;
