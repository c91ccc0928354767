import { z } from 'zod/mini';
import type { ScoreReport } from '#domain';
import type { CompiledLevel } from '#levels';
import type { RecordedRun } from '#session';
import { gradingRules } from './class-record.ts';
import { plannedActivitySchema } from './course-plan.ts';
import type { DeskProgress } from './desk-progress.ts';
import { count, createTextLineSchema, hash, MAX_DISPLAY_NAME_LENGTH } from './fields.ts';
import { logEntrySchema, rulesVersionFields } from './messages.ts';

/** The size limits for loading an archive, in MB: the ZIP file, and its records before and after gzip. */
export const ARCHIVE_LIMITS_MB = { file: 500, records: 200, upload: 50 } as const;
export const BYTES_PER_MB = 1_000_000;

const name = createTextLineSchema(MAX_DISPLAY_NAME_LENGTH);

/** Accepts a large value by its outline, and keeps all its fields. */
const shapedLike = <T>(outline: z.ZodMiniType) => z.custom<T>((value) => outline.safeParse(value).success);

const legacyAttemptSchema = z.object({
  attempt: z.int32().check(z.positive()),
  run: shapedLike<RecordedRun>(
    z.object({
      ...rulesVersionFields,
      simVersion: count,
      entries: z.array(logEntrySchema),
      now: count,
      hash: z.nullable(hash),
    }),
  ),
  hints: count,
  /** Absent if the attempt was still in progress. */
  endedAt: z.optional(count),
  /** Absent if the attempt was still in progress or had failed verification. */
  result: z.optional(
    z.object({
      points: z.number().check(z.minimum(0), z.maximum(100)),
      progress: shapedLike<DeskProgress>(z.object({ outcome: z.string() })),
      /** Null if the attempt was restarted. */
      report: z.nullable(shapedLike<ScoreReport>(z.object({ medal: z.string() }))),
    }),
  ),
});
export type LegacyAttempt = z.infer<typeof legacyAttemptSchema>;

/** A trainee's work in a lab. `trainee` is an index into the archive's `trainees`. */
export const legacyRunSchema = z.object({
  trainee: count,
  seed: count,
  attempts: z.array(legacyAttemptSchema),
});

const legacyActivitySchema = z.object({
  planned: plannedActivitySchema,
  /** The title in the workbook. */
  title: z.string().check(z.maxLength(200)),
  /** The level in one of the lab's saves. It contains only the variants of that seed. */
  played: z.optional(
    z.object({ seed: count, level: shapedLike<CompiledLevel>(z.object({ id: z.string(), hash })) }),
  ),
  /** Whether the activity counted toward the totals. */
  isAssigned: z.boolean(),
  grading: z.object({
    rule: z.optional(z.enum(gradingRules)),
    dueAt: z.optional(count),
    closedAt: z.optional(count),
  }),
  runs: z.array(legacyRunSchema),
  papers: z.array(z.object({ trainee: count, evidence: z.unknown() })),
});
export type LegacyActivity = z.infer<typeof legacyActivitySchema>;

/** The contents of an archive from release 265d97c9, which has no records, as the browser extracts them. */
export const legacyArchiveSchema = z.object({
  format: z.literal('cluster-room-legacy-archive'),
  title: name,
  /** The course's rule, or null for a class or an exam session. */
  rule: z.nullable(z.enum(gradingRules)),
  trainees: z.array(name),
  activities: z.array(legacyActivitySchema).check(z.minLength(1), z.maxLength(500)),
});
export type LegacyArchive = z.infer<typeof legacyArchiveSchema>;
