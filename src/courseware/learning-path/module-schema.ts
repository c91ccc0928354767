import { z } from 'zod';

const name = z.string().min(1);
const id = z.string().regex(/^[a-z0-9-]+$/);
const text = z.strictObject({ en: name, de: name });

/** An initial state and steps in test scenario syntax. The scenario parser validates them. */
const given = z.record(z.string(), z.unknown());
const steps = z.array(z.record(z.string(), z.unknown())).min(1);

/** A single-choice question. `steps`, `goal`, `holds` and `do` work as they do in an exam question. */
const questionSchema = z.strictObject({
  cites: z.array(name).min(1),
  stated: z.array(z.literal('quorumOwner')).optional(),
  text,
  steps: steps.optional(),
  goal: steps.optional(),
  options: z
    .array(
      z.strictObject({
        id,
        right: z.literal(true).optional(),
        holds: steps.optional(),
        do: steps.optional(),
        text,
      }),
    )
    .min(3)
    .refine((options) => options.filter(({ right }) => right).length === 1, 'must have one correct option'),
  explanation: text,
});

/** The cluster that a screen shows: its own `given` or the module's, after the steps in `before`. */
const situation = { id, given: given.optional(), before: steps.optional() };

/** Replaces the cluster view until the question is answered: a handbook diagram, or a level's rack. */
const figureSchema = z.union([z.strictObject({ diagram: name }), z.strictObject({ rack: name })]);

const introductionScreenSchema = z.strictObject({
  ...situation,
  title: text,
  idea: text,
  figure: figureSchema.optional(),
  question: questionSchema.optional(),
});

const checkScreenSchema = z.strictObject({
  ...situation,
  /** The ID of the introduction screen that teaches the answer. */
  taughtBy: id,
  question: questionSchema,
});

export const learningModuleSchema = z.strictObject({
  title: text,
  summary: text,
  labs: z.array(name).min(1),
  /** The handbook pages to read next. */
  handbook: z.array(name).min(1),
  given,
  introduction: z.array(introductionScreenSchema).min(1),
  check: z.array(checkScreenSchema).min(3).max(5),
  /** What is the same, and what is different, in current products. */
  today: z.strictObject({ same: text, different: text }),
});

export type LearningModule = z.output<typeof learningModuleSchema> & { readonly id: string };
export type ModuleQuestion = z.output<typeof questionSchema>;
export type CheckScreen = z.output<typeof checkScreenSchema>;
export type ModuleScreen = z.output<typeof introductionScreenSchema> | CheckScreen;
