import { z } from 'zod/mini';
import { readonlyObject } from '#schema';
import { deskProgressSchema } from './desk-progress.ts';

/** Describes why a run failed verification. */
export const verificationFailureSchema = readonlyObject({
  /** The first invalid log entry, or null if no single entry is at fault, as with a final hash mismatch. */
  seq: z.nullable(z.number()),
  why: z.enum(['order', 'time', 'command', 'notGiven', 'hash', 'rules']),
});
export type VerificationFailure = z.infer<typeof verificationFailureSchema>;

/** Why an attempt that ends at a certain time is not graded. */
export const ungradedReasons = ['closed', 'overdue', 'attemptLimit'] as const;
export type UngradedReason = (typeof ungradedReasons)[number];

/** The server's verification of one attempt. */
export const attemptResultSchema = readonlyObject({
  attempt: z.number(),
  /** The rules under which the attempt was last played. */
  simVersion: z.number(),
  /** The progress that the replay reached, or null if it could not start. */
  row: z.nullable(deskProgressSchema),
  doubt: z.nullable(verificationFailureSchema),
  /**
   * The points (0 to 100) and the medal. Null, rather than 0, if verification failed. In a case with grading
   * version 2, `diagnosis` is the part of the points that the diagnosis earned.
   */
  score: z.nullable(
    readonlyObject({
      points: z.number(),
      medal: z.enum(['gold', 'silver', 'bronze', 'none']),
      diagnosis: z.exactOptional(z.number()),
    }),
  ),
  /** Present if the run was not played to the end and is graded as it stood. */
  ending: z.exactOptional(z.enum(['restarted', 'unfinished'])),
  /** The points that an unfinished run went on to earn. Absent until that run ends. */
  laterPoints: z.exactOptional(z.number()),
  /** Present if a hint or an earlier debrief had revealed the answer. */
  hasSeenAnswer: z.exactOptional(z.literal(true)),
  /** Present in a gradebook if the grading policy excludes the attempt. */
  ungraded: z.exactOptional(z.enum(ungradedReasons)),
  /** The number of faults that the instructor injected. */
  faults: z.number(),
  hints: z.number(),
  /** When the server received the end of the attempt or its latest change, in wall-clock ms. */
  endedAt: z.exactOptional(z.number()),
});
export type AttemptResult = z.infer<typeof attemptResultSchema>;
