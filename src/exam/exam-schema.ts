import { z } from 'zod';
import type { Assessment } from './parallel-forms.ts';

const name = z.string().min(1);
const count = (max: number) => z.int().min(0).max(max).default(0);

/** Validates an exam definition in the `exams` folder. */
export const examSchema = z.strictObject({
  id: z
    .string()
    .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'slug')
    .describe('The exam ID, which must match the file name.'),
  minutes: z.int().min(5).max(300).describe('The time limit.'),
  pass: z
    .number()
    .min(0.1)
    .max(0.95)
    .describe('The fraction of the total credit that is required to pass. It scales to 700 points.'),
  attempts: z
    .strictObject({
      count: z.int().min(1).max(20).describe('The number of attempts in each period.'),
      waitHours: z.int().min(1).max(720).describe('The length of the period.'),
    })
    .describe('The attempt limit in self-study. It has no effect in an exam session.'),
  saveAndReturn: z
    .boolean()
    .describe('Whether the timer pauses while the candidate is away. It has no effect in an exam session.'),
  roomWorth: z.int().min(1).max(30).default(5).describe('The weight of a lab, as a number of questions.'),
  // The schema applies no default, because evidence hashes the parsed exam.
  performanceTaskWorth: z
    .int()
    .min(1)
    .max(30)
    .optional()
    .describe('The weight of a performance task, as a number of questions. Defaults to 2.'),
  tasks: z
    .array(
      z.strictObject({
        objective: name.describe('The ID of an exam objective.'),
        rooms: count(5).describe('The number of labs.'),
        items: count(60).describe('The number of questions.'),
        cases: z
          .int()
          .min(1)
          .max(5)
          .optional()
          .describe('The number of case studies. Each is included with all of its questions.'),
        performanceTasks: z.int().min(1).max(5).optional().describe('The number of performance tasks.'),
      }),
    )
    .min(1)
    .describe('The tasks to select for each objective. You cannot request more than are available.'),
  text: z
    .record(
      z.string(),
      z.strictObject({
        title: name.describe('The title of the exam.'),
        lead: name.describe('A short description.'),
      }),
    )
    .describe('The text, keyed by language code.'),
});

export const QUIZ_EXAM_ID = 'quiz';

export type Exam = z.output<typeof examSchema> & {
  /** Present if the exam is a quiz that asks one of the parallel forms. */
  readonly assessment?: Assessment;
};

export const getTimeLimitMs = ({ minutes }: Pick<Exam, 'minutes'>): number => minutes * 60_000;

/** Whether an exam is a course quiz. A quiz has only questions and awards no certificate. */
export const isQuiz = ({ id }: Pick<Exam, 'id'>): boolean => id === QUIZ_EXAM_ID;
