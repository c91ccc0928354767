import { z } from 'zod/mini';

const deliveryProblemSchema = z.object({
  kind: z.enum(['rejected', 'failed', 'gradeHost', 'unregistered']),
  /** The platform's response, or the address that is not allowed. */
  detail: z.string(),
});

/** Why a grade has not reached an LMS. */
export type DeliveryProblem = z.infer<typeof deliveryProblemSchema>;

/** The grades of a course, class or exam session that could not be sent to its LMS. */
export const undeliveredGradesSchema = z.object({
  grades: z.array(
    z.object({
      seat: z.string(),
      name: z.string(),
      /** The title of the link in the LMS. */
      activity: z.string(),
      points: z.number(),
      problem: deliveryProblemSchema,
    }),
  ),
});
export type UndeliveredGrades = z.infer<typeof undeliveredGradesSchema>;
