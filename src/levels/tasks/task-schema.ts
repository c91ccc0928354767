import { z } from 'zod';
import { examObjectiveIds } from '../exam-objectives.ts';
import { slugSchema } from '../field-schemas.ts';
import { levelSchema } from '../level-schema.ts';
import { scriptStepsSchema } from '../script-schema.ts';
import { translationsSchema } from '../translations-schema.ts';
import { taskSubjects } from './task-types.ts';

const sentence = z.string().min(1).max(1_000);
const names = z.array(z.string());
const value = z.union([z.string(), z.number(), z.boolean(), names]);

const matcher = z.union([
  value,
  z.strictObject({ oneOf: z.array(value).min(2).describe('The property has one of these values.') }),
  z.strictObject({ anyOrder: names.describe('The list has exactly these entries, in any order.') }),
  z.strictObject({ includes: z.string().describe('The list has this entry.') }),
  z.strictObject({ startsWith: z.string().describe('The text starts with this prefix.') }),
  z.strictObject({ atLeast: z.number().describe('The number is at least this large.') }),
  z.strictObject({
    unchanged: z.literal(true).describe('The property has the same value as when the task started.'),
  }),
]);

const condition = z.strictObject({
  of: z.enum(taskSubjects).describe('The kind of object to check.'),
  name: z
    .string()
    .default('')
    .describe('The name of the object. If it does not exist, the condition is not met.'),
  has: z
    .record(z.string(), matcher)
    .describe('The value or rule for each property to check. Text is not case-sensitive.'),
});

const steps = scriptStepsSchema.min(1);

const text = z.strictObject({
  title: z.string().min(1).max(60).describe('The title of the task.'),
  situation: sentence.describe('The workplace situation.'),
  checks: z
    .record(
      z.string(),
      z.strictObject({
        requirement: sentence.describe('The goal, which the candidate sees from the start.'),
        expected: sentence.describe('The correct setting, which the result shows if the check is not met.'),
      }),
    )
    .describe('The text for each check, keyed by check ID.'),
  solution: z.array(sentence).min(1).describe('The steps of the solution.'),
});

/** The schema for a file in `levels/tasks`. */
export const taskSchema = z.strictObject({
  environment: slugSchema.describe('The name of a level without objectives in `levels/tasks/environments`.'),
  objectives: z
    .array(z.enum(examObjectiveIds))
    .min(1)
    .describe('The exam objectives for which an exam can draw the task. It is listed under each of them.'),
  points: z
    .array(slugSchema)
    .optional()
    .describe('The `point` of each question that reveals the solution. An exam with this task avoids them.'),
  minutes: z.int().min(2).max(5).describe('The estimated duration.'),
  cites: z
    .array(z.string())
    .min(1)
    .describe('The IDs of the supporting facts. The first one must be documented.'),
  handbook: slugSchema.describe('The ID of the handbook page that explains the solution.'),
  rack: z.literal(true).optional().describe('Shows the rack in addition to the server screens.'),
  presets: z
    .array(slugSchema)
    .default([])
    .describe("The presets that run after the environment's setup steps."),
  setup: scriptStepsSchema.default([]).describe('The setup steps that run after the presets.'),
  checks: z
    .record(slugSchema, z.array(condition).min(1))
    .describe('The conditions of each requirement and constraint, keyed by check ID.'),
  solution: steps.describe('The reference solution.'),
  alternatives: z
    .record(slugSchema, steps)
    .default({})
    .describe('Other solutions that must earn full credit, keyed by ID.'),
  mistakes: z
    .array(
      z.strictObject({
        id: slugSchema.describe('The name of the mistake.'),
        fails: z.array(slugSchema).min(1).describe('The checks that the mistake must fail.'),
        steps: steps.describe('The steps of the wrong solution.'),
      }),
    )
    .min(1)
    .describe('Tempting wrong solutions.'),
  text: translationsSchema(text).describe('The text in each language.'),
});

/** The schema for a file in `levels/tasks/environments`: a level without an ID or objectives. */
export const environmentSchema = levelSchema.omit({ id: true, objectives: true, certification: true });

export type TaskFile = z.output<typeof taskSchema>;
