import { z } from 'zod';
import { translationsSchema } from '#levels';
import { pictureSchema } from './picture-schema.ts';

const name = z.string().min(1);
const id = z.string().regex(/^[a-z0-9-]+$/);
const text = translationsSchema(name);

/** An initial state and steps in test scenario syntax. The scenario parser validates them. */
const given = z.record(z.string(), z.unknown());
const steps = z.array(z.record(z.string(), z.unknown())).min(1);

/** A single-choice question. `steps`, `goal`, `holds` and `do` work as they do in an exam question. */
const questionSchema = z.strictObject({
  cites: z.array(name).min(1).describe('The IDs of the supporting facts.'),
  stated: z
    .array(z.literal('quorumOwner'))
    .optional()
    .describe('The details that the text states, and that validation therefore does not vary.'),
  text: text.describe('The question.'),
  steps: steps.optional().describe('The scenario steps to run before each option is tested.'),
  goal: steps.optional().describe("The scenario steps and expectations that test an option's actions."),
  options: z
    .array(
      z.strictObject({
        id: id.describe('The ID of the option.'),
        right: z
          .literal(true)
          .optional()
          .describe('Marks the correct option. Exactly one option must have it.'),
        holds: steps.optional().describe('The expectations that pass only if this prediction is correct.'),
        do: steps.optional().describe("This option's actions. Only the correct option reaches `goal`."),
        text: text.describe('The option.'),
      }),
    )
    .min(3)
    .refine((options) => options.filter(({ right }) => right).length === 1, 'must have one correct option')
    .describe('The answer options.'),
  explanation: text.describe('The explanation that follows the answer.'),
});

/** The cluster that a screen shows: its own `given` or the module's, after the steps in `before`. */
const situation = {
  id: id.describe('The ID of the screen.'),
  given: given.optional().describe("The cluster that this screen shows instead of the module's."),
  before: steps.optional().describe('The scenario steps that run before the screen appears.'),
};

const figureSchema = z.union([
  z.strictObject({ diagram: name.describe('The ID of a handbook diagram, such as `takeover`.') }),
  z.strictObject({ rack: name.describe('The ID of the level whose rack is shown.') }),
]);

const introductionScreenSchema = z.strictObject({
  ...situation,
  title: text.describe('The heading of the screen.'),
  idea: text.describe('The concept that the screen teaches.'),
  picture: pictureSchema
    .optional()
    .describe('The simple diagram that replaces the cluster view, before and after the answer.'),
  thenAndNow: name
    .optional()
    .describe('The Then and now experiment that replaces the picture, as in its link: `3/share/crash-1`.'),
  figure: figureSchema
    .optional()
    .describe('The handbook diagram or rack that is shown until the question is answered.'),
  question: questionSchema.optional().describe('The prediction that the trainee makes.'),
});

const checkScreenSchema = z.strictObject({
  ...situation,
  taughtBy: id.describe('The ID of the introduction screen that teaches the answer.'),
  question: questionSchema.describe('A single-choice question.'),
});

export const learningModuleSchema = z.strictObject({
  title: text.describe('The title on the course map.'),
  summary: text.describe('The description on the course map.'),
  labs: z.array(name).min(1).describe('The level IDs, in teaching order.'),
  optionalLabs: z
    .array(name)
    .optional()
    .describe(
      'The labs without which the module is complete. List every lab that you add to a released module.',
    ),
  extraLabs: z
    .array(name)
    .optional()
    .describe('The labs that repeat another lab. They are optional practice, and the track leads past them.'),
  track: z
    .enum(['exchange', 'troubleshooting', 'design', 'current'])
    .describe('The track that lists the module. The modules of a track are consecutive.'),
  standalone: z
    .literal(true)
    .optional()
    .describe('Marks a module that needs no other, and without which the course is complete.'),
  handbook: z.array(name).min(1).describe('The IDs of the handbook pages to read next.'),
  practice: z
    .array(name)
    .min(1)
    .describe("The IDs of the handbook pages whose questions make up the module's practice and quizzes."),
  given: given.describe('The cluster that the screens show, as in a test scenario.'),
  introduction: z.array(introductionScreenSchema).min(1).describe('The screens that precede the labs.'),
  check: z.array(checkScreenSchema).min(3).max(5).describe('The screens that follow the labs.'),
  today: z
    .strictObject({
      same: text.describe('The aspects that are the same in current products.'),
      different: text.describe('The aspects that have changed.'),
    })
    .describe('The comparison with current products.'),
});

export type LearningModule = z.output<typeof learningModuleSchema> & { readonly id: string };
export type ModuleQuestion = z.output<typeof questionSchema>;
export type CheckScreen = z.output<typeof checkScreenSchema>;
export type ModuleScreen = z.output<typeof introductionScreenSchema> | CheckScreen;
