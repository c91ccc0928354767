import { z } from 'zod/mini';
import { entrySchema, LONGEST_NAME, LONGEST_TEXT, lineOf, rulesFields } from '#classroom';
import type { HeldNews, NewHeldExam } from '#exam';

const count = z.int().check(z.nonnegative());
const name = z.string().check(z.maxLength(200));

const act = z.discriminatedUnion('act', [
  z.strictObject({ act: z.literal('answer'), answer: z.array(name).check(z.maxLength(50)) }),
  z.strictObject({ act: z.literal('flag'), isFlagged: z.boolean() }),
  z.strictObject({ act: z.literal('goTo'), task: count }),
  z.strictObject({ act: z.literal('beginRoom') }),
  z.strictObject({ act: z.literal('endRoom') }),
  z.strictObject({ act: z.literal('finish') }),
]);

const run = z.strictObject({
  entries: z.array(entrySchema).check(z.maxLength(20_000)),
  ...rulesFields,
  now: count,
  hash: z.string().check(z.regex(/^[0-9a-f]{16}$/)),
});

/** Validates a progress update from a candidate's browser. */
export const newsSchema: z.ZodMiniType<HeldNews> = z.strictObject({
  from: count,
  acts: z.array(z.strictObject({ at: count, act })).check(z.maxLength(5000)),
  rooms: z.record(name, run),
});

/** Validates a request to create an exam session. */
export const newExamSchema: z.ZodMiniType<NewHeldExam> = z.strictObject({
  title: lineOf(LONGEST_NAME),
  examId: name,
  from: count,
  until: count,
  password: z.string().check(z.maxLength(100)),
  draw: z.enum(['same', 'own']),
  keptDays: z.int().check(z.minimum(1), z.maximum(3660)),
  holdReview: z.exactOptional(z.boolean()),
});

export const labDecisionSchema = z.strictObject({ task: name, decision: z.enum(['exclude', 'noCredit']) });

/** A candidate's total extra time, which replaces any previous value. */
export const extraSchema = z.strictObject({ minutes: z.int().check(z.minimum(0), z.maximum(600)) });

/** A candidate's objection to how a task was graded. */
export const appealSchema = z.strictObject({ task: name, said: lineOf(LONGEST_TEXT) });
/** The instructor's reply to an appeal. */
export const answerSchema = z.strictObject({ task: name, answer: lineOf(LONGEST_TEXT) });
/** A request to exclude a task from grading for all candidates, with the reason. */
export const withdrawSchema = z.strictObject({ task: name, why: lineOf(LONGEST_TEXT) });
