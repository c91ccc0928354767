import { z } from 'zod/mini';
import {
  createTextLineSchema,
  logEntrySchema,
  MAX_DISPLAY_NAME_LENGTH,
  MAX_RETENTION_DAYS,
  MAX_TEXT_LENGTH,
  requestIdSchema,
  rulesVersionFields,
} from '#classroom';
import {
  type ExamProgressUpdate,
  type ExamSessionSettings,
  type LabRun,
  MAX_CENTER_NAME_LENGTH,
} from '#exam';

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

const run: z.ZodMiniType<LabRun, LabRun> = z.strictObject({
  entries: z.array(logEntrySchema).check(z.maxLength(20_000)),
  ...rulesVersionFields,
  now: count,
  hash: z.string().check(z.regex(/^[0-9a-f]{16}$/)),
});

/** Validates a progress update from a candidate's browser. */
export const progressUpdateSchema = z.strictObject({
  seatSeed: z.optional(count),
  from: count,
  acts: z.array(z.strictObject({ at: count, act })).check(z.maxLength(5000)),
  rooms: z.record(name, run),
} satisfies Record<keyof ExamProgressUpdate, z.ZodMiniType>);

/** Validates a request to create an exam session. */
export const newExamSessionSchema = z.strictObject({
  title: createTextLineSchema(MAX_DISPLAY_NAME_LENGTH),
  examId: name,
  from: count,
  until: count,
  password: z.string().check(z.maxLength(100)),
  draw: z.enum(['same', 'own']),
  keptDays: z.int().check(z.minimum(1), z.maximum(MAX_RETENTION_DAYS)),
  holdReview: z.exactOptional(z.boolean()),
  requestId: requestIdSchema,
} satisfies Record<keyof ExamSessionSettings | 'requestId', z.ZodMiniType>);

export const labDecisionSchema = z.strictObject({ task: name, decision: z.enum(['exclude', 'noCredit']) });

/** The extra time for one candidate or for everyone, which replaces any previous value. */
export const extraTimeSchema = z.strictObject({ minutes: z.int().check(z.minimum(0), z.maximum(600)) });

/** A candidate's objection to how a task was graded. */
export const appealRequestSchema = z.strictObject({
  task: name,
  said: createTextLineSchema(MAX_TEXT_LENGTH),
});
/** The instructor's reply to an appeal. */
export const appealReplySchema = z.strictObject({
  task: name,
  answer: createTextLineSchema(MAX_TEXT_LENGTH),
});
/** A request to exclude a task from grading for all candidates, with the reason. */
export const withdrawTaskSchema = z.strictObject({ task: name, why: createTextLineSchema(MAX_TEXT_LENGTH) });

export const announcementRequestSchema = z.strictObject({ text: createTextLineSchema(MAX_TEXT_LENGTH) });
/** The new closing time of a session that is reopened. The maximum is the latest time that `Date` supports. */
export const reopenSchema = z.strictObject({ until: count.check(z.maximum(8e15)) });
/** The name of the training center. An empty name removes it from the certificates. */
export const centerSchema = z.strictObject({
  name: z.union([z.literal(''), createTextLineSchema(MAX_CENTER_NAME_LENGTH)]),
});
