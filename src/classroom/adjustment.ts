import { z } from 'zod/mini';
import type { GradingPolicy, LabOptions } from './class-record.ts';
import { MAX_ATTEMPT_LIMIT } from './course-plan.ts';
import { count, createTextLineSchema, MAX_TEXT_LENGTH } from './fields.ts';

/** Validates the exceptions that an instructor makes for one trainee in one activity. */
export const adjustmentSchema = z
  .strictObject({
    /** Replaces the calculated grade. */
    override: z.optional(z.number().check(z.minimum(0), z.maximum(100))),
    /** Leaves the activity out of the trainee's total. */
    isExcused: z.optional(z.boolean()),
    /** Keeps the activity open for the trainee until this wall-clock time, even if it is due or closed. */
    extendedUntil: z.optional(count),
    extraAttempts: z.optional(z.int().check(z.minimum(1), z.maximum(MAX_ATTEMPT_LIMIT))),
    isRealTimeExempt: z.optional(z.boolean()),
    isAnswerHintAllowed: z.optional(z.boolean()),
    reason: z.optional(createTextLineSchema(MAX_TEXT_LENGTH)),
  })
  .check(
    z.refine(({ override, reason }) => override === undefined || reason !== undefined, { path: ['reason'] }),
  );
export type Adjustment = z.infer<typeof adjustmentSchema>;

/** An entry in the history of adjustments. Each entry replaces the previous one. */
export interface AdjustmentRecord extends Adjustment {
  /** When the change was made, in wall-clock ms. */
  readonly at: number;
  /** The instructor's user name. */
  readonly by: string;
}

/** Returns the time after which work is not graded, or undefined if there is none. */
export function getCutoff({ dueAt, closedAt }: GradingPolicy): number | undefined {
  return dueAt === undefined || closedAt === undefined ? (dueAt ?? closedAt) : Math.min(dueAt, closedAt);
}

/** Returns the policy that applies to one trainee. An extension never shortens their time. */
export function adjustPolicy<Policy extends GradingPolicy>(
  policy: Policy,
  { extendedUntil, extraAttempts = 0 }: Adjustment = {},
): Policy {
  const isExtended = extendedUntil !== undefined && extendedUntil > (getCutoff(policy) ?? extendedUntil);
  return {
    ...policy,
    ...(isExtended && { dueAt: extendedUntil, closedAt: undefined }),
    ...(policy.attemptLimit !== undefined && { attemptLimit: policy.attemptLimit + extraAttempts }),
  };
}

/** Removes the restrictions from which a trainee is exempt. */
export const adjustOptions = <Options extends { readonly [Name in keyof LabOptions]?: boolean | undefined }>(
  options: Options,
  { isRealTimeExempt, isAnswerHintAllowed }: Adjustment = {},
): Options => ({
  ...options,
  ...(isRealTimeExempt && { realTime: false }),
  ...(isRealTimeExempt && options.onYourOwn && { onYourOwn: false }),
  ...(isAnswerHintAllowed && { answerHint: true }),
});
