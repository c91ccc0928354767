import { z } from 'zod/mini';
import type { CourseCatalog, CourseReview, Gradebook } from '#classroom';
import { classRecordSchema, titlesSchema as titles } from '../../../platform/api/response-schemas.ts';
import type { ResponseSchema } from '../../../platform/api/use-api-query.ts';
import { activitySchema, gradebookRowSchema } from '../../trainee/course-schemas.ts';

const id = z.string();

export const classListSchema = z.object({
  classes: z.array(classRecordSchema),
  /** The names of the other instructors, by ID. Only the administrator receives them. */
  owners: z.record(z.string(), z.string()),
});

export const gradebookSchema: ResponseSchema<Gradebook> = z.object({
  course: classRecordSchema,
  activities: z.array(activitySchema),
  rows: z.array(gradebookRowSchema),
});

export const catalogSchema: ResponseSchema<CourseCatalog> = z.object({
  levels: z.array(z.object({ id, titles })),
  exams: z.array(z.object({ id, titles, minutes: z.number() })),
  topics: z.array(z.object({ id, titles, questions: z.number() })),
  customQuestions: z.array(z.object({ id, topic: id, titles })),
});

export const reviewSchema: ResponseSchema<CourseReview> = z.object({
  mistakes: z.array(
    z.object({
      activity: id,
      kind: z.enum([
        'unmetObjective',
        'unfixedCause',
        'wrongDiagnosis',
        'ownOutage',
        'unsafeAct',
        'weakness',
        'usersDown',
        'dataLoss',
        'unfinished',
      ]),
      titles,
      trainees: z.number(),
      participants: z.number(),
    }),
  ),
  topics: z.array(z.object({ id, titles, percent: z.number(), answers: z.number() })),
});
