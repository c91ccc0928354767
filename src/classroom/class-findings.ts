import { z } from 'zod/mini';
import type { CauseKind } from '#domain';
import { outline, readonlyArray, readonlyObject, titlesSchema } from '#schema';
import type { Finding } from '#session';

/** A finding with what a view needs in order to name it without replaying its run. */
export type ReportedFinding = Finding & {
  /** The kind of an unfixed cause, and its first component. */
  readonly causeKind?: CauseKind;
  readonly component?: string;
  /** The title of the objective that the finding refers to, by language. */
  readonly titles?: Readonly<Record<string, string>>;
};

const namesSchema = readonlyArray(z.string());

/** An attempt that has ended or was graded as it stood. */
const reviewedRunSchema = readonlyObject({
  seat: z.string(),
  attempt: z.number(),
  /** The trainee, or the members of the team who took part in this attempt. */
  trainees: namesSchema,
  isCompleted: z.boolean(),
  /** The simulated time at which the attempt ended or was cut off. */
  endMs: z.number(),
  /** Whether the trainee changed anything. */
  hasActed: z.optional(z.boolean()),
  /** The first objective that was still open. */
  stoppedAt: z.optional(readonlyObject({ id: z.string(), titles: titlesSchema })),
  /** The one that mattered most comes first. Null if the run has not been analyzed, or cannot be. */
  findings: z.nullable(readonlyArray(outline<ReportedFinding>({ id: z.string(), kind: z.string() }))),
});
export type ReviewedRun = z.infer<typeof reviewedRunSchema>;

/** What the trainees of a course or of one activity got wrong. Trainees are listed by name. */
export const classFindingsSchema = readonlyObject({
  labs: readonlyArray(
    readonlyObject({
      activity: z.string(),
      levelId: z.string(),
      runs: readonlyArray(reviewedRunSchema),
      /** The trainees who have not started the lab, although it has been opened. */
      unstarted: namesSchema,
    }),
  ),
  /** The questions that were asked in the graded attempts at quizzes and exams. */
  questions: readonlyArray(
    readonlyObject({
      id: z.string(),
      titles: titlesSchema,
      objective: z.string(),
      objectiveTitles: titlesSchema,
      page: z.optional(z.string()),
      /** The first fact that the question cites. */
      fact: z.optional(z.string()),
      askedOf: namesSchema,
      missedBy: namesSchema,
    }),
  ),
  /** The number of wrong answers in pretests, which are not listed. */
  pretestMisses: z.number(),
  /** The votes on the predictions in the whole course. */
  votes: readonlyArray(
    readonlyObject({ module: z.string(), screen: z.string(), choice: z.string(), trainee: z.string() }),
  ),
  /** The number of runs that are waiting to be analyzed. */
  pending: z.number(),
  /** The number of runs that could not be analyzed. */
  failed: z.number(),
});
export type ClassFindings = z.infer<typeof classFindingsSchema>;
